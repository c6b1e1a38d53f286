package io.lockstep.node;

import io.aeron.Aeron;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/**
 * Tells whether a majority has this node's chain hash. A leader takes commands only while that holds. Raft proves that
 * the logs are equal, but not that each node has read its own correctly.
 * <p>
 * A node must be confirmed once after it has replayed its log, and anew after any peer differs. So a follower that has
 * run for a second takes over without a delay. One thread reports; any thread may ask.
 */
final class ChainQuorum
{
    /** The page at which a node serves its last checkpoints up to a log position. */
    static final String PAGE = "/checkpoints";
    static final int PAGE_SIZE = 8;

    private final Map<Integer, Long> matchedPositions = new HashMap<>();
    private final Set<Integer> differing = new HashSet<>();
    private final int nodeCount;
    /** A peer must match at this position or later. */
    private long requiredPosition = Long.MAX_VALUE;
    private volatile boolean isConfirmed;

    ChainQuorum(final int nodeCount)
    {
        this.nodeCount = nodeCount;
        isConfirmed = 1 == nodeCount;
    }

    boolean isConfirmed()
    {
        return isConfirmed;
    }

    /** Whether the node has joined the cluster, and waits for a majority. */
    boolean isPending()
    {
        return !isConfirmed && Long.MAX_VALUE != requiredPosition;
    }

    /** Notes a committed position at which the node is a follower or the leader. The first one counts. */
    void onJoined(final long logPosition)
    {
        requiredPosition = Long.MAX_VALUE == requiredPosition ? logPosition : requiredPosition;
        update();
    }

    /** Counts a peer as agreeing that cannot be compared, because its release or its firewall does not allow that. */
    void onIncomparable(final int nodeId)
    {
        matchedPositions.put(nodeId, Long.MAX_VALUE - 1);
        update();
    }

    /**
     * Compares the last checkpoint that both nodes have.
     *
     * @return false if they differ.
     */
    boolean compare(final int nodeId, final NavigableMap<Long, Long> own, final Map<Long, Long> other)
    {
        final Long position = own.descendingKeySet().stream().filter(other::containsKey).findFirst().orElse(null);
        if (null == position)
        {
            return true;
        }

        final boolean isEqual = own.get(position).equals(other.get(position));
        matchedPositions.put(nodeId, isEqual ? position : Aeron.NULL_VALUE);
        if (isEqual)
        {
            differing.remove(nodeId);
        }
        // A peer that goes on differing must not move the position away from the one that agrees.
        else if (differing.add(nodeId) && Long.MAX_VALUE != requiredPosition)
        {
            requiredPosition = Math.max(requiredPosition, position);
        }
        update();
        return isEqual;
    }

    private void update()
    {
        final long agreeing = 1 + matchedPositions.values().stream().filter((it) -> it >= requiredPosition).count();
        isConfirmed = 2 * agreeing > nodeCount;
    }
}
