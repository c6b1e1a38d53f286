package io.lockstep.gateway.cluster;

import io.lockstep.gateway.security.KeyReplica;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks how up to date a consumer of the event stream is known to be. A probe passes through the Raft log, so the
 * eventSeq in its reply covers every change made before the probe was sent. Once the consumer has reached that event,
 * it is current as of the probe's send time. Only {@link #ageNs} may be called off the agent's thread.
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

    /**
     * The age of the oldest reply whose event the consumer has not reached, or 0. An outage brings no replies, so it
     * does not count as lag.
     */
    long lagNs(final long nowNs)
    {
        return waiting.isEmpty() ? 0 : Math.max(1, nowNs - waiting.peekFirst().repliedNs());
    }

    /**
     * Records a reply whose event the consumer has not reached. It is skipped if the last pending sample is less than
     * the interval old.
     */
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
