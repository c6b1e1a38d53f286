package io.lockstep.node;

import io.aeron.CommonContext;
import io.lockstep.net.UdpSettings;
import io.lockstep.node.storage.EventPurger;
import io.lockstep.node.tuning.CpuPins;
import io.lockstep.node.tuning.GroupCommit;
import io.lockstep.node.tuning.IdleMode;
import io.lockstep.node.tuning.Profile;
import io.lockstep.node.tuning.Threading;
import io.lockstep.restore.CreationMarker;
import io.lockstep.service.status.SessionLimits;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.settings.Setting;
import io.lockstep.settings.SettingValues;
import io.lockstep.settings.Settings;
import io.lockstep.settings.SettingsException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The validated configuration of one node. Each member has a block of ports above its base port: +1 archive, +2
 * ingress, +3 consensus, +4 log, +5 catch-up, +6 HTTP by default.
 *
 * @param nodeId this node's index in {@code members}.
 * @param dataDir holds the archive and cluster files; exclusive to this node.
 * @param aeronDirectoryName the media driver's directory, in shared memory; exclusive to this node.
 * @param profile the durability profile.
 * @param groupCommit how the leader batches overlapping commands.
 * @param udp the reply ports and the MTU; an existing log keeps the MTU that it was created with.
 * @param httpPort the status server's port; 0 for an ephemeral port.
 * @param principalsFile lists the principals that may connect.
 * @param upkeep the snapshot schedule and event retention.
 * @param tuning the settings that affect only latency.
 * @param peers the start condition and the leader timeout.
 * @param diskReservePercent see {@link DiskGuard}; 0 for no reserve.
 */
public record NodeConfiguration(
    int nodeId,
    List<Member> members,
    Path dataDir,
    String aeronDirectoryName,
    Profile profile,
    IdleMode idleMode,
    GroupCommit groupCommit,
    UdpSettings udp,
    String httpHost,
    int httpPort,
    Path principalsFile,
    Upkeep upkeep,
    Tuning tuning,
    Peers peers,
    int diskReservePercent,
    SessionLimits sessionLimits)
{
    /** All configuration keys of a node. */
    static final Settings KEYS = new Settings();

    private static final int MAX_PORT = 65_535;
    private static final int HTTP_OFFSET = 6;
    private static final long DEFAULT_HOST_TIMEOUT_MS = 300;

    private static final Setting<Long> NODE_ID =
        KEYS.addRequired("node.id", Rule.number(0, 99, ""), "index of this node in cluster.members, from 0");
    private static final Setting<List<Endpoint>> MEMBERS = KEYS.addRequired("cluster.members", Rule.endpoints(),
        "host and base port of each node; a node also uses the next " + HTTP_OFFSET + " ports");
    private static final Setting<Path> DATA_DIR =
        KEYS.addRequired("data.dir", Rule.path(), "directory for this node's Raft log, snapshots and recorded events");
    private static final Setting<Path> PRINCIPALS_FILE = KEYS.addRequired(
        "principals.file", Rule.path(), "principals that may connect, and their secrets; owner-readable only");
    private static final Setting<Path> AERON_DIR = KEYS.addOptional("aeron.dir", Rule.path(),
        "named after the base port", "directory of this node's media driver, in shared memory");
    private static final Setting<Profile> PROFILE = KEYS.add("profile", Rule.choice(Profile.class), "durable",
        "durable fsyncs the log before acknowledging, so commands survive a power loss; fast does not fsync");
    private static final Setting<IdleMode> IDLE = KEYS.add("idle", Rule.choice(IdleMode.class), "backoff",
        "the idle strategy: backoff sleeps until there is work; park polls every millisecond; " +
        "yield and spin need a core per thread");
    private static final Setting<GroupCommit> GROUP_COMMIT = KEYS.add("group.commit.ms", GroupCommit.RULE, "0",
        "with idle=backoff, the leader replicates and fsyncs overlapping commands once per interval, which saves " +
        "processor time and adds latency; auto adapts the interval to the load; a lone command never waits");
    private static final Setting<Threading> THREADING = KEYS.add("threading", Rule.choice(Threading.class), "shared",
        "shared runs the node on four agent threads; dedicated uses eight, and needs an idle strategy other than " +
        "backoff");
    private static final Setting<CpuPins> CPU_PINS = KEYS.addOptional(
        "cpu.pins", Rule.of("a list of thread:cpu, with each thread once", CpuPins::parse), "none",
        "CPUs of the agent threads, such as consensus-module:2,exchange-service:3; needs Linux and taskset");
    private static final Setting<Long> WARM_UP = KEYS.add("warm.up.ms", Rule.number(0, 60_000, "ms"), "1000",
        "longest time for which a starting node runs every kind of command through a scratch core; 0 for none");
    private static final UdpSettings.Keys UDP = new UdpSettings.Keys(KEYS);
    private static final Setting<String> HTTP_HOST = KEYS.addOptional(
        "http.host", Rule.host(), "127.0.0.1", "bind address of /livez, /readyz, /status and /metrics");
    private static final Setting<Long> HTTP_PORT = KEYS.addOptional("http.port", Rule.number(0, MAX_PORT, ""),
        "base port + " + HTTP_OFFSET, "port of /livez, /readyz, /status and /metrics; 0 for an ephemeral port");
    private static final Setting<Long> SNAPSHOT_INTERVAL = KEYS.add(
        "snapshot.interval.minutes", Rule.number(0, 7 * 24 * 60, "minutes"), "60",
        "time between snapshots, 0 for none; a restart replays the log from the latest snapshot");
    private static final Setting<SnapshotMode> SNAPSHOT_MODE = KEYS.add(
        "snapshot.mode", Rule.choice(SnapshotMode.class), "background",
        "pause stops trading while all nodes take a snapshot; background takes it in a child process, " +
        "which needs as much memory as the node, while trading continues");
    private static final Setting<Long> EVENTS_KEPT = KEYS.add(
        "events.keep.days", Rule.number(0, 36_500, "days"), "0",
        "retention of recorded events, 0 for unlimited; events are deleted only after the bridge has stored them");
    private static final Setting<Long> EVENTS_KEPT_MINUTES = KEYS.add(
        "events.keep.minutes", Rule.number(0, 7 * 24 * 60, "minutes"), "0",
        "added to events.keep.days, for a retention of less than a day");
    private static final Setting<Path> EVENT_ARCHIVE = KEYS.addOptional("events.archive.dir", Rule.path(), "none",
        "folder of the event archive; the node copies its events there, and deletes none that are not in it");
    private static final Setting<Long> SCRUB_RATE = KEYS.add(
        "scrub.mb.per.second", Rule.number(0, 10_000, "MB/s"), Long.toString(Upkeep.DEFAULT_SCRUB_RATE),
        "rate at which the node reads its files in the background to find and repair damage; 0 for no scrub");
    private static final Setting<Defaults> DEFAULTS = KEYS.addDefaults();
    private static final Setting<Long> PEER_LOG = KEYS.add(
        ChangedDefault.PEER_LOG, Rule.number(0, 1L << 30, "MB"),
        "log that the node keeps before its two snapshots for a peer that is down or behind, 0 for unlimited; " +
        "a peer that needs more rebuilds itself");
    private static final Setting<Boolean> ARCHIVE_COMPRESSION = KEYS.add(
        ChangedDefault.ARCHIVE_COMPRESSION, Rule.flag(),
        "whether the node compresses the files that it adds to the event archive; release 0.7.0 cannot read those");
    private static final Setting<Boolean> INCREMENTAL_BACKUPS = KEYS.add(
        ChangedDefault.INCREMENTAL_BACKUPS, Rule.flag(),
        "whether the backups that --keep retains in a local folder share their events; mounted and S3 ones always do");
    private static final Setting<Boolean> CREATES_CLUSTER = KEYS.add(ChangedDefault.CLUSTER_CREATION, Rule.flag(),
        "whether a node without data creates a cluster if no peer has a log. Otherwise that needs the file " +
        CreationMarker.FILE + " in data.dir, so nodes that have all lost their disks wait for a restore");
    private static final Setting<Boolean> BACKGROUND_HISTORY = KEYS.add(ChangedDefault.BACKGROUND_HISTORY, Rule.flag(),
        "whether a node without data joins with a snapshot and what follows it, and fetches older events afterwards");
    private static final Setting<Long> DISK_RESERVE = KEYS.add(ChangedDefault.DISK_RESERVE, Rule.number(0, 50, "%"),
        "share of the disk that is kept for cancels, money and staff commands, 0 for none; new orders are rejected " +
        "while no majority of the nodes has more free; set the same on all nodes");
    private static final Setting<Long> MAX_SESSIONS = KEYS.add("sessions.max", Rule.number(10, 1_000, "sessions"),
        "" + SessionLimits.DEFAULT.total(), "SBE sessions of all principals; each takes up to 6 MiB of shared memory");
    private static final Setting<Long> RESERVED_SESSIONS = KEYS.add("sessions.reserved",
        Rule.number(5, 1_000, "sessions"), "" + SessionLimits.DEFAULT.reserved(),
        "part of sessions.max that SBE keys cannot take, for gateways, bridges, feeds and staff");
    private static final Setting<Long> SESSIONS_PER_KEY = KEYS.add("sessions.per.key",
        Rule.number(2, 1_000, "sessions"), "" + SessionLimits.DEFAULT.perKey(), "sessions of one SBE key");
    private static final Setting<Boolean> COUNTS_FILE_TRADERS = KEYS.add(ChangedDefault.FILE_TRADER_SESSIONS,
        Rule.flag(), "whether sessions.reserved is also kept from the traders of the principals file");
    private static final Setting<Long> REQUIRED_PEERS = KEYS.add("start.requires.peers", Rule.number(0, 99, "nodes"),
        "0", "peers that must be running before this node joins; if they form a majority, it also waits until they " +
        "have elected a leader");
    private static final Setting<Long> LEADER_TIMEOUT = KEYS.add(
        "leader.timeout.ms", Rule.number(300, 600_000, "milliseconds"), "1000",
        "leader heartbeat timeout, after which an election starts; set the same on all nodes. A disk or processor " +
        "stall longer than this causes a needless election. A process that exits is detected at once");
    private static final Setting<Long> HOST_TIMEOUT = KEYS.addOptional(
        "leader.host.timeout.ms", Rule.number(300, 600_000, "milliseconds"),
        DEFAULT_HOST_TIMEOUT_MS + ", or leader.timeout.ms if that is set",
        "shorter timeout for a silent leader whose host does not answer on the status port either; set the same on " +
        "all nodes. A network outage or a virtual machine's pause longer than this causes an election");

    /**
     * Settings that concern the other nodes.
     *
     * @param required the number of peers that must be running before this node's process joins, see
     *     {@link ElectionJoinGate}.
     * @param createsCluster whether an empty node may take part in creating a cluster, see {@link DataGate}.
     * @param defersHistory whether an empty node joins before it has the events that precede its snapshot.
     * @param leaderTimeout the leader heartbeat timeout, after which an election starts.
     * @param hostTimeout the timeout for a leader whose host does not answer, see {@link HostLossDetector}.
     */
    public record Peers(
        int required, boolean createsCluster, boolean defersHistory, Duration leaderTimeout, Duration hostTimeout)
    {
        private static Peers of(final int required, final SettingValues values)
        {
            final long leaderTimeoutMs = values.get(LEADER_TIMEOUT);
            // The host timeout defaults to an explicit leader timeout. An operator who sets that expects no earlier
            // election, for instance during a live migration.
            final long hostTimeoutMs = Objects.requireNonNullElse(
                values.get(HOST_TIMEOUT), values.isSet(LEADER_TIMEOUT) ? leaderTimeoutMs : DEFAULT_HOST_TIMEOUT_MS);
            if (hostTimeoutMs > leaderTimeoutMs)
            {
                throw values.error(HOST_TIMEOUT,
                    "must be at most " + LEADER_TIMEOUT.name() + ", " + leaderTimeoutMs + ", not " + hostTimeoutMs);
            }
            return new Peers(
                required, values.get(CREATES_CLUSTER), values.get(BACKGROUND_HISTORY),
                Duration.ofMillis(leaderTimeoutMs), Duration.ofMillis(hostTimeoutMs));
        }

        /** Short, because each step of an election may wait for a message that is resent only at this interval. */
        long heartbeatIntervalNs()
        {
            return Math.min(leaderTimeout.toNanos() / 50, hostTimeout.toNanos() / 15);
        }
    }

    /**
     * Settings that affect only latency.
     *
     * @param warmUp the time limit of the JIT warm-up; zero for none.
     */
    public record Tuning(Threading threading, CpuPins cpuPins, Duration warmUp)
    {
        /** Shared threads, no pinning and no warm-up. */
        public static final Tuning NONE = new Tuning(Threading.SHARED, CpuPins.NONE, Duration.ZERO);

        private static Tuning of(final SettingValues values)
        {
            final Threading threading = values.get(THREADING);
            if (Threading.DEDICATED == threading && IdleMode.BACKOFF == values.get(IDLE))
            {
                throw values.error(THREADING, "dedicated needs " + IDLE.name() + "=park, yield or spin, not backoff");
            }
            final CpuPins pins = null == values.get(CPU_PINS) ? CpuPins.NONE : values.get(CPU_PINS);
            for (final String thread : pins.cpuByThread().keySet())
            {
                if (!threading.threadNames().contains(thread))
                {
                    throw values.error(CPU_PINS,
                        "must name threads among " + String.join(", ", threading.threadNames()) + ", not " + thread);
                }
            }
            return new Tuning(threading, pins, Duration.ofMillis(values.get(WARM_UP)));
        }
    }

    /**
     * Settings for automatic snapshots, event retention and the scrub.
     *
     * @param snapshotInterval the time between snapshots; zero disables them.
     * @param eventRetention the age at which recorded events may be deleted; {@link #FOR_EVER} keeps them.
     * @param eventArchive the folder of the event archive, or null.
     * @param peerLogBytes how much log is kept only for a peer; {@link Long#MAX_VALUE} for all that it needs.
     */
    public record Upkeep(
        Duration snapshotInterval, SnapshotMode snapshotMode, Duration eventRetention, Path eventArchive,
        long scrubMegabytesPerSecond, boolean compressesArchive, long peerLogBytes)
    {
        public static final long DEFAULT_PEER_LOG_BYTES = Long.MAX_VALUE;
        public static final long DEFAULT_SCRUB_RATE = 8;
        /** Sentinel: events are never deleted. */
        public static final Duration FOR_EVER = EventPurger.FOR_EVER;
        /** Takes no snapshots and deletes no events. */
        public static final Upkeep NONE = new Upkeep(
            Duration.ZERO, SnapshotMode.PAUSE, FOR_EVER, null, DEFAULT_SCRUB_RATE, false, DEFAULT_PEER_LOG_BYTES);

        private static Upkeep of(final SettingValues values)
        {
            final Duration kept =
                Duration.ofDays(values.get(EVENTS_KEPT)).plusMinutes(values.get(EVENTS_KEPT_MINUTES));
            return new Upkeep(
                Duration.ofMinutes(values.get(SNAPSHOT_INTERVAL)), values.get(SNAPSHOT_MODE),
                kept.isZero() ? FOR_EVER : kept, values.get(EVENT_ARCHIVE), values.get(SCRUB_RATE),
                values.get(ARCHIVE_COMPRESSION),
                0 == values.get(PEER_LOG) ? Long.MAX_VALUE : values.get(PEER_LOG) << 20);
        }
    }

    /**
     * The address of a cluster member.
     *
     * @param basePort the first port of its block.
     */
    public record Member(String host, int basePort)
    {
        /** The archive's control endpoint. */
        public String archiveEndpoint()
        {
            return endpoint(1);
        }

        public String ingressEndpoint()
        {
            return endpoint(2);
        }

        public String consensusEndpoint()
        {
            return endpoint(3);
        }

        String logEndpoint()
        {
            return endpoint(4);
        }

        String catchupEndpoint()
        {
            return endpoint(5);
        }

        int httpPort()
        {
            return basePort + HTTP_OFFSET;
        }

        String httpEndpoint()
        {
            return endpoint(HTTP_OFFSET);
        }

        private String endpoint(final int offset)
        {
            return host + ":" + (basePort + offset);
        }
    }

    /**
     * Reads a Java properties file.
     *
     * @throws SettingsException if a key is unknown, missing or invalid.
     */
    public static NodeConfiguration read(final Path file)
    {
        return of(KEYS.read(file));
    }

    /** Reads the one key that concerns backups, and no running node. */
    static boolean hasIncrementalBackups(final Path file)
    {
        return KEYS.read(file).get(INCREMENTAL_BACKUPS);
    }

    /** @throws SettingsException if a key is unknown, missing or invalid. */
    public static NodeConfiguration of(final Properties properties)
    {
        return of(KEYS.of(properties));
    }

    private static NodeConfiguration of(final SettingValues values)
    {
        values.warnings().forEach(NodeLog.LOG::warn);
        final List<Member> members = members(values);
        final int nodeId = values.getInt(NODE_ID);
        if (nodeId >= members.size())
        {
            throw values.error(NODE_ID, "must be an index into " + MEMBERS.name() + ", from 0 to " +
                (members.size() - 1) + ", not " + nodeId);
        }
        final int basePort = members.get(nodeId).basePort();
        final Path aeronDir = values.get(AERON_DIR);
        final Long httpPort = values.get(HTTP_PORT);
        return new NodeConfiguration(
            nodeId,
            members,
            values.get(DATA_DIR).toAbsolutePath(),
            null == aeronDir ? CommonContext.getAeronDirectoryName() + "-lockstep-" + basePort : aeronDir.toString(),
            values.get(PROFILE),
            values.get(IDLE),
            values.get(GROUP_COMMIT),
            UDP.of(values)
                .avoidingNodes(members.stream().map((node) -> new Endpoint(node.host(), node.basePort() + 1)).toList())
                .avoiding(null == httpPort ? 0 : httpPort.intValue()),
            null == values.get(HTTP_HOST) ? "127.0.0.1" : values.get(HTTP_HOST),
            null == httpPort ? basePort + HTTP_OFFSET : httpPort.intValue(),
            values.get(PRINCIPALS_FILE).toAbsolutePath(),
            Upkeep.of(values),
            Tuning.of(values),
            Peers.of(
                requiredPeers(values, members.size() - 1, null == httpPort || basePort + HTTP_OFFSET == httpPort),
                values),
            values.getInt(DISK_RESERVE),
            sessionLimits(values));
    }

    private static SessionLimits sessionLimits(final SettingValues values)
    {
        final SessionLimits limits = new SessionLimits(
            values.getInt(MAX_SESSIONS), values.getInt(RESERVED_SESSIONS), values.getInt(SESSIONS_PER_KEY),
            values.get(COUNTS_FILE_TRADERS));
        if (limits.reserved() > limits.total())
        {
            throw values.error(RESERVED_SESSIONS,
                "must be at most " + limits.total() + ", the value of sessions.max, not " + limits.reserved());
        }
        return limits;
    }

    private static int requiredPeers(final SettingValues values, final int others, final boolean isFound)
    {
        final int count = values.getInt(REQUIRED_PEERS);
        if (count > others)
        {
            throw values.error(
                REQUIRED_PEERS, "must be at most " + others + ", the number of other nodes, not " + count);
        }
        if (count > 0 && !isFound)
        {
            throw values.error(REQUIRED_PEERS, "needs " + HTTP_PORT.name() + " to be the base port + " +
                HTTP_OFFSET + ", where the other nodes expect it");
        }
        return count;
    }

    private static List<Member> members(final SettingValues values)
    {
        final List<Member> members = new ArrayList<>();
        for (final Endpoint endpoint : values.get(MEMBERS))
        {
            if (endpoint.port() > MAX_PORT - HTTP_OFFSET)
            {
                throw values.error(
                    MEMBERS, "must have base ports up to " + (MAX_PORT - HTTP_OFFSET) + ", not " + endpoint.port());
            }
            members.add(new Member(endpoint.host(), endpoint.port()));
        }
        return List.copyOf(members);
    }

    /** This node's entry in the member list. */
    public Member self()
    {
        return members.get(nodeId);
    }

    /** The members' ingress endpoints in Aeron Cluster's format. */
    String ingressEndpoints()
    {
        return IntStream.range(0, members.size())
            .mapToObj((id) -> id + "=" + members.get(id).ingressEndpoint()).collect(Collectors.joining(","));
    }

    /** The member list in Aeron Cluster's format. */
    String clusterMembers()
    {
        final StringBuilder text = new StringBuilder();
        for (int id = 0; id < members.size(); id++)
        {
            final Member member = members.get(id);
            text.append(id).append(',')
                .append(member.ingressEndpoint()).append(',')
                .append(member.consensusEndpoint()).append(',')
                .append(member.logEndpoint()).append(',')
                .append(member.catchupEndpoint()).append(',')
                .append(member.archiveEndpoint()).append('|');
        }
        return text.toString();
    }
}
