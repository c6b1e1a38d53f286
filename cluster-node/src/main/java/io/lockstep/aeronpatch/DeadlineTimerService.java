package io.lockstep.aeronpatch;

import io.aeron.cluster.TimerService;

/**
 * Wraps the cluster's timer service to expose the deadline at which the leader's consensus module must wake. It tracks
 * only the most recently scheduled timer, because the exchange has just one. Confined to the consensus module's thread.
 */
public final class DeadlineTimerService implements TimerService
{
    private final TimerService timers;
    private long deadline = Long.MAX_VALUE;

    public DeadlineTimerService(final TimerService timers)
    {
        this.timers = timers;
    }

    /** In cluster time; {@link Long#MAX_VALUE} when no timer is pending. */
    public long deadline()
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
