package io.lockstep.node.standby;

import io.lockstep.feature.Feature;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One answer of a node's {@code /status}. The node made it between the two times, which are those of
 * {@link System#nanoTime()}.
 *
 * @param isReady false until the node's service has applied the current term, which it does shortly after an election.
 * @param snapshotPosition the log position of the node's latest snapshot; -1 for none.
 * @param restoreId empty if the cluster was never restored.
 */
record NodeReport(
    int nodeId,
    long requestedNs,
    long receivedNs,
    boolean isReady,
    boolean isLeader,
    long termId,
    long commitPosition,
    long eventPosition,
    long snapshotPosition,
    int featureLevel,
    boolean isFenced,
    boolean isSuperseded,
    String restoreId)
{
    private static final Pattern FIELD = Pattern.compile("\"(\\w+)\":\"?([^\",}]*)");

    /** Returns null if the text is not a node's status. */
    static NodeReport parse(final int nodeId, final String json, final long requestedNs, final long receivedNs)
    {
        final Map<String, String> fields = new HashMap<>();
        FIELD.matcher(json).results().forEach((field) -> fields.put(field.group(1), field.group(2)));
        try
        {
            final long termId = Long.parseLong(fields.get("leadershipTermId"));
            // A node of an earlier release tells only the applied term.
            final long raftTermId = Long.parseLong(fields.getOrDefault("raftTermId", Long.toString(termId)));
            return new NodeReport(
                nodeId,
                requestedNs,
                receivedNs,
                Boolean.parseBoolean(fields.get("ready")) && termId >= 0 && termId == raftTermId,
                "LEADER".equals(fields.get("role")),
                termId,
                Long.parseLong(fields.get("commitPosition")),
                Long.parseLong(fields.get("eventPosition")),
                Long.parseLong(fields.get("snapshotLogPosition")),
                Integer.parseInt(fields.getOrDefault("featureLevel", "0")),
                Boolean.parseBoolean(fields.get("payoutFence")),
                "SUPERSEDED".equals(fields.get("closure")),
                fields.getOrDefault("restoreId", ""));
        }
        catch (final NumberFormatException ex)
        {
            return null;
        }
    }

    boolean canBeFenced()
    {
        return Feature.SITE_EPOCHS.isOn(featureLevel);
    }

    /**
     * The leader of the latest term in which a node is ready; null if there is none. It may just have been deposed.
     * A node that a restore or a wipe left out keeps its high term for good, but without a majority it is not ready.
     */
    static NodeReport leader(final List<NodeReport> reports)
    {
        final long termId = reports.stream().filter(NodeReport::isReady).mapToLong(NodeReport::termId).max().orElse(0);
        return reports.stream().filter((report) -> report.isReady && report.isLeader && termId == report.termId)
            .findAny().orElse(null);
    }
}
