package io.lockstep.node;

import io.lockstep.service.SnapshotFailure;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Aborts the service's wait for a snapshot recording that the archive has rejected. Aeron reports the rejection but
 * keeps waiting for the recording's counter, forever if it missed the counter's short life. On the leader that would
 * stall all trading. Confined to the service thread.
 */
final class RefusedRecording
{
    /** Aeron usually ends the wait itself, well within this time. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier monotonicNs;
    private boolean isRefused;
    private long refusedAtNs;

    RefusedRecording(final LongSupplier monotonicNs)
    {
        this.monotonicNs = monotonicNs;
    }

    void onRefused()
    {
        isRefused = true;
        refusedAtNs = monotonicNs.getAsLong();
    }

    /** Wraps the service's idle strategy so that it throws once the wait has timed out. */
    IdleStrategy runWith(final IdleStrategy idleStrategy)
    {
        return new IdleStrategy()
        {
            /** Called between duty cycles, so no wait is in progress. */
            @Override
            public void idle(final int workCount)
            {
                isRefused = false;
                idleStrategy.idle(workCount);
            }

            /** Called while Aeron waits within a duty cycle. */
            @Override
            public void idle()
            {
                if (isRefused && monotonicNs.getAsLong() - refusedAtNs > PATIENCE_NS)
                {
                    isRefused = false;
                    throw new SnapshotFailure("the archive rejected the snapshot's recording");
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
