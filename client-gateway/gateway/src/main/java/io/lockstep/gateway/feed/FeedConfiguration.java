package io.lockstep.gateway.feed;

import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.http.ServerCertificate;
import io.lockstep.net.UdpSettings;
import io.lockstep.preflight.ProcessPlan;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.settings.Setting;
import io.lockstep.settings.SettingValues;
import io.lockstep.settings.Settings;
import io.lockstep.settings.SettingsException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

/** A feed's settings. An unknown key, a missing key or a bad value throws a {@link SettingsException}. Immutable. */
public final class FeedConfiguration
{
    static final Settings KEYS = new Settings();

    private static final Setting<String> FEED_HOST = KEYS.add("feed.host", Rule.host(), "127.0.0.1",
        "address of the UDP ports; subscribers are not authenticated");
    private static final Setting<Long> FEED_PORT = KEYS.add("feed.port", Rule.number(1, 65_534, ""), "20007",
        "UDP port of the increments and TCP port of WebSocket; the snapshots use the next UDP port");
    private static final Setting<String> WEBSOCKET_HOST =
        KEYS.addOptional("websocket.host", Rule.hosts(), "feed.host", "addresses on which WebSocket is served");
    private static final Setting<Long> MAX_WEBSOCKETS = KEYS.add(
        "websocket.max.connections", Rule.number(1, 65_535, ""), "512", "maximum open WebSocket connections");
    private static final Setting<Long> CONNECTIONS_PER_ADDRESS = KEYS.add("limit.connections.per.address",
        Rule.number(0, 65_535, ""), "0", "maximum WebSocket connections per IP address; 0 for no limit");
    private static final Setting<Long> MAX_PENDING_BYTES = KEYS.add("websocket.max.pending.bytes",
        Rule.number(65_536, 1_073_741_824, "bytes"), "4194304",
        "unsent backlog, not counting the snapshot, at which a slow reader is disconnected");
    private static final Setting<Path> TLS_CERTIFICATE_FILE = KEYS.addOptional("websocket.tls.certificate.file",
        Rule.readableFile(), "none", "PEM certificate chain, leaf first; enables wss instead of ws");
    private static final Setting<Path> TLS_KEY_FILE = KEYS.addOptional(
        "websocket.tls.key.file", Rule.readableFile(), "none", "PEM private key of the first certificate, PKCS#8");
    private static final Setting<String> HTTP_HOST = KEYS.add("http.host", Rule.hosts(), "127.0.0.1",
        "addresses of the status port, which monitoring and the gateways use");
    private static final Setting<Long> HTTP_PORT = KEYS.addOptional("http.port", Rule.number(0, 65_535, ""),
        "feed.port + 1", "port of /livez, /readyz, /status and /metrics; 0 for an ephemeral port");
    private static final Setting<String> INGRESS = KEYS.addRequired("cluster.ingress", Rule.members(),
        "ingress endpoint of each node, by its id; the feed learns the leader there");
    private static final Setting<List<Endpoint>> ARCHIVES =
        KEYS.addRequired("cluster.archives", Rule.endpoints(), "archive endpoint of each node, in the order of ids");
    private static final Setting<Path> KEY_FILE = KEYS.addRequired("cluster.key.file",
        Rule.readableFile(), "one line <principalId>:<base64 secret>, of a principal with role EVENT_READER");
    private static final Setting<Path> OVERLAP_KEY_FILE = KEYS.addOptional("lookup.overlap.key.file",
        Rule.readableFile(), "none", "a second key with which gateways may sign their lookups, during a rotation");
    private static final Setting<String> EGRESS_HOST = KEYS.add(
        "cluster.egress.host", Rule.host(), "127.0.0.1", "address of this machine that the nodes can reach");
    private static final UdpSettings.Keys UDP = new UdpSettings.Keys(KEYS);
    private static final Setting<Path> EVENT_ARCHIVE = KEYS.addOptional("events.archive.dir", Rule.path(), "none",
        "folder of the event archive, from which the feed reads the events that nodes have deleted");
    private static final Setting<Path> DATA_DIR =
        KEYS.addRequired("data.dir", Rule.path(), "directory of the checkpoints; each feed needs its own");
    private static final Setting<Long> CHECKPOINT_INTERVAL_MS = KEYS.add(
        "checkpoint.interval.ms", Rule.number(10, 86_400_000, "ms"), "60000", "time between two checkpoints");
    private static final Setting<List<Endpoint>> CHECKPOINT_PEERS = KEYS.addOptional("checkpoint.peers",
        Rule.endpoints(), "none", "status ports of other feeds, from which a feed without a checkpoint copies one");
    private static final Setting<Boolean> STARTS_AT_SNAPSHOT = KEYS.add("start.at.snapshot", Rule.flag(), "false",
        "whether a feed without a checkpoint begins a new session at the nodes' snapshot, and not at the first event");
    private static final Setting<Path> AERON_DIR =
        KEYS.addOptional("aeron.dir", Rule.path(), "a new one", "directory of the Aeron media driver");

    private final SettingValues values;

    public FeedConfiguration(final Properties properties)
    {
        this(KEYS.of(properties));
    }

    private FeedConfiguration(final SettingValues values)
    {
        this.values = values;
        values.requireBothOrNone(TLS_CERTIFICATE_FILE, TLS_KEY_FILE);
        if (ingress().split(",").length != archives().size())
        {
            throw values.error(ARCHIVES, "must name the same number of nodes as " + INGRESS.name());
        }
    }

    static FeedConfiguration load(final Path file)
    {
        return new FeedConfiguration(KEYS.read(file));
    }

    String describe()
    {
        return values.describe();
    }

    List<String> warnings()
    {
        return values.warnings();
    }

    List<Endpoint> checkpointPeers()
    {
        return Objects.requireNonNullElse(values.get(CHECKPOINT_PEERS), List.of());
    }

    boolean startsAtSnapshot()
    {
        return values.get(STARTS_AT_SNAPSHOT);
    }

    String feedHost()
    {
        return values.get(FEED_HOST);
    }

    int feedPort()
    {
        return values.getInt(FEED_PORT);
    }

    String webSocketHost()
    {
        return Objects.requireNonNullElse(values.get(WEBSOCKET_HOST), feedHost());
    }

    ConnectionLimits webSocketLimits(final int maxBodyBytes)
    {
        return new ConnectionLimits(
            values.getInt(MAX_WEBSOCKETS), values.getInt(CONNECTIONS_PER_ADDRESS), maxBodyBytes);
    }

    int maxPendingBytes()
    {
        return values.getInt(MAX_PENDING_BYTES);
    }

    /** Null for plain WebSocket. */
    ServerCertificate tls() throws IOException
    {
        return ServerCertificate.load(values.get(TLS_CERTIFICATE_FILE), values.get(TLS_KEY_FILE));
    }

    String httpHost()
    {
        return values.get(HTTP_HOST);
    }

    int httpPort()
    {
        return null == values.get(HTTP_PORT) ? feedPort() + 1 : values.getInt(HTTP_PORT);
    }

    String ingress()
    {
        return values.get(INGRESS);
    }

    List<String> archives()
    {
        return values.get(ARCHIVES).stream().map(Endpoint::toString).toList();
    }

    Path keyFile()
    {
        return values.get(KEY_FILE);
    }

    /** The files of the keys with which a gateway may sign a lookup. */
    List<Path> lookupKeyFiles()
    {
        return lookupKeys().map(values::get).toList();
    }

    private Stream<Setting<Path>> lookupKeys()
    {
        return Stream.of(KEY_FILE, OVERLAP_KEY_FILE).filter((key) -> null != values.get(key));
    }

    String egressHost()
    {
        return values.get(EGRESS_HOST);
    }

    UdpSettings udp()
    {
        return UDP.of(values).avoidingNodes(values.get(ARCHIVES)).avoiding(feedPort(), feedPort() + 1, httpPort());
    }

    ProcessPlan plan()
    {
        return ProcessPlan.ofClient(
            ProcessPlan.Role.FEED, egressHost(), ProcessPlan.Node.ofClient(ingress(), values.get(ARCHIVES)), udp(),
            aeronDir(),
            lookupKeys().map((key) -> new ProcessPlan.KeyFile(key.name(), values.get(key), PrincipalKey::read))
                .toList());
    }

    /** Null if there is no event archive. */
    Path eventArchive()
    {
        return values.get(EVENT_ARCHIVE);
    }

    Path dataDir()
    {
        return values.get(DATA_DIR);
    }

    long checkpointIntervalMs()
    {
        return values.get(CHECKPOINT_INTERVAL_MS);
    }

    /** Null for a new directory. */
    Path aeronDir()
    {
        return values.get(AERON_DIR);
    }
}
