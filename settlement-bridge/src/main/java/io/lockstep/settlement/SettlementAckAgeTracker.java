package io.lockstep.settlement;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks the age of the last event that was acknowledged to the nodes. An ack follows its event by up to half a minute,
 * so event timestamps are sampled and kept until the ack is sent. One thread writes; any thread may read.
 */
final class SettlementAckAgeTracker
{
    static final long UNKNOWN = -1;
    /** One hour of samples at one per second. */
    private static final int MAX_NOTES = 3_600;

    private final Deque<Note> notes = new ArrayDeque<>();
    private volatile long ackedTimeMs;

    private record Note(long eventSeq, long timeMs)
    {
    }

    /** Samples the cluster timestamp of a received event. */
    void received(final long eventSeq, final long timeMs)
    {
        if (notes.size() < MAX_NOTES && (notes.isEmpty() || notes.getLast().eventSeq() < eventSeq))
        {
            notes.add(new Note(eventSeq, timeMs));
        }
    }

    void acknowledged(final long eventSeq)
    {
        while (!notes.isEmpty() && notes.getFirst().eventSeq() <= eventSeq)
        {
            ackedTimeMs = notes.remove().timeMs();
        }
    }

    /** Returns the age of the newest acknowledged sample, or {@link #UNKNOWN}. */
    long ageMs(final long nowMs)
    {
        final long timeMs = ackedTimeMs;
        return 0 == timeMs ? UNKNOWN : Math.max(0, nowMs - timeMs);
    }
}
