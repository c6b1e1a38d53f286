package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.load.CommandOutcomeListener;
import io.lockstep.benchmarks.load.ScheduledCommand;

/** Counts the orders that an {@link OrderFlow} leaves in the book, and passes each outcome on. Single-threaded. */
final class RestingOrderCounter implements CommandOutcomeListener
{
    private final CommandOutcomeListener next;
    private long count;

    RestingOrderCounter(final CommandOutcomeListener next)
    {
        this.next = next;
    }

    long count()
    {
        return count;
    }

    @Override
    public void onAccepted(final ScheduledCommand command)
    {
        next.onAccepted(command);
    }

    /** A fill closes both of its orders. */
    @Override
    public void onTrade(final ScheduledCommand command)
    {
        count -= 2;
        next.onTrade(command);
    }

    @Override
    public void onAnswered(final ScheduledCommand command, final long eventSeq, final String rejectCode)
    {
        count++;
        next.onAnswered(command, eventSeq, rejectCode);
    }

    @Override
    public void onUnknown(final ScheduledCommand command)
    {
        next.onUnknown(command);
    }

    @Override
    public void onError(final ScheduledCommand command, final String message)
    {
        next.onError(command, message);
    }
}
