package io.lockstep.aeronpatch;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Aborts the service's wait for a snapshot recording that the archive has rejected. Aeron reports the rejection but
 * keeps waiting for the recording's counter to appear. The counter of a rejected recording exists only briefly, and if
 * Aeron misses it, the wait never ends. On the leader that would stall all trading. Confined to the service thread.
 */
public final class RejectedRecordingGuard
{
    /** Aeron usually ends the wait itself, well within this time. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier monotonicNs;
    private final Function<String, RuntimeException> failure;
    private boolean isRejected;
    private long rejectedAtNs;

    /** @param failure creates the exception that aborts the wait, from its message. */
    public RejectedRecordingGuard(final LongSupplier monotonicNs, final Function<String, RuntimeException> failure)
    {
        this.monotonicNs = monotonicNs;
        this.failure = failure;
    }

    public void onRejected()
    {
        isRejected = true;
        rejectedAtNs = monotonicNs.getAsLong();
    }

    /** Wraps the service's idle strategy so that it throws once the wait has timed out. */
    public IdleStrategy runWith(final IdleStrategy idleStrategy)
    {
        return new IdleStrategy()
        {
            /** Called between duty cycles, so no wait is in progress. */
            @Override
            public void idle(final int workCount)
            {
                isRejected = false;
                idleStrategy.idle(workCount);
            }

            /** Called while Aeron waits within a duty cycle. */
            @Override
            public void idle()
            {
                if (isRejected && monotonicNs.getAsLong() - rejectedAtNs > TIMEOUT_NS)
                {
                    isRejected = false;
                    throw failure.apply("the archive rejected the snapshot's recording");
                }
                idleStrategy.idle();
            }

            @Override
            public void reset()
            {
                idleStrategy.reset();
            }
        };
    }
}
