package io.lockstep.node;

import io.aeron.Aeron;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/**
 * Tells whether a majority has this node's chain hash. A leader takes commands only while that holds. Raft proves that
 * the logs are equal, but not that each node has read its own correctly.
 * <p>
 * A node must be confirmed after it has replayed its log, after each catch-up, and after any peer differs. So a
 * follower that has kept up takes over without a delay. The consensus module's thread reports joins and catch-ups, and
 * one other thread the comparisons. Any thread may ask.
 */
final class ChainQuorum
{
    /** The page at which a node serves its last checkpoints up to a log position. */
    static final String PAGE = "/checkpoints";
    static final int PAGE_SIZE = 8;

    private static final long NOT_JOINED = Long.MAX_VALUE;

    private final Map<Integer, Long> matchedPositions = new HashMap<>();
    private final Set<Integer> differing = new HashSet<>();
    private final int nodeCount;
    private long doubtedPosition;
    private volatile long joinedPosition = NOT_JOINED;
    /** The last position at which a majority matches, if that is not before the last difference. */
    private volatile long agreedPosition = Aeron.NULL_VALUE;

    ChainQuorum(final int nodeCount)
    {
        this.nodeCount = nodeCount;
    }

    boolean isConfirmed()
    {
        return 1 == nodeCount || agreedPosition >= joinedPosition;
    }

    /** Whether the node has joined the cluster, and waits for a majority. */
    boolean isPending()
    {
        return NOT_JOINED != joinedPosition && !isConfirmed();
    }

    /** Notes the committed position at which a start or a catch-up has ended. */
    void onJoined(final long logPosition)
    {
        joinedPosition = logPosition;
    }

    void onCatchUp()
    {
        joinedPosition = NOT_JOINED;
    }

    /**
     * Notes a peer that cannot be compared, because its release or its firewall does not allow that. It counts as
     * agreeing until the next catch-up or mismatch, but not while another peer differs.
     */
    void onIncomparable(final int nodeId)
    {
        differing.remove(nodeId);
        final long position = joinedPosition;
        if (NOT_JOINED != position && differing.isEmpty())
        {
            matchedPositions.put(nodeId, Math.max(position, doubtedPosition));
            update();
        }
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
        // Only a peer's first mismatch raises the doubted position. Otherwise a peer that keeps differing would keep
        // moving that position beyond the match of the peer that agrees.
        else if (differing.add(nodeId))
        {
            doubtedPosition = Math.max(doubtedPosition, position);
        }
        update();
        return isEqual;
    }

    private void update()
    {
        // This node and nodeCount / 2 peers are a majority.
        agreedPosition = matchedPositions.values().stream().filter((it) -> it >= doubtedPosition)
            .sorted(Comparator.reverseOrder()).skip(Math.max(0, nodeCount / 2 - 1)).findFirst()
            .orElse((long)Aeron.NULL_VALUE);
    }
}
