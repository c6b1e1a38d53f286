package io.lockstep.aeronpatch;

import io.aeron.cluster.TimerService;

import java.util.concurrent.TimeUnit;

/**
 * Wraps the cluster's timer service to expose the deadline at which the leader's consensus module must wake. It tracks
 * only the most recently scheduled timer, because the exchange has just one. Confined to the consensus module's thread.
 */
public final class DeadlineTimerService implements TimerService
{
    /** Ten ticks. A later deadline was set before the cluster clock stepped back, and is due at once. */
    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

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
        final long time = Long.MAX_VALUE != deadline && deadline - now > MAX_DELAY_NS ? deadline : now;
        if (time >= deadline)
        {
            deadline = Long.MAX_VALUE;
        }
        return timers.poll(time);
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
