package io.lockstep.settlement.loss;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.ExchangeListener;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Sends one command at a time, and waits for its result. Single-threaded. */
final class CommandSender implements ExchangeListener, AutoCloseable
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long NOT_SENT = -1;

    /** @param isDuplicate whether the command had been applied before. */
    record Result(RejectCode code, boolean isDuplicate)
    {
    }

    private final ExchangeClient client;
    private long correlationId = NOT_SENT;
    private Result result;

    /** @param connector connects a client that has the given listener. */
    CommandSender(final Function<ExchangeListener, ExchangeClient> connector)
    {
        client = connector.apply(this);
    }

    /** A command whose outcome is unknown is sent again, so it must be idempotent. */
    Result send(final ToLongFunction<ExchangeCommands> command)
    {
        correlationId = NOT_SENT;
        result = null;
        final long startNs = System.nanoTime();
        while (null == result)
        {
            if (correlationId < 0)
            {
                correlationId = command.applyAsLong(client);
            }
            if (0 == client.poll())
            {
                LockSupport.parkNanos(IDLE_NS);
            }
            if (null == result && System.nanoTime() - startNs > TIMEOUT_NS)
            {
                throw new LossException("the cluster has not answered for " +
                    TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NS) + " s; run apply again to continue");
            }
        }
        return result;
    }

    @Override
    public void onCommandResult(final CommandResultDecoder reply)
    {
        if (correlationId == reply.correlationId())
        {
            result = new Result(reply.code(), Bool.TRUE == reply.duplicate());
        }
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        if (correlationId == report.correlationId())
        {
            result = new Result(RejectCode.NONE, Bool.TRUE == report.duplicate());
        }
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
    }

    @Override
    public void onOutcomeUnknown(final long unanswered, final int templateId)
    {
        if (correlationId == unanswered)
        {
            correlationId = NOT_SENT;
        }
    }

    @Override
    public void close()
    {
        client.close();
    }
}
