package com.example;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.common.ExecType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Prints the fills of one account. After a restart it first prints those that it has missed. */
public final class FollowFills implements ExchangeListener
{
    private final Path file;
    private ExchangeClient client;
    private boolean isStopped;

    private FollowFills(final Path file)
    {
        this.file = file;
    }

    /** Arguments: the nodes' ingress endpoints, a TRADER's key file, its account id, and a file for the last number. */
    public static void main(final String[] args) throws IOException
    {
        final Path file = Path.of(args[3]);
        final String[] saved = (Files.exists(file) ? Files.readString(file) : "0 0").trim().split(" ");
        final long lastAccountSeq = Long.parseLong(saved[0]);
        final long historyId = Long.parseLong(saved[1]);

        final FollowFills listener = new FollowFills(file);
        try (ExchangeClient client = ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(args[0])
            .keyFile(Path.of(args[1]))
            .followAccount(Long.parseLong(args[2]), lastAccountSeq, historyId)
            .listener(listener)))
        {
            listener.client = client;
            while (!listener.isStopped)
            {
                client.idle(client.poll());
            }
        }
        System.exit(1);
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        if (isStopped || ExecType.STATUS == report.execType())
        {
            return;
        }
        if (ExecType.TRADE == report.execType())
        {
            System.out.println(
                "trade " + report.tradeId() + ": " + report.lastQuantity() + " at " + report.lastPrice());
        }
        save(report.accountSeq(), client.historyId());
    }

    @Override
    public void onRecoveryFailed(final long accountId, final long lastAccountSeq, final ReplayStatus reason)
    {
        System.err.println("cannot fetch the reports after number " + lastAccountSeq + ": " + reason);
        // A snapshot follows these two. Otherwise the file must stay before the gap, so that a restart fetches it.
        isStopped |= ReplayStatus.EXPIRED != reason && ReplayStatus.UNKNOWN_SEQUENCE != reason;
    }

    @Override
    public void onSnapshotEnd(final long accountId, final long accountSeq)
    {
        if (!isStopped)
        {
            save(accountSeq, client.historyId());
        }
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        // This program sends no commands.
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
    }

    /** A kill in the middle of a write must leave the old numbers. */
    private void save(final long accountSeq, final long historyId)
    {
        try
        {
            final Path next = file.resolveSibling(file.getFileName() + ".next");
            Files.move(Files.writeString(next, accountSeq + " " + historyId), file, StandardCopyOption.ATOMIC_MOVE);
        }
        catch (final IOException ex)
        {
            isStopped = true;
            throw new UncheckedIOException(ex);
        }
    }
}
