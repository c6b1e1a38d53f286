package io.lockstep.settlement.cql;

import io.lockstep.settlement.SinkPosition;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The position that the store has on disk, not only in memory: one that it held long enough ago. Single-threaded.
 */
final class SyncedPosition
{
    private final long delayNs;
    private final Deque<Held> waiting = new ArrayDeque<>();
    private SinkPosition position;

    private record Held(SinkPosition position, long timeNs)
    {
    }

    /**
     * @param position that the store has said it holds when it was opened.
     * @param delayNs  after which the store has synced what it acknowledged.
     */
    SyncedPosition(final SinkPosition position, final long delayNs)
    {
        this.position = position;
        this.delayNs = delayNs;
    }

    SinkPosition position()
    {
        return position;
    }

    /**
     * @param held          position that the store has acknowledged.
     * @param heldNs        a time at which it had done so.
     * @param soundUntilNs  no node has crashed up to this time.
     * @return whether the synced position has moved.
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
