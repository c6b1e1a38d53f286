package io.lockstep.metrics;

import io.aeron.AeronCounters;
import io.aeron.driver.status.SystemCounterDescriptor;
import org.agrona.concurrent.status.CountersReader;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Exports Aeron's counters as metrics, under Aeron's own names: those of {@link AeronCounters} without
 * {@code _TYPE_ID}, and those of {@link SystemCounterDescriptor} prefixed with {@code driver_}. Per-stream, per-session
 * and per-recording counters are left to {@code AeronStat}. It reads shared memory, so it costs Aeron's threads
 * nothing.
 */
public final class AeronMetrics
{
    private static final MetricList DRIVER = new MetricList();
    private static final MetricList CLUSTER = new MetricList();
    private static final Map<Integer, Metric> BY_TYPE_ID = new HashMap<>();
    private static final Map<Integer, Metric> BY_SYSTEM_ID = new HashMap<>();

    static
    {
        for (final SystemCounterDescriptor counter : SystemCounterDescriptor.values())
        {
            BY_SYSTEM_ID.put(counter.id(), DRIVER.add(aeron(
                "driver_" + counter.name().toLowerCase(Locale.ROOT), "Media driver: " + counter.label() + '.')));
        }
        archive();
        cluster();
    }

    private AeronMetrics()
    {
    }

    private static void archive()
    {
        add(AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID, "archive_error_count", "Errors in the archive.");
        add(AeronCounters.ARCHIVE_CONTROL_SESSIONS_TYPE_ID, "archive_control_sessions", "Open control sessions.");
        add(AeronCounters.ARCHIVE_MAX_CYCLE_TIME_TYPE_ID, "archive_max_cycle_time",
            "Longest duty cycle of the archive's thread since its start, ns.");
        add(AeronCounters.ARCHIVE_CYCLE_TIME_THRESHOLD_EXCEEDED_TYPE_ID, "archive_cycle_time_threshold_exceeded",
            "Duty cycles of the archive's thread that exceeded the threshold.");
        add(AeronCounters.ARCHIVE_RECORDER_MAX_WRITE_TIME_TYPE_ID, "archive_recorder_max_write_time",
            "Longest write to the disk since the start, ns.");
        add(AeronCounters.ARCHIVE_RECORDER_TOTAL_WRITE_BYTES_TYPE_ID, "archive_recorder_total_write_bytes",
            "Bytes written to recordings.");
        add(AeronCounters.ARCHIVE_RECORDER_TOTAL_WRITE_TIME_TYPE_ID, "archive_recorder_total_write_time",
            "Total time of disk writes, ns.");
        add(AeronCounters.ARCHIVE_REPLAYER_MAX_READ_TIME_TYPE_ID, "archive_replayer_max_read_time",
            "Longest read from the disk since the start, ns.");
        add(AeronCounters.ARCHIVE_REPLAYER_TOTAL_READ_BYTES_TYPE_ID, "archive_replayer_total_read_bytes",
            "Bytes read for replays.");
        add(AeronCounters.ARCHIVE_REPLAYER_TOTAL_READ_TIME_TYPE_ID, "archive_replayer_total_read_time",
            "Total time of disk reads, ns.");
        add(AeronCounters.ARCHIVE_RECORDING_SESSION_COUNT_TYPE_ID, "archive_recording_session_count",
            "Active recording sessions.");
        add(AeronCounters.ARCHIVE_REPLAY_SESSION_COUNT_TYPE_ID, "archive_replay_session_count",
            "Active replay sessions.");
    }

    private static void cluster()
    {
        add(AeronCounters.CLUSTER_CONSENSUS_MODULE_STATE_TYPE_ID, "cluster_consensus_module_state",
            "1: active, 2: suspended, 3: taking a snapshot, 4 and above: shutting down.");
        add(AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID, "cluster_node_role", "0: follower, 1: candidate, 2: leader.");
        add(AeronCounters.CLUSTER_CONTROL_TOGGLE_TYPE_ID, "cluster_control_toggle",
            "Pending control request to the cluster, such as a snapshot; 1: none.");
        add(AeronCounters.NODE_CONTROL_TOGGLE_TYPE_ID, "node_control_toggle",
            "Pending control request to this node; 1: none.");
        add(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, "cluster_commit_position",
            "Raft commit position: bytes of the log that a majority has recorded.");
        add(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID, "cluster_snapshot_counter",
            "Snapshots since the node started.");
        add(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID, "cluster_election_state", "Raft election state; 17: none.");
        add(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID, "cluster_election_count",
            "Elections since the node started.");
        add(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID, "cluster_leadership_term_id",
            "Current Raft term; each election adds 1.");
        add(AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID, "cluster_consensus_module_error_count",
            "Errors in the consensus module.");
        add(AeronCounters.CLUSTER_CLUSTERED_SERVICE_ERROR_COUNT_TYPE_ID, "cluster_clustered_service_error_count",
            "Errors in the exchange service.");
        add(AeronCounters.CLUSTER_CLIENT_TIMEOUT_COUNT_TYPE_ID, "cluster_client_timeout_count",
            "Client sessions that timed out.");
        add(AeronCounters.CLUSTER_MAX_CYCLE_TIME_TYPE_ID, "cluster_max_cycle_time",
            "Longest duty cycle of the consensus module since its start, ns.");
        add(AeronCounters.CLUSTER_CYCLE_TIME_THRESHOLD_EXCEEDED_TYPE_ID, "cluster_cycle_time_threshold_exceeded",
            "Duty cycles of the consensus module that exceeded the threshold.");
        add(AeronCounters.CLUSTER_CLUSTERED_SERVICE_MAX_CYCLE_TIME_TYPE_ID, "cluster_clustered_service_max_cycle_time",
            "Longest duty cycle of the exchange service since its start, ns.");
        add(AeronCounters.CLUSTER_CLUSTERED_SERVICE_CYCLE_TIME_THRESHOLD_EXCEEDED_TYPE_ID,
            "cluster_clustered_service_cycle_time_threshold_exceeded",
            "Duty cycles of the exchange service that exceeded the threshold.");
        add(AeronCounters.CLUSTER_TOTAL_MAX_SNAPSHOT_DURATION_TYPE_ID, "cluster_total_max_snapshot_duration",
            "Longest snapshot of the whole cluster since the node started, ns.");
        add(AeronCounters.CLUSTER_TOTAL_SNAPSHOT_DURATION_THRESHOLD_EXCEEDED_TYPE_ID,
            "cluster_total_snapshot_duration_threshold_exceeded",
            "Snapshots of the whole cluster that exceeded the duration threshold.");
        add(AeronCounters.CLUSTERED_SERVICE_MAX_SNAPSHOT_DURATION_TYPE_ID, "clustered_service_max_snapshot_duration",
            "Longest snapshot of the exchange service since its start, ns.");
        add(AeronCounters.CLUSTERED_SERVICE_SNAPSHOT_DURATION_THRESHOLD_EXCEEDED_TYPE_ID,
            "clustered_service_snapshot_duration_threshold_exceeded",
            "Snapshots of the exchange service that exceeded the duration threshold.");
    }

    private static void add(final int typeId, final String name, final String help)
    {
        BY_TYPE_ID.put(typeId, CLUSTER.add(aeron(name, help)));
    }

    private static Metric aeron(final String name, final String help)
    {
        return new Metric(name, Metric.Type.UNTYPED, help, List.of());
    }

    /** Returns the metrics of any process with a media driver. */
    public static List<Metric> ofDriver()
    {
        return DRIVER.all();
    }

    /** Returns the archive and cluster metrics, which only a node has. */
    public static List<Metric> ofCluster()
    {
        return CLUSTER.all();
    }

    /** Adds the value of each existing counter whose metric the scrape declares. */
    public static void add(final CountersReader counters, final Scrape scrape)
    {
        counters.forEach((counterId, typeId, key, label) ->
        {
            final Metric metric = AeronCounters.DRIVER_SYSTEM_COUNTER_TYPE_ID == typeId ?
                BY_SYSTEM_ID.get(key.getInt(0)) : BY_TYPE_ID.get(typeId);
            if (scrape.declares(metric))
            {
                scrape.add(metric, counters.getCounterValue(counterId));
            }
        });
    }
}
