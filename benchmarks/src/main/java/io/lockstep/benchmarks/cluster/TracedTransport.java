package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.load.CommandOutcomeListener;
import io.lockstep.benchmarks.load.OrderTransport;
import io.lockstep.benchmarks.load.ScheduledCommand;
import org.agrona.collections.LongArrayList;

/** Keeps the times at which each order was due, sent and first answered. One session's replies arrive in order. */
final class TracedTransport implements OrderTransport, CommandOutcomeListener
{
    final LongArrayList dueNs = new LongArrayList();
    final LongArrayList sentNs = new LongArrayList();
    final LongArrayList answeredNs = new LongArrayList();
    private final OrderTransport transport;
    private CommandOutcomeListener listener;

    TracedTransport(final OrderTransport transport)
    {
        this.transport = transport;
    }

    @Override
    public void begin(final String runId, final CommandOutcomeListener newListener)
    {
        listener = newListener;
        transport.begin(TracedService.PREFIX + runId, this);
    }

    @Override
    public boolean send(final ScheduledCommand command)
    {
        final long nowNs = System.nanoTime();
        final boolean isSent = transport.send(command);
        if (isSent)
        {
            dueNs.addLong(command.intendedNs);
            sentNs.addLong(nowNs);
        }
        return isSent;
    }

    @Override
    public void onAccepted(final ScheduledCommand command)
    {
        if (!command.isAccepted)
        {
            answeredNs.addLong(System.nanoTime());
        }
        listener.onAccepted(command);
    }

    @Override
    public void onTrade(final ScheduledCommand command)
    {
        listener.onTrade(command);
    }

    @Override
    public void onAnswered(final ScheduledCommand command, final long eventSeq, final String rejectCode)
    {
        listener.onAnswered(command, eventSeq, rejectCode);
    }

    @Override
    public void onUnknown(final ScheduledCommand command)
    {
        listener.onUnknown(command);
    }

    @Override
    public void onError(final ScheduledCommand command, final String message)
    {
        listener.onError(command, message);
    }

    @Override
    public int poll()
    {
        return transport.poll();
    }

    @Override
    public long resendCount()
    {
        return transport.resendCount();
    }

    @Override
    public void close()
    {
        transport.close();
    }
}
