package io.lockstep.deploy.released;

import io.aeron.security.AuthenticationException;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.ReplaceRequest;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ReplayStatus;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An SBE client that runs with the jars of release 0.7.0, so it may use nothing newer. Each account tries its withdrawn
 * keys, replays its reports from the first, and continues a chain in a batch. It prints lines of a name and an answer.
 */
public final class ReleasedTrader extends NoOpListener
{
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final String REPLACEMENT_ID = "on-chain";

    private boolean isDone;

    /** @param args the ingress endpoints, the folder of the keys, and then ACCOUNT:INSTRUMENT for each account. */
    public static void main(final String[] args)
    {
        for (int i = 2; i < args.length; i++)
        {
            final String[] ids = args[i].split(":");
            for (final String key : List.of(ids[0] + "-sbe-revoked", ids[0] + "-sbe-before-rotation"))
            {
                System.out.println(key + ": " + tryLogon(context(args, key)));
            }
            new ReleasedTrader()
                .trade(context(args, ids[0] + "-sbe"), Long.parseLong(ids[0]), Integer.parseInt(ids[1]));
        }
    }

    private static ExchangeClient.Context context(final String[] args, final String key)
    {
        return new ExchangeClient.Context().ingressEndpoints(args[0]).keyFile(Path.of(args[1], key + ".key"))
            .replyTimeoutNs(TIMEOUT_NS / 2).resendIntervalNs(TIMEOUT_NS / 4).connectTimeoutNs(TIMEOUT_NS);
    }

    private static String tryLogon(final ExchangeClient.Context context)
    {
        try
        {
            ExchangeClient.connect(context.listener(new NoOpListener())).close();
            return "connected";
        }
        catch (final AuthenticationException ex)
        {
            return "rejected";
        }
    }

    private void trade(final ExchangeClient.Context context, final long accountId, final int instrumentId)
    {
        final ReplaceRequest replacement = new ReplaceRequest().accountId(accountId).instrumentId(instrumentId)
            .origClientOrderId("chained").clientOrderId(REPLACEMENT_ID).price(9_400).quantity(7_000)
            .continuesChain(true);
        try (ExchangeClient client =
            ExchangeClient.connect(context.listener(this).batchThreshold(0).followAccount(accountId, 0)))
        {
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            boolean isSent = false;
            while (!isDone && System.nanoTime() - deadlineNs < 0)
            {
                isSent = isSent || client.replaceOrder(replacement) >= 0;
                client.idle(client.poll());
            }
            System.out.println(accountId + " history: " + (isDone ? "complete" : "timeout"));
        }
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        isDone |= REPLACEMENT_ID.equals(report.clientOrderId());
        System.out.printf("%d report %d: %s %d %s %s %s %d at %d, filled %d, leaves %d, fee %d, time %d%n",
            report.accountId(), report.accountSeq(), report.clientOrderId(), report.orderId(), report.execType(),
            report.orderStatus(), report.closeReason(), report.quantity(), report.price(), report.cumQuantity(),
            report.leavesQuantity(), report.feeAmount(), isDone ? 0 : report.clusterTimeNs());
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        System.out.println("reject: " + result.code());
        isDone = true;
    }

    @Override
    public void onRecoveryFailed(final long accountId, final long lastAccountSeq, final ReplayStatus reason)
    {
        System.out.println(accountId + " history: " + reason);
    }
}
