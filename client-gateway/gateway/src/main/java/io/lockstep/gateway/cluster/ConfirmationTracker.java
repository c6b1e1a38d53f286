package io.lockstep.gateway.cluster;

import io.lockstep.gateway.security.KeyReplica;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks how recent a reader of the events is known to be. A probe passes through the Raft log, so its reply names an
 * event that follows every change made before the probe was sent. Once the reader has that event, it is as recent as
 * the probe. Only {@link #ageNs} may be called off the agent's thread.
 */
final class ConfirmationTracker
{
    private static final int MAX_WAITING = 64;

    private final Deque<Reply> waiting = new ArrayDeque<>();
    private volatile long confirmedNs;
    private volatile boolean isConfirmed;

    private record Reply(long sentNs, long repliedNs, long eventSeq)
    {
    }

    void onReply(final long sentNs, final long repliedNs, final long eventSeq)
    {
        if (MAX_WAITING == waiting.size())
        {
            waiting.removeFirst();
        }
        waiting.addLast(new Reply(sentNs, repliedNs, eventSeq));
    }

    void onRead(final long eventSeq)
    {
        while (!waiting.isEmpty() && waiting.peekFirst().eventSeq() <= eventSeq)
        {
            confirmedNs = waiting.removeFirst().sentNs();
            isConfirmed = true;
        }
    }

    /** The age of the oldest reply whose event the reader lacks, or 0. An outage without replies is no lag. */
    long lagNs(final long nowNs)
    {
        return waiting.isEmpty() ? 0 : Math.max(1, nowNs - waiting.peekFirst().repliedNs());
    }

    /** Adds a reply that the reader lacks, unless the last one that waits is more recent than the interval. */
    void sample(final long nowNs, final long eventSeq, final long intervalNs)
    {
        final Reply last = waiting.peekLast();
        if (null == last || eventSeq > last.eventSeq() && nowNs - last.repliedNs() >= intervalNs)
        {
            onReply(nowNs, nowNs, eventSeq);
        }
    }

    long ageNs(final long nowNs)
    {
        return isConfirmed ? nowNs - confirmedNs : KeyReplica.NEVER_CONFIRMED;
    }
}
