package io.lockstep.node.standby;

import java.util.concurrent.TimeUnit;

/** Tells a promotion whether the old cluster is closed, and when to stop waiting for it. */
final class HandoverTracker
{
    /** How long a leader may go unanswered. On a bad link, single polls fail while the leader's log still arrives. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(3);

    private long deadlineNs;
    private boolean isSilent;
    private NodeReport closure;

    HandoverTracker(final long startNs)
    {
        deadlineNs = startNs;
    }

    void onPoll(final SitePoll poll)
    {
        final NodeReport leader = poll.leader();
        if (null != leader && leader.receivedNs() + GRACE_NS - deadlineNs > 0)
        {
            deadlineNs = leader.receivedNs() + GRACE_NS;
        }
        // A stale leader's closure says nothing about the cluster.
        if (null != leader && poll.hasQuorum(leader) && (null == closure || !leader.isSuperseded()))
        {
            closure = leader.isSuperseded() ? leader : null;
        }
        // Keep waiting while a majority answers, because it is about to elect a leader.
        isSilent = poll.polledNs() - deadlineNs > 0 && !poll.hasMajority();
    }

    /** The report that first showed the cluster closed as superseded; null before that, or if it has reopened. */
    NodeReport closure()
    {
        return closure;
    }

    /** @param isDiverged whether the cluster's log is of no use to the copy. */
    boolean isOver(final boolean isDiverged)
    {
        return isSilent || isDiverged && null != closure;
    }
}
