package io.lockstep.client;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Selects the node from which the event tail reads: round-robin, with exponential backoff between rounds. It also
 * records why each node has failed since the last event. Not thread-safe.
 */
final class NodeSelector
{
    static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final String[] endpoints;
    private final int[] order;
    private final long maxBackoffNs;
    private final NodeFailureReason[] failureReasons;
    private final String[] details;
    /**
     * By node: the position of its oldest event, if its last attempt ended only because another node might have older
     * events.
     */
    private final long[] oldestPositions;
    private int orderIndex;
    private int failures;
    private boolean hasFailures;
    private long backoffNs = MIN_BACKOFF_NS;
    private long retryAtNs;
    private long timeoutStartNs;

    NodeSelector(final String[] endpoints, final int[] order, final long maxBackoffNs, final long nowNs)
    {
        this.endpoints = endpoints;
        this.order = order;
        this.maxBackoffNs = maxBackoffNs;
        failureReasons = new NodeFailureReason[endpoints.length];
        details = new String[endpoints.length];
        Arrays.fill(failureReasons, NodeFailureReason.NONE);
        oldestPositions = new long[endpoints.length];
        Arrays.fill(oldestPositions, Long.MAX_VALUE);
        retryAtNs = nowNs;
        timeoutStartNs = nowNs;
    }

    /** The index of the node being read or tried. */
    int currentNode()
    {
        return order[orderIndex];
    }

    String currentEndpoint()
    {
        return endpoints[currentNode()];
    }

    /** Makes a node the current one, without a backoff. Returns false if it is current already, or unknown. */
    boolean select(final int node, final long nowNs)
    {
        for (int i = 0; i < order.length; i++)
        {
            if (order[i] == node && i != orderIndex)
            {
                orderIndex = i;
                retryAtNs = nowNs;
                return true;
            }
        }
        return false;
    }

    /** Whether the backoff between two rounds has elapsed. */
    boolean isDue(final long nowNs)
    {
        return nowNs - retryAtNs >= 0;
    }

    /** An event arrived, so earlier failures and the backoff are reset. */
    void onEvent()
    {
        if (hasFailures)
        {
            Arrays.fill(failureReasons, NodeFailureReason.NONE);
            Arrays.fill(oldestPositions, Long.MAX_VALUE);
            hasFailures = false;
            failures = 0;
            backoffNs = MIN_BACKOFF_NS;
        }
    }

    /**
     * Clears the position of the current node's oldest event, so that the tail does not wait for a node that has died.
     */
    void onAttempt()
    {
        oldestPositions[currentNode()] = Long.MAX_VALUE;
    }

    /**
     * Returns whether all other nodes have been tried, and none has older events than the current one. If not, the
     * current node's oldest position is stored, for comparison when the other nodes are tried.
     */
    boolean hasOldestEvents(final long oldestPosition)
    {
        for (int i = 0; i < endpoints.length; i++)
        {
            final boolean isUntried = NodeFailureReason.NONE == failureReasons[i];
            if (i != currentNode() && (isUntried || oldestPositions[i] < oldestPosition))
            {
                oldestPositions[currentNode()] = oldestPosition;
                return false;
            }
        }
        return true;
    }

    /** Records that the current node can continue the stream. */
    void onProgress(final long nowNs)
    {
        timeoutStartNs = nowNs;
    }

    /** Records why the current node failed. */
    void onFailure(final NodeFailureReason failureReason, final String detail)
    {
        failureReasons[currentNode()] = failureReason;
        details[currentNode()] = detail;
        hasFailures = true;
    }

    /**
     * Whether the tail must halt. Corrupt recordings never recover, so the tail halts at once if all nodes are BROKEN.
     * A node that is BEHIND or REJECTED may recover. With such nodes, the tail halts only after the timeout. It counts
     * only while every node answers and the cluster has a leader, because nodes need time to catch up after an outage.
     */
    boolean shouldHalt(final long nowNs, final long behindTimeoutNs, final BooleanSupplier leaderPresent)
    {
        boolean areAllBroken = true;
        for (final NodeFailureReason failureReason : failureReasons)
        {
            if (!failureReason.contradictsCheckpoint())
            {
                timeoutStartNs = nowNs;
                return false;
            }
            areAllBroken &= NodeFailureReason.BROKEN == failureReason;
        }
        if (areAllBroken)
        {
            return true;
        }
        if (!leaderPresent.getAsBoolean())
        {
            timeoutStartNs = nowNs;
            return false;
        }
        return nowNs - timeoutStartNs >= behindTimeoutNs;
    }

    /** Advances to the next node, and backs off after each full round. */
    void next(final long nowNs)
    {
        orderIndex = (orderIndex + 1) % order.length;
        if (++failures % order.length == 0)
        {
            retryAtNs = nowNs + backoffNs;
            backoffNs = Math.min(2 * backoffNs, maxBackoffNs);
        }
    }

    /** Returns the failure of the first node that is BROKEN or REJECTED, or null. */
    String refusal()
    {
        for (int i = 0; i < endpoints.length; i++)
        {
            if (NodeFailureReason.BROKEN == failureReasons[i] || NodeFailureReason.REJECTED == failureReasons[i])
            {
                return "node " + i + " " + failureReasons[i] + ", " + details[i];
            }
        }
        return null;
    }

    /** Appends each node's failure to an error message. */
    void describe(final StringBuilder message)
    {
        for (int i = 0; i < endpoints.length; i++)
        {
            message.append(0 == i ? " node " : "; node ").append(i)
                .append(" (").append(endpoints[i]).append(") ")
                .append(failureReasons[i]).append(", ").append(details[i]);
        }
    }
}
