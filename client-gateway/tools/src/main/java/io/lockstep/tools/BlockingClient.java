package io.lockstep.tools;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.SiteReportDecoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.CloseHelper;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;

/**
 * An SBE session that sends one command, or a pipelined batch, and blocks until the responses arrive. A command is a
 * function that calls one method of {@link ExchangeClient} and returns its result. The function is called again on back
 * pressure. Single-threaded.
 */
public final class BlockingClient implements AutoCloseable
{
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long NO_COMMAND = -1;

    private final Options options;
    private final ExchangeClient client;
    private final Map<Integer, Reply.Balance> balances = new HashMap<>();
    /** Correlation ids of the current batch's commands in flight. */
    private final Set<Long> batch = new HashSet<>();
    private int batchAppliedCount;
    private Reply batchFailure;
    private long awaitedId = NO_COMMAND;
    private Reply reply;

    /** A tool's policy for waiting. The reply timeout is part of the {@link ExchangeClient.Context}. */
    public static final class Options
    {
        private long sendTimeoutNs = Long.MAX_VALUE;
        private boolean resendsUnknown;
        private IntConsumer afterPoll = BlockingClient::parkIfIdle;
        private ExchangeListener observer;
        private AutoCloseable resource;

        /** Limits how long a command may wait on back pressure or for a session. By default there is no limit. */
        public Options sendTimeoutNs(final long timeoutNs)
        {
            sendTimeoutNs = timeoutNs;
            return this;
        }

        /** Makes {@link BlockingClient#send} repeat a command after an unknown outcome. It must be idempotent. */
        public Options resendUnknown()
        {
            resendsUnknown = true;
            return this;
        }

        /** Replaces {@link BlockingClient#parkIfIdle}. It receives the work count, and may throw to end a wait. */
        public Options afterPoll(final IntConsumer action)
        {
            afterPoll = action;
            return this;
        }

        /** Also passes execution reports, command results and unknown outcomes to this listener, as they arrive. */
        public Options observer(final ExchangeListener listener)
        {
            observer = listener;
            return this;
        }

        /** Closes this resource, such as a media driver, after the session. */
        public Options alsoClose(final AutoCloseable closeable)
        {
            resource = closeable;
            return this;
        }
    }

    /** Connects as the context says, and sets its listener. */
    public BlockingClient(final ExchangeClient.Context context, final Options options)
    {
        this((listener) -> ExchangeClient.connect(context.listener(listener)), options);
    }

    /** @param connector connects a client that has the given listener. */
    public BlockingClient(final Function<ExchangeListener, ExchangeClient> connector, final Options options)
    {
        this.options = options;
        client = connector.apply(new Listener());
    }

    /** The default action after each poll of a wait. */
    public static void parkIfIdle(final int workCount)
    {
        if (0 == workCount)
        {
            LockSupport.parkNanos(IDLE_NS);
        }
    }

    /** The underlying session, for commands whose responses only the observer gets. */
    public ExchangeClient session()
    {
        return client;
    }

    /** Returns true if the latest {@link #send} has sent this correlation id. */
    public boolean isAwaited(final long correlationId)
    {
        return correlationId == awaitedId;
    }

    /**
     * Sends one command, and waits for its response or for the reply timeout.
     *
     * @throws ToolException on the send timeout.
     */
    public Reply send(final ToLongFunction<ExchangeClient> command)
    {
        do
        {
            awaitedId = NO_COMMAND;
            awaitedId = submit(command);
            reply = null;
            balances.clear();
            while (null == reply)
            {
                poll();
            }
        }
        while (options.resendsUnknown && Reply.UNKNOWN == reply);
        return reply;
    }

    /**
     * Pipelines commands, waits for all responses, and returns the number of commands that were applied.
     *
     * @throws ToolException on the send timeout.
     */
    public int sendAll(final List<ToLongFunction<ExchangeClient>> commands)
    {
        pipeline(commands.size(), commands::get, false);
        return batchAppliedCount;
    }

    /**
     * Pipelines the commands with the indexes 0 to {@code count - 1}, all of which must be applied.
     *
     * @param subject of the commands, for the exception's message.
     * @throws ToolException at the first command that is not applied, or on the send timeout.
     */
    public void applyAll(
        final String subject, final int count, final IntFunction<ToLongFunction<ExchangeClient>> commands)
    {
        pipeline(count, commands, true);
        if (null != batchFailure)
        {
            batchFailure.requireApplied(subject);
        }
    }

    private void pipeline(
        final int count, final IntFunction<ToLongFunction<ExchangeClient>> commands, final boolean stopsAtFailure)
    {
        batch.clear();
        batchAppliedCount = 0;
        batchFailure = null;
        int sentCount = 0;
        while ((sentCount < count || !batch.isEmpty()) && !(stopsAtFailure && null != batchFailure))
        {
            if (sentCount < count)
            {
                batch.add(submit(commands.apply(sentCount++)));
                client.poll();
            }
            else
            {
                poll();
            }
        }
    }

    private long submit(final ToLongFunction<ExchangeClient> command)
    {
        final long beginNs = System.nanoTime();
        long correlationId = command.applyAsLong(client);
        while (correlationId < 0)
        {
            if (System.nanoTime() - beginNs >= options.sendTimeoutNs)
            {
                throw new ToolException("cannot send a command to the cluster: no leader, or no session with it");
            }
            poll();
            correlationId = command.applyAsLong(client);
        }
        return correlationId;
    }

    private void poll()
    {
        options.afterPoll.accept(client.poll());
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(client, options.resource);
    }

    private final class Listener implements ExchangeListener
    {
        @Override
        public void onExecutionReport(final ExecutionReportDecoder report)
        {
            if (null != options.observer)
            {
                options.observer.onExecutionReport(report);
            }
            // A command may also report on the orders that it matched. Its own order comes last.
            if (Bool.TRUE == report.lastOfCommand())
            {
                complete(report.correlationId(), new Reply(RejectCode.NONE, Bool.TRUE == report.duplicate(),
                    report.eventSeq(), report.orderStatus().name(), 0, 0, Map.of()));
            }
        }

        @Override
        public void onCommandResult(final CommandResultDecoder result)
        {
            if (null != options.observer)
            {
                options.observer.onCommandResult(result);
            }
            complete(result.correlationId(), new Reply(result.code(), Bool.TRUE == result.duplicate(),
                result.eventSeq(), result.orderStatus().name(), 0, 0, Map.of()));
        }

        @Override
        public void onSiteReport(final SiteReportDecoder report)
        {
            if (null != options.observer)
            {
                options.observer.onSiteReport(report);
            }
        }

        @Override
        public void onBalanceReport(final BalanceReportDecoder report)
        {
            final long correlationId = report.correlationId();
            final long eventSeq = report.asOfEventSeq();
            final boolean isLast = Bool.TRUE == report.lastOfCommand();
            if (isAwaited(correlationId))
            {
                for (final BalanceReportDecoder.BalancesDecoder each : report.balances())
                {
                    balances.put(each.assetId(), new Reply.Balance(each.available(), each.held(), each.version()));
                }
            }
            if (isLast)
            {
                complete(correlationId, new Reply(RejectCode.NONE, false, eventSeq, "", 0, 0, Map.copyOf(balances)));
            }
        }

        @Override
        public void onStateHashReport(final StateHashReportDecoder report)
        {
            complete(report.correlationId(), new Reply(
                RejectCode.NONE, false, report.eventSeq(), "", report.stateHash(), report.logPosition(), Map.of()));
        }

        @Override
        public void onOutcomeUnknown(final long correlationId, final int templateId)
        {
            if (null != options.observer)
            {
                options.observer.onOutcomeUnknown(correlationId, templateId);
            }
            complete(correlationId, Reply.UNKNOWN);
        }

        private void complete(final long correlationId, final Reply response)
        {
            if (isAwaited(correlationId))
            {
                reply = response;
            }
            else if (batch.remove(correlationId))
            {
                if (response.applied())
                {
                    batchAppliedCount++;
                }
                else if (null == batchFailure)
                {
                    batchFailure = response;
                }
            }
        }
    }
}
