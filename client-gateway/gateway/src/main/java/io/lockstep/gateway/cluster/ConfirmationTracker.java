package io.lockstep.gateway.cluster;

import io.lockstep.gateway.security.KeyReplica;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks how recent the read model is known to be. A probe passes through the Raft log, so its reply names an event
 * that follows every change made before the probe was sent. Once the model has that event, it is as recent as the
 * probe. Only {@link #ageNs} may be called off the agent's thread.
 */
final class ConfirmationTracker
{
    private static final int MAX_WAITING = 64;

    private final Deque<Reply> waiting = new ArrayDeque<>();
    private volatile long confirmedNs;
    private volatile boolean isConfirmed;

    private record Reply(long sentNs, long eventSeq)
    {
    }

    void onReply(final long sentNs, final long eventSeq)
    {
        if (MAX_WAITING == waiting.size())
        {
            waiting.removeFirst();
        }
        waiting.addLast(new Reply(sentNs, eventSeq));
    }

    void onModel(final long eventSeq)
    {
        while (!waiting.isEmpty() && waiting.peekFirst().eventSeq() <= eventSeq)
        {
            confirmedNs = waiting.removeFirst().sentNs();
            isConfirmed = true;
        }
    }

    long ageNs(final long nowNs)
    {
        return isConfirmed ? nowNs - confirmedNs : KeyReplica.NEVER_CONFIRMED;
    }
}
