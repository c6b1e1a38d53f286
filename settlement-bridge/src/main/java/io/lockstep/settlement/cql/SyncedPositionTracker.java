package io.lockstep.settlement.cql;

import io.lockstep.settlement.sink.SinkPosition;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks the position that the store has fsynced. A position counts as fsynced once a fixed delay has passed since the
 * store acknowledged it, with no node crash in between. Single-threaded.
 */
final class SyncedPositionTracker
{
    private final long delayNs;
    private final Deque<Held> waiting = new ArrayDeque<>();
    private SinkPosition position;

    private record Held(SinkPosition position, long timeNs)
    {
    }

    /**
     * @param position the fsynced position that was read when the sink opened.
     * @param delayNs time after which an acknowledged write counts as fsynced.
     */
    SyncedPositionTracker(final SinkPosition position, final long delayNs)
    {
        this.position = position;
        this.delayNs = delayNs;
    }

    SinkPosition position()
    {
        return position;
    }

    /** Forgets what was acknowledged beyond the fsynced position, because a node may have lost it. */
    void onNodeChange()
    {
        waiting.clear();
    }

    /**
     * Records an acknowledged position, and returns whether the fsynced position has advanced.
     *
     * @param heldNs a time at which the store had acknowledged it.
     * @param soundUntilNs no node has crashed up to this time.
     */
    boolean advance(final SinkPosition held, final long heldNs, final long soundUntilNs)
    {
        final SinkPosition before = position;
        waiting.add(new Held(held, heldNs));
        while (!waiting.isEmpty() && (0 == delayNs || soundUntilNs - waiting.peek().timeNs() >= delayNs))
        {
            position = waiting.poll().position();
        }
        return !position.equals(before);
    }
}
