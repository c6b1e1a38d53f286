package io.lockstep.node.standby;

import io.aeron.Aeron;

/**
 * Tells from the nodes' reports whether the cluster has lost committed entries. A stale leader lacks entries too. So a
 * short log proves a loss only if a majority confirms its leader, if that node itself had reported a longer one, or if
 * it commits in the latest known term or a later one.
 */
final class LogLossDetector
{
    private final long openedNs;
    /** The cluster had committed this much at {@link #knownNs}, in {@link #termId} or before. */
    private long committedPosition;
    private long termId = Aeron.NULL_VALUE;
    private int leaderId = Aeron.NULL_VALUE;
    private long knownNs;

    /** @param copiedPosition the end of the copy when it was opened. */
    LogLossDetector(final long copiedPosition, final long openedNs)
    {
        this.openedNs = openedNs;
        committedPosition = copiedPosition;
        knownNs = openedNs;
    }

    /** Whether the leader lacks committed entries, as a stale one and that of a wiped cluster both do. */
    boolean isBehind(final NodeReport leader)
    {
        return leader.termId() < termId || isFresh(leader) && leader.commitPosition() < committedPosition;
    }

    /** Returns the evidence of a loss, or null if there is none. */
    String check(final NodeReport leader, final SitePoll poll)
    {
        final boolean isCurrent = leader.isCommitting() && Aeron.NULL_VALUE != termId && leader.termId() >= termId;
        // An earlier answer may confirm a leader that has been deposed since.
        final boolean isProven = isBehind(leader) && (isCurrent || leaderId == leader.nodeId() ||
            poll.filter((node) -> node.requestedNs() - knownNs > 0).confirms(leader));
        return isProven ? "the cluster's log ends at position " + leader.commitPosition() + " in term " +
            leader.termId() + ", but it had committed up to " + committedPosition +
            (Aeron.NULL_VALUE == termId ? "" : " in term " + termId) : null;
    }

    /** @param leader continues the copy, and is not behind. */
    void onFollowed(final NodeReport leader)
    {
        if (isFresh(leader))
        {
            termId = leader.termId();
            leaderId = leader.nodeId();
            knownNs = leader.receivedNs();
            committedPosition = leader.commitPosition();
        }
    }

    private boolean isFresh(final NodeReport leader)
    {
        return leader.requestedNs() - openedNs > 0;
    }
}
