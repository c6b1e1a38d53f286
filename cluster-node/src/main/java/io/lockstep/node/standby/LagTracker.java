package io.lockstep.node.standby;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Measures how far a copy of the log is behind, from the leader's reports. The lag in time counts from the last moment
 * whose committed log the copy is known to hold. So it also grows while no node answers, and needs no common clock.
 * Thread-safe.
 */
final class LagTracker
{
    private static final int MAX_PENDING = 10_000;

    private final Deque<Commit> pending = new ArrayDeque<>();
    private long completeAtNs;
    private long commitPosition;
    private long position;

    /** The cluster had committed no more than this position at this time. */
    private record Commit(long position, long timeNs)
    {
    }

    /** @param completeAtNs when the copy was last complete. */
    LagTracker(final long completeAtNs)
    {
        this.completeAtNs = completeAtNs;
    }

    /** @param poll has a leader that continues the copy. */
    synchronized void onPoll(final SitePoll poll)
    {
        final NodeReport leader = poll.leader();
        final long latestNs = pending.isEmpty() ? completeAtNs : pending.peekLast().timeNs();
        final long quorumNs = poll.quorumNs(leader).orElse(latestNs);
        if (quorumNs - latestNs > 0)
        {
            if (MAX_PENDING == pending.size())
            {
                pending.removeLast();
            }
            pending.addLast(new Commit(leader.commitPosition(), quorumNs));
        }
        commitPosition = leader.commitPosition();
    }

    synchronized void onCopied(final long logPosition)
    {
        position = logPosition;
        while (!pending.isEmpty() && pending.peekFirst().position() <= logPosition)
        {
            completeAtNs = pending.removeFirst().timeNs();
        }
    }

    /** Whether the copy holds all that was committed before this time. */
    synchronized boolean holds(final long timeNs)
    {
        return completeAtNs - timeNs > 0;
    }

    /** The end of the copied log. */
    synchronized long position()
    {
        return position;
    }

    /** The distance to the last known commit position. */
    synchronized long lagBytes()
    {
        return Math.max(0, commitPosition - position);
    }

    synchronized long lagMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - completeAtNs);
    }
}
