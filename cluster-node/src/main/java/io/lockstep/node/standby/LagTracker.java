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
    private long heldAtNs;
    private long completeAtNs;
    private long commitPosition;
    private long position;

    /** An upper bound on the leader's commit position at {@code timeNs}, and the cluster's at {@code quorumNs}. */
    private record Commit(long position, long timeNs, long quorumNs)
    {
    }

    /** @param completeAtNs when the copy was last complete. */
    LagTracker(final long completeAtNs)
    {
        this.completeAtNs = completeAtNs;
        heldAtNs = completeAtNs;
    }

    /** @param poll has a leader that continues the copy. */
    synchronized void onPoll(final SitePoll poll)
    {
        final NodeReport leader = poll.leader();
        final long latestNs = pending.isEmpty() ? heldAtNs : pending.peekLast().timeNs();
        final long quorumNs = poll.quorumNs(leader).orElse(completeAtNs);
        final long timeNs = SitePoll.later(quorumNs, leader.committingSinceNs().orElse(quorumNs));
        if (timeNs - latestNs > 0)
        {
            if (MAX_PENDING == pending.size())
            {
                pending.removeLast();
            }
            pending.addLast(new Commit(leader.commitPosition(), timeNs, quorumNs));
        }
        commitPosition = leader.commitPosition();
    }

    synchronized void onCopied(final long logPosition)
    {
        position = logPosition;
        while (!pending.isEmpty() && pending.peekFirst().position() <= logPosition)
        {
            final Commit commit = pending.removeFirst();
            heldAtNs = commit.timeNs();
            completeAtNs = SitePoll.later(completeAtNs, commit.quorumNs());
        }
    }

    /** Whether the copy holds all that its leader had committed before this time. */
    synchronized boolean holds(final long timeNs)
    {
        return heldAtNs - timeNs > 0;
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

    synchronized long completeAtNs()
    {
        return completeAtNs;
    }

    long lagMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - completeAtNs());
    }
}
