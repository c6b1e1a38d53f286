package io.lockstep.node;

import io.aeron.cluster.TimerService;

/**
 * The cluster's timers, with the deadline at which the leader's consensus module has to wake. It knows the timer that
 * was scheduled last, and the exchange has only one. Used by the consensus module's thread.
 */
final class DeadlineTimerService implements TimerService
{
    private final TimerService timers;
    private long deadline = Long.MAX_VALUE;

    DeadlineTimerService(final TimerService timers)
    {
        this.timers = timers;
    }

    /** In cluster time; {@link Long#MAX_VALUE} when no timer is pending. */
    long deadline()
    {
        return deadline;
    }

    @Override
    public int poll(final long now)
    {
        if (now >= deadline)
        {
            deadline = Long.MAX_VALUE;
        }
        return timers.poll(now);
    }

    @Override
    public void scheduleTimerForCorrelationId(final long correlationId, final long timerDeadline)
    {
        deadline = timerDeadline;
        timers.scheduleTimerForCorrelationId(correlationId, timerDeadline);
    }

    @Override
    public boolean cancelTimerByCorrelationId(final long correlationId)
    {
        return timers.cancelTimerByCorrelationId(correlationId);
    }

    @Override
    public void snapshot(final TimerSnapshotTaker snapshotTaker)
    {
        timers.snapshot(snapshotTaker);
    }

    @Override
    public void currentTime(final long now)
    {
        timers.currentTime(now);
    }
}
