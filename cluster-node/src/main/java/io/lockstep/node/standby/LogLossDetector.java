package io.lockstep.node.standby;

import java.util.List;

/**
 * Tells from the nodes' reports whether the cluster has lost committed entries. A deposed leader may still answer, and
 * it lacks entries too. So a short log proves a loss only if its leader's term is at least the latest known one, or if
 * a majority confirms that there is no later term.
 */
final class LogLossDetector
{
    private static final long UNKNOWN_TERM = -1;

    private final int nodeCount;
    private final long openedNs;
    /** The cluster had committed this much at {@link #knownNs}, in {@link #termId} or before. */
    private long committedPosition;
    private long termId = UNKNOWN_TERM;
    private long knownNs;

    /** @param copiedPosition the end of the copy when it was opened. */
    LogLossDetector(final int nodeCount, final long copiedPosition, final long openedNs)
    {
        this.nodeCount = nodeCount;
        this.openedNs = openedNs;
        committedPosition = copiedPosition;
        knownNs = openedNs;
    }

    /** Whether a leader of a later term has answered before. */
    boolean isDeposed(final NodeReport leader)
    {
        return leader.termId() < termId;
    }

    /** Whether the leader lacks committed entries, as a deposed one and that of a wiped cluster both do. */
    boolean isBehind(final NodeReport leader)
    {
        return isDeposed(leader) || leader.requestedNs() - openedNs > 0 && leader.commitPosition() < committedPosition;
    }

    /** Returns the evidence of a loss, or null if there is none. */
    String check(final NodeReport leader, final List<NodeReport> reports)
    {
        if (isDeposed(leader))
        {
            return isConfirmed(leader, reports) ?
                "the cluster is in term " + leader.termId() + ", but it had reached term " + termId : null;
        }
        if (leader.requestedNs() - openedNs <= 0)
        {
            return null;
        }
        if (leader.commitPosition() < committedPosition)
        {
            return UNKNOWN_TERM != termId || isConfirmed(leader, reports) ?
                "the cluster's log ends at position " + leader.commitPosition() + ", but it had committed up to " +
                committedPosition : null;
        }
        termId = leader.termId();
        knownNs = leader.receivedNs();
        committedPosition = leader.commitPosition();
        return null;
    }

    /** A majority never returns to an earlier term. */
    private boolean isConfirmed(final NodeReport leader, final List<NodeReport> reports)
    {
        return nodeCount < 2 * reports.stream()
            .filter((node) -> node.isReady() && node.termId() <= leader.termId() &&
                node.restoreId().equals(leader.restoreId()) && node.requestedNs() - knownNs > 0)
            .count();
    }
}
