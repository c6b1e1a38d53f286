package io.lockstep.status;

import io.lockstep.json.Json;
import io.lockstep.raft.Leadership;
import io.lockstep.raft.RaftStatus;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * A node's {@code /status}. A number is -1 if the node does not report it.
 *
 * @param fields empty if the node does not answer.
 */
public record NodeStatus(Map<String, Object> fields)
{
    /** The status of a node that does not answer. */
    public static final NodeStatus SILENT = new NodeStatus(Map.of());

    /** Why the exchange is closed. */
    public enum Closure
    {
        NONE, OPERATOR, RESTORE, SUPERSEDED,
        /** The node does not answer, or names a reason of a later release. */
        UNKNOWN
    }

    /** @param body empty if the node does not answer. */
    public static NodeStatus parse(final String body)
    {
        return new NodeStatus(StatusPageParser.fields(body));
    }

    /** @param nodes all nodes of the cluster, including the silent ones. */
    public static Leadership<NodeStatus> leadership(final List<NodeStatus> nodes)
    {
        return Leadership.of(nodes, NodeStatus::raft, nodes.size());
    }

    /** As {@link #leadership}, but with the nodes' indexes in place of their statuses. */
    public static Leadership<Integer> leadershipById(final List<NodeStatus> nodes)
    {
        return Leadership.of(IntStream.range(0, nodes.size()).boxed().toList(), (id) -> nodes.get(id).raft(),
            nodes.size());
    }

    public boolean hasAnswered()
    {
        return !fields.isEmpty();
    }

    /** The role, the readiness and the term. */
    public RaftStatus raft()
    {
        return RaftStatus.of(fields);
    }

    public long nodeId()
    {
        return number("nodeId");
    }

    /** The last term whose start the service has applied. */
    public long appliedTermId()
    {
        return number("leadershipTermId");
    }

    /** The log position that the service has applied. */
    public long logPosition()
    {
        return number("logPosition");
    }

    public long commitPosition()
    {
        return number("commitPosition");
    }

    public long eventSeq()
    {
        return number("eventSeq");
    }

    public long eventPosition()
    {
        return number("eventPosition");
    }

    /** The log position of the latest snapshot; -1 for none. */
    public long snapshotLogPosition()
    {
        return number("snapshotLogPosition");
    }

    /** An early release does not say whether it has a snapshot. */
    public boolean mayHaveSnapshot()
    {
        return hasAnswered() && (snapshotLogPosition() >= 0 || !fields.containsKey("snapshotLogPosition"));
    }

    /** Whether the page has the positions from which a copy is made. */
    public boolean hasPositions()
    {
        return List.of("commitPosition", "eventPosition", "snapshotLogPosition").stream()
            .allMatch((name) -> fields.get(name) instanceof Number);
    }

    /** The age of the last applied tick; negative before the first. Empty for a node of an earlier release. */
    public OptionalLong tickAgeMs()
    {
        return fields.get("tickAgeMs") instanceof Number ageMs ?
            OptionalLong.of(ageMs.longValue()) : OptionalLong.empty();
    }

    /** 0 for a release without feature levels. */
    public int featureLevel()
    {
        return (int)Math.max(0, number("featureLevel"));
    }

    /** A release that does not report a closure cannot be closed. */
    public Closure closure()
    {
        final Object name = hasAnswered() ? fields.getOrDefault("closure", Closure.NONE.name()) : null;
        return Arrays.stream(Closure.values()).filter((closure) -> closure.name().equals(name)).findFirst()
            .orElse(Closure.UNKNOWN);
    }

    /**
     * The restore from which the node's data descends. The id is empty if it was never restored, as with a release
     * that cannot run a restored exchange. There is no id if the node has no data, or does not answer.
     */
    public Optional<String> restoreId()
    {
        return hasAnswered() ?
            Optional.ofNullable(fields.getOrDefault("restoreId", "")).map(Objects::toString) : Optional.empty();
    }

    /**
     * Whether the node's release serves its chain hashes by log position. The status field {@code catchingUp} was added
     * in the same release.
     */
    public boolean servesCheckpoints()
    {
        return fields.containsKey("catchingUp");
    }

    /** Whether the node is still fetching older events. */
    public boolean lacksHistory()
    {
        return number("missingHistoryBytes") > 0;
    }

    /** Whether the disk guard rejects new orders. */
    public boolean isDiskFull()
    {
        return Boolean.TRUE.equals(fields.get("diskFull"));
    }

    public long diskFreeBytes()
    {
        return number("diskFreeBytes");
    }

    public long diskReserveBytes()
    {
        return number("diskReserveBytes");
    }

    /** Empty if the node has no forecast, or its usage does not grow. */
    public OptionalDouble diskDaysLeft()
    {
        return fields.get("diskDaysLeft") instanceof Number days ?
            OptionalDouble.of(days.doubleValue()) : OptionalDouble.empty();
    }

    public boolean hasPayoutFence()
    {
        return Boolean.TRUE.equals(fields.get("payoutFence"));
    }

    public boolean areKeysLocked()
    {
        return Boolean.TRUE.equals(fields.get("keysLocked"));
    }

    public long payoutFloorMs()
    {
        return number("payoutFloorMs");
    }

    public long unconfirmedHolds()
    {
        return number("unconfirmedHolds");
    }

    private long number(final String name)
    {
        return Json.number(fields.get(name));
    }
}
