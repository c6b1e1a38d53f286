package io.lockstep.settlement.source;

import io.lockstep.client.Checkpoint;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Tests whether a checkpoint belongs to the current history: only then does the next event's hash follow from it. */
public final class ChainProbe
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private ChainProbe()
    {
    }

    /** Returns null if the source delivers the event after the checkpoint, and otherwise the reason. It blocks. */
    public static String mismatch(final EventSource source, final Checkpoint checkpoint)
    {
        final String verdict = "the recorded events do not continue it";
        final boolean[] hasEvent = {false};
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        try (EventSource.Tail tail = source.open(
            0, checkpoint, (buffer, offset, length, eventSeq, endPosition, chainHash) -> hasEvent[0] = true))
        {
            while (!hasEvent[0] && System.nanoTime() - deadlineNs < 0)
            {
                if (0 == tail.poll(1))
                {
                    LockSupport.parkNanos(IDLE_NS);
                }
            }
            return hasEvent[0] ? null : verdict + tail.lastProblem();
        }
        catch (final Exception ex)
        {
            return verdict + ": " + ex.getMessage();
        }
    }
}
