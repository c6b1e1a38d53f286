package io.lockstep.node.standby;

import java.util.List;

/**
 * The state of a standby at one moment.
 *
 * @param hasReplica whether it has a complete copy, and so can be promoted.
 * @param sourceId the node that the log comes from; -1 for none.
 * @param snapshotPosition the log position of the copy's latest snapshot; -1 for none.
 * @param nodes the nodes of the followed cluster that answer.
 * @param openNodes those of them that are not closed as superseded.
 */
public record StandbyStatus(
    StandbyState state,
    boolean hasReplica,
    int sourceId,
    long logPosition,
    long snapshotPosition,
    long lagBytes,
    long lagMs,
    int nodes,
    int openNodes)
{
    private static final long READY_LAG_MS = 10_000;

    StandbyStatus(
        final StandbyState state,
        final boolean hasReplica,
        final int sourceId,
        final long logPosition,
        final long snapshotPosition,
        final long lagBytes,
        final long lagMs,
        final List<NodeReport> reports)
    {
        this(state, hasReplica, sourceId, logPosition, snapshotPosition, lagBytes, lagMs, reports.size(),
            (int)reports.stream().filter((node) -> !node.isSuperseded()).count());
    }

    /** Null if the standby is promoted, or follows with little lag. */
    public String notReadyReason()
    {
        return switch (state)
        {
            case SEEDING -> "making a new copy" + (sourceId < 0 ? "; waiting for the leader and a majority" : "");
            case CUT_OFF -> "no connection to a leader that has a quorum and continues the copy";
            case DIVERGED -> "the cluster was restored or replaced; if that was intended, restart the standby with " +
                "its data.dir moved aside, and otherwise promote it, because its copy has what the cluster lost";
            case FOLLOWING -> lagMs > READY_LAG_MS ? lagBytes + " bytes behind" : null;
            case PROMOTED -> null;
        };
    }

    String json(final long missingHistoryBytes)
    {
        return "{\"role\":\"" + state + '"' +
            ",\"ready\":" + (null == notReadyReason()) +
            ",\"hasReplica\":" + hasReplica +
            ",\"sourceNode\":" + sourceId +
            ",\"logPosition\":" + logPosition +
            ",\"snapshotLogPosition\":" + snapshotPosition +
            ",\"lagBytes\":" + lagBytes +
            ",\"lagMs\":" + lagMs +
            ",\"missingHistoryBytes\":" + missingHistoryBytes +
            ",\"nodes\":" + nodes +
            ",\"openNodes\":" + openNodes + "}\n";
    }
}
