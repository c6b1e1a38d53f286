package io.lockstep.node.standby;

import io.lockstep.feature.Feature;
import io.lockstep.raft.RaftStatus;
import io.lockstep.status.NodeStatus;

import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * One answer of a node's {@code /status}. The node made it between the two times, which are those of
 * {@link System#nanoTime()}.
 *
 * @param committingSinceNs a time after which the node has committed new entries; empty unless it has committed since
 *                          the poll before, in the same term and role.
 * @param hasTickAge false for a node of an earlier release, whose new entries may have been acknowledged long ago.
 * @param snapshotPosition the log position of the node's latest snapshot; -1 for none.
 */
record NodeReport(
    int nodeId,
    long requestedNs,
    long receivedNs,
    RaftStatus raft,
    long commitPosition,
    OptionalLong committingSinceNs,
    boolean hasTickAge,
    long eventPosition,
    long snapshotPosition,
    int featureLevel,
    boolean isFenced,
    boolean isSuperseded)
{
    /**
     * Returns null if the text is not a node's status.
     *
     * @param previous null if the node did not answer the poll before.
     */
    static NodeReport parse(
        final int nodeId, final String json, final long requestedNs, final long receivedNs, final NodeReport previous)
    {
        final NodeStatus status = NodeStatus.parse(json);
        if (!status.hasPositions())
        {
            return null;
        }

        final RaftStatus raft = status.raft();
        return new NodeReport(
            nodeId,
            requestedNs,
            receivedNs,
            raft,
            status.commitPosition(),
            null != previous && previous.raft.equals(raft) && previous.commitPosition < status.commitPosition() ?
                dateCommit(status, requestedNs, previous.requestedNs) : OptionalLong.empty(),
            status.tickAgeMs().isPresent(),
            status.eventPosition(),
            status.snapshotLogPosition(),
            status.featureLevel(),
            status.hasPayoutFence(),
            NodeStatus.Closure.SUPERSEDED == status.closure());
    }

    /**
     * After a pause or a slow fsync, a deposed leader can still commit what its followers acknowledged long ago. So a
     * commit counts as no newer than the last applied tick.
     */
    private static OptionalLong dateCommit(final NodeStatus status, final long requestedNs, final long previousNs)
    {
        final long tickAgeNs = TimeUnit.MILLISECONDS.toNanos(status.tickAgeMs().orElse(0));
        return tickAgeNs < 0 ?
            OptionalLong.empty() : OptionalLong.of(requestedNs - Math.max(tickAgeNs, requestedNs - previousNs));
    }

    boolean canBeFenced()
    {
        return Feature.SITE_EPOCHS.isOn(featureLevel);
    }

    boolean isReady()
    {
        return raft.isReady();
    }

    boolean isCommitting()
    {
        return committingSinceNs.isPresent();
    }

    long termId()
    {
        return raft.termId();
    }

    /** Empty if the cluster was never restored. */
    String restoreId()
    {
        return Objects.requireNonNullElse(raft.restoreId(), "");
    }
}
