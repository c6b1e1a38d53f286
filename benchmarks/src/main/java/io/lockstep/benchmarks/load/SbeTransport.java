package io.lockstep.benchmarks.load;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.IdleStrategy;

/** Sends the load's orders over one SBE session. Unsolicited reports, such as fills of resting orders, are ignored. */
public final class SbeTransport extends NoOpListener implements OrderTransport
{
    private final Long2ObjectHashMap<ScheduledCommand> commands = new Long2ObjectHashMap<>();
    private final ExchangeClient client;
    private OrderSender sender;
    private CommandOutcomeListener listener;
    private String runId;

    /** Opens the session, and blocks until it is connected. This constructor sets the context's listener. */
    public SbeTransport(final ExchangeClient.Context context, final OrderSender sender)
    {
        this.sender = sender;
        this.client = ExchangeClient.connect(context.listener(this));
    }

    /** Changes the orders of the next runs. */
    public void sender(final OrderSender newSender)
    {
        sender = newSender;
    }

    public boolean hasProofOfSender()
    {
        return client.hasProofOfSender();
    }

    @Override
    public void begin(final String newRunId, final CommandOutcomeListener newListener)
    {
        runId = newRunId;
        listener = newListener;
        commands.clear();
    }

    @Override
    public boolean send(final ScheduledCommand command)
    {
        final long correlationId = sender.send(client, runId, command);
        if (correlationId < 0)
        {
            return false;
        }
        commands.put(correlationId, command);
        return true;
    }

    @Override
    public int poll()
    {
        return client.poll();
    }

    /**
     * Returns a strategy that sleeps until a response arrives. It needs the client's idle method, which the client of
     * an older baseline lacks.
     */
    public IdleStrategy newWakingIdleStrategy()
    {
        return new IdleStrategy()
        {
            @Override
            public void idle(final int workCount)
            {
                client.idle(workCount);
            }

            @Override
            public void idle()
            {
                client.idle(0);
            }

            @Override
            public void reset()
            {
            }
        };
    }

    @Override
    public long resendCount()
    {
        return client.resendCount();
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        final ScheduledCommand command = commands.get(report.correlationId());
        if (null == command)
        {
            return;
        }
        listener.onAccepted(command);
        if (ExecType.TRADE == report.execType())
        {
            listener.onTrade(command);
        }
        if (Bool.TRUE == report.lastOfCommand())
        {
            commands.remove(report.correlationId());
            listener.onAnswered(command, report.eventSeq(), null);
        }
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        final ScheduledCommand command = commands.remove(result.correlationId());
        if (null == command)
        {
            return;
        }
        if (RejectCode.NONE == result.code())
        {
            listener.onError(command, "answered by a result without a reject code");
        }
        else
        {
            listener.onAnswered(command, result.eventSeq(), result.code().name());
        }
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        final ScheduledCommand command = commands.remove(correlationId);
        if (null != command)
        {
            listener.onUnknown(command);
        }
    }

    @Override
    public void close()
    {
        // Closing abandons the commands in flight. The run has already counted them as unanswered.
        commands.clear();
        client.close();
    }
}
