package io.lockstep.gateway;

import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.api.admin.AdminSettings;
import io.lockstep.gateway.api.admin.OperationsResource;
import io.lockstep.gateway.api.order.FeedStatusClient;
import io.lockstep.gateway.api.order.PublicIdLookup;
import io.lockstep.gateway.cluster.ClusterConnection;
import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.http.ServerCertificate;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.report.ReportStore;
import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.DoubtPolicy;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.gateway.store.CqlHistoryStore;
import io.lockstep.gateway.websocket.WebSocketLimits;
import io.lockstep.net.UdpSettings;
import io.lockstep.preflight.ProcessPlan;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.settings.Setting;
import io.lockstep.settings.SettingValues;
import io.lockstep.settings.Settings;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.StoreCredentials;
import io.lockstep.settings.TextFile;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The gateway's settings, validated when loaded. An unknown key, a missing key or a bad value throws an {@link
 * IllegalArgumentException} that names the key and the rule. Immutable.
 */
public final class GatewayConfiguration
{
    static final Settings KEYS = new Settings();

    private static final Setting<Defaults> DEFAULTS = KEYS.addDefaults();
    private static final Setting<String> HTTP_HOST =
        KEYS.add("http.host", Rule.hosts(), "127.0.0.1", "addresses to listen on; a name binds all its addresses");
    private static final Setting<Long> HTTP_PORT =
        KEYS.add("http.port", Rule.number(0, 65_535, ""), "3001", "port to listen on; 0 for an ephemeral port");
    private static final Setting<Long> EVENT_LOOPS =
        KEYS.add("http.event.loops", Rule.number(1, 16, "threads"), "1", "Netty event loop threads");
    private static final Setting<Long> MAX_CONNECTIONS =
        KEYS.add("http.max.connections", Rule.number(1, 65_535, ""), "1024", "maximum open connections");
    private static final Setting<Long> MAX_BODY_BYTES =
        KEYS.add("http.max.body.bytes", Rule.number(1_024, 1_048_576, "bytes"), "65536",
        "maximum size of a request body");
    private static final Setting<Long> MAX_WEBSOCKETS = KEYS.add(
        "websocket.max.connections", Rule.number(0, 65_535, ""),
        "512", "maximum open WebSocket connections; they also count towards http.max.connections");
    private static final Setting<Long> MAX_STREAMS =
        KEYS.add("websocket.max.streams", Rule.number(1, 65_536, "streams"), "1024", "maximum streams per connection");
    private static final Setting<Long> MAX_MESSAGES = KEYS.add("websocket.max.messages",
        Rule.number(1, 10_000, "messages"), "10", "maximum messages per second from a stream connection");
    private static final Setting<Long> MAX_PENDING_BYTES = KEYS.add("websocket.max.pending.bytes",
        Rule.number(65_536, 1_073_741_824, "bytes"), "4194304",
        "unsent backlog at which a slow reader is disconnected");
    private static final FixConfiguration.Keys FIX = new FixConfiguration.Keys(KEYS);
    private static final Setting<Long> WEIGHT_PER_MINUTE = KEYS.add("limit.weight.per.minute",
        Rule.number(0, Integer.MAX_VALUE, ""), "100000000", "request weight per IP address; 0 for no limit");
    private static final Setting<Long> CONNECTIONS_PER_ADDRESS = KEYS.add("limit.connections.per.address",
        Rule.number(0, 65_535, ""), "0", "maximum connections per IP address, WebSockets included; 0 for no limit");
    private static final Setting<Long> ORDERS_PER_TEN_SECONDS = KEYS.add("limit.orders.per.10.seconds",
        Rule.number(0, Integer.MAX_VALUE, "orders"), "1000000", "new orders per account; 0 for no limit");
    private static final Setting<Long> ORDERS_PER_DAY = KEYS.add("limit.orders.per.day",
        Rule.number(0, Integer.MAX_VALUE, "orders"), "2000000000", "new orders per account; 0 for no limit");
    private static final Setting<Long> FILLS_PER_SECOND = KEYS.add("limit.fills.per.second",
        Rule.number(0, Integer.MAX_VALUE, "fills"), "250",
        "fills per account, not counting the first 100 of each order; 0 for no limit");
    private static final Setting<List<Endpoint>> CQL_CONTACT = KEYS.addOptional("cql.contact", Rule.endpoints(),
        "none", "contact points of the CQL store, which serves the history that the read model has evicted");
    private static final StoreCredentials.Keys CQL_ACCESS = new StoreCredentials.Keys(KEYS, "cql");
    private static final Setting<String> CQL_DATACENTER =
        KEYS.add("cql.datacenter", Rule.name(), "datacenter1", "the CQL data centre that is local to the gateway");
    private static final Setting<String> CQL_KEYSPACE = KEYS.add(
        "cql.keyspace", Rule.matching("a small letter, then at most 47 small letters, digits and _",
        Pattern.compile("[a-z][a-z0-9_]{0,47}")), "trading", "keyspace that the bridge writes to");
    private static final Setting<String> VENUE = KEYS.add(
        "venue.mic", Rule.matching("four capital letters or digits", Pattern.compile("[A-Z0-9]{4}")), "XXXX",
        "market identifier code (MIC) in the pre-trade and post-trade transparency data");
    private static final Setting<Long> SYNTHETIC_PAST_SEED = KEYS.addOptional(
        "candles.synthetic.seed", Rule.number(Long.MIN_VALUE, Long.MAX_VALUE, ""), "none",
        "for test exchanges only: random seed of made-up candles before each market's first trade");
    private static final Setting<Path> TLS_CERTIFICATE_FILE = KEYS.addOptional("http.tls.certificate.file",
        Rule.readableFile(), "none", "PEM certificate chain, leaf first; enables HTTPS instead of HTTP");
    private static final Setting<Path> TLS_KEY_FILE = KEYS.addOptional(
        "http.tls.key.file", Rule.readableFile(), "none", "PEM private key of the first certificate, PKCS#8");
    private static final Setting<AddressAllowList> METRICS_READERS = KEYS.add("metrics.readers",
        Rule.of(AddressAllowList.RULE, (text) -> AddressAllowList.of(List.of(text.split(",")))),
        "127.0.0.0/8,::1,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,fc00::/7",
        "addresses that may read /metrics; a TLS-terminating proxy on this machine must block the path itself");
    private static final Setting<List<Endpoint>> WATCHED_PROCESSES = KEYS.addOptional("operations.processes",
        Rule.endpoints(), "none", "status endpoints of the nodes, bridges and standby, for the page /operations");
    private static final Setting<Path> WATCHED_PROCESSES_FILE = KEYS.addOptional("operations.processes.file",
        Rule.readableFile(), "none", "file with more such endpoints, separated by commas; an edit needs no restart");
    private static final Setting<List<Endpoint>> FEED_STATUS = KEYS.addOptional("feed.status", Rule.endpoints(),
        "none", "status endpoints of the feeds, which know the public ids of orders");
    private static final Setting<Path> FEED_KEY_FILE = KEYS.addOptional("feed.key.file", Rule.readableFile(),
        "none", "a copy of the feeds' cluster.key.file, with which the gateway signs its lookups");
    private static final Setting<Long> REHEARSAL_ORDERS = KEYS.add("http.rehearsal.orders",
        Rule.number(0, 1_000_000, "orders"), "10000",
        "orders for the JIT warm-up before the gateway listens; it takes 10 s at most");
    private static final Setting<String> INGRESS =
        KEYS.addRequired("cluster.ingress", Rule.members(), "ingress endpoint of each node, by its id");
    private static final Setting<List<Endpoint>> ARCHIVES =
        KEYS.addRequired("cluster.archives", Rule.endpoints(), "archive endpoint of each node, in the order of ids");
    private static final Setting<Path> KEY_FILE = KEYS.addRequired("cluster.key.file",
        Rule.readableFile(), "one line <principalId>:<base64 secret>, of a principal with role GATEWAY");
    private static final Setting<String> EGRESS_HOST = KEYS.add(
        "cluster.egress.host", Rule.host(), "127.0.0.1", "address of this machine that the nodes can reach");
    private static final UdpSettings.Keys UDP = new UdpSettings.Keys(KEYS);
    private static final Setting<Long> REPLY_TIMEOUT_MS = KEYS.add(
        "cluster.reply.timeout.ms", Rule.number(100, 60_000, "ms"), "10000",
        "timeout for the cluster's reply to a command");
    private static final Setting<Long> MAX_IN_FLIGHT =
        KEYS.add("cluster.max.in.flight", Rule.number(1, 65_536, "requests"), "1024",
        "maximum orders in flight, and separately queries; cancels and halts have their own capacity");
    private static final Setting<Long> MAX_WAIT_MS = KEYS.add("cluster.max.wait.ms",
        Rule.number(0, 60_000, "ms"), "100",
        "latency target: when all commands take longer, new orders are rejected as busy; 0 disables this");
    private static final Setting<Long> READ_TIMEOUT_MS =
        KEYS.add("read.timeout.ms", Rule.number(10, 60_000, "ms"), "2000",
        "how long a read waits for the read model to catch up");
    private static final Setting<Boolean> READY_WHILE_LAGGING = KEYS.add(
        ChangedDefault.READY_WHILE_LAGGING, Rule.flag(),
        "whether /readyz stays 200 while the read model is over 5 s behind, so that cancels arrive");
    private static final Setting<Idle> IDLE = KEYS.add("idle", Rule.choice(Idle.class), "backoff",
        "the cluster agent's idle strategy; backoff blocks until a request or a message arrives");
    private static final Setting<Long> PARK_US =
        KEYS.add("idle.park.us", Rule.number(1, 10_000, "microseconds"), "1000", "sleep time of idle=park");
    private static final Setting<Path> AERON_DIR =
        KEYS.addOptional("aeron.dir", Rule.path(), "a new one", "directory of the Aeron media driver");
    private static final Setting<Path> API_KEYS_FILE = KEYS.addRequired("api.keys.file",
        Rule.path(), "file of sealing keys and of the API keys to import, readable by its owner only");
    private static final Setting<Path> API_KEYS_SOURCE_FILE = KEYS.addOptional("api.keys.source.file",
        Rule.path(), "in a container its secret, else none",
        "read-only original of api.keys.file; each start copies the edits of its API keys");
    private static final Setting<Boolean> API_KEYS_IMPORT = KEYS.add(
        "api.keys.import", Rule.flag(), "true",
        "false ignores the API keys in api.keys.file; for an added gateway, whose copy may hold revoked keys");
    private static final Setting<DoubtPolicy> API_KEYS_IN_DOUBT = KEYS.add(
        "api.keys.in.doubt", Rule.choice(DoubtPolicy.class), "stop",
        "what a start does with the keys that api.keys.file may have withdrawn while it had no journal");
    private static final Setting<Long> API_KEYS_MAX_AGE_MS = KEYS.add(
        "api.keys.max.age.ms", Rule.number(500, 3_600_000, "milliseconds"), "10000",
        "how long a gateway that lags or is cut off from the cluster still accepts API keys");
    private static final Setting<Boolean> API_KEYS_STRICT_STAFF = KEYS.add(
        ChangedDefault.STRICT_STAFF_KEYS, Rule.flag(),
        "whether lockstep admin makes staff keys that require route signatures by default");
    private static final Setting<ExecutionIds> EXECUTION_IDS = KEYS.add(
        ChangedDefault.EXECUTION_IDS, Rule.choice(ExecutionIds.class),
        "whether a stream's execution id I is the event's number, or unique to a report");
    private static final Setting<Long> GENESIS_CHAIN_ID = KEYS.addOptional(
        "genesis.chain.id", Rule.number(1, Long.MAX_VALUE, ""), "none",
        "chain id with which the gateway starts a new exchange, unless it has ever seen one run");

    private static final Setting<String> TESTING = KEYS.add(
        "testing", Rule.matching("true or false", Pattern.compile("true|false")), "false",
        "lets an ADMIN key inject faults for an API key (bad days); never for an exchange with real money");
    private static final Setting<Path> MODEL_FILE = KEYS.addOptional("model.file", Rule.path(),
        "api.keys.file with .model at its end",
        "file that persists the read model, so that a restart need not replay all events");
    private static final Setting<String> HISTORY_BACKFILL = KEYS.add(
        ChangedDefault.HISTORY_BACKFILL, Rule.matching("all or day", Pattern.compile("all|day")),
        "whether a gateway that starts from a snapshot reads all earlier events, or only the last 25 hours");
    private static final Setting<Path> REPORTS_DIR = KEYS.addOptional("reports.dir", Rule.path(),
        "model.file with .reports at its end", "folder of the execution reports for replays, and of FIX sessions");
    private static final Setting<Long> REPORTS_RETENTION_HOURS = KEYS.add(
        "reports.retention.hours", Rule.number(24, 8_760, "hours"), "24", "how long reports can be replayed");
    private static final Setting<Long> REPORTS_MAX_BYTES = KEYS.add(
        "reports.max.bytes", Rule.number(65_536, Long.MAX_VALUE, "bytes"), "107374182400",
        "size at which the oldest reports are deleted early; they also take at most half of their disk's room");
    private static final Setting<Long> REPORTS_PER_SECOND = KEYS.add(
        "reports.replayed.per.second", Rule.number(1_000, 10_000_000, "reports"), "25000",
        "rate of all replays together, which they share evenly");
    private static final Setting<Path> EVENT_ARCHIVE = KEYS.addOptional("events.archive.dir", Rule.path(), "none",
        "folder of the event archive, from which the gateway reads the events that nodes have deleted");

    /** The idle strategy of the cluster agent's thread. */
    public enum Idle
    {
        /** Spins briefly, then blocks until a request or a message wakes the thread. */
        BACKOFF,
        /** Sleeps for {@code idle.park.us}. */
        PARK,
        /** Yields the core between polls. */
        YIELD,
        /** Busy-spins. */
        SPIN
    }

    private final SettingValues values;
    private final StoreCredentials cqlAccess;
    private final FixConfiguration fix;

    public GatewayConfiguration(final Properties properties)
    {
        this(KEYS.of(properties));
    }

    private GatewayConfiguration(final SettingValues values)
    {
        this.values = values;
        values.requireBothOrNone(TLS_CERTIFICATE_FILE, TLS_KEY_FILE);
        fix = FIX.of(values, httpHost(), tlsCertificateFile(), values.get(TLS_KEY_FILE), maxBodyBytes());
        if (null != values.get(FEED_STATUS) && null == values.get(FEED_KEY_FILE))
        {
            throw values.error(FEED_KEY_FILE, "must be given with " + FEED_STATUS.name());
        }
        cqlAccess = CQL_ACCESS.of(values);
        // A malformed file stops the start.
        watchedProcesses();
    }

    public static GatewayConfiguration load(final Path file)
    {
        return new GatewayConfiguration(KEYS.read(file));
    }

    /** The effective configuration as {@code key=value} lines, defaults included. Secret files appear by name only. */
    public String describe()
    {
        return values.describe();
    }

    /** Settings that are valid but suspicious. */
    List<String> warnings()
    {
        final List<String> warnings = new ArrayList<>(values.warnings());
        if (!fix().ports().isEmpty() && fix().sharesLogons())
        {
            warnings.add("fix.logon.shared=true: one address can use a signed Logon for each kind of session; " +
                "set it to false once every engine signs each session's Logon anew");
        }
        return warnings;
    }

    String httpHost()
    {
        return values.get(HTTP_HOST);
    }

    int httpPort()
    {
        return values.getInt(HTTP_PORT);
    }

    int eventLoops()
    {
        return values.getInt(EVENT_LOOPS);
    }

    ConnectionLimits connectionLimits()
    {
        return new ConnectionLimits(
            values.getInt(MAX_CONNECTIONS), values.getInt(CONNECTIONS_PER_ADDRESS), maxBodyBytes());
    }

    int maxBodyBytes()
    {
        return values.getInt(MAX_BODY_BYTES);
    }

    /** Returns null if no CQL store is configured. The contact points are resolved again for each connection. */
    CqlHistoryStore newHistoryStore()
    {
        final List<Endpoint> contacts = values.get(CQL_CONTACT);
        return null == contacts ? null : new CqlHistoryStore(
            () -> contacts.stream().flatMap((contact) -> contact.resolve().stream()).toList(),
            values.get(CQL_DATACENTER), values.get(CQL_KEYSPACE), cqlAccess, SystemNanoClock.INSTANCE);
    }

    Optional<Long> syntheticPastSeed()
    {
        return Optional.ofNullable(values.get(SYNTHETIC_PAST_SEED));
    }

    String venue()
    {
        return values.get(VENUE);
    }

    RateLimits rateLimits()
    {
        return new RateLimits(
            values.get(WEIGHT_PER_MINUTE), values.get(ORDERS_PER_TEN_SECONDS), values.get(ORDERS_PER_DAY),
            values.get(FILLS_PER_SECOND));
    }

    WebSocketLimits webSocketLimits()
    {
        return new WebSocketLimits(values.getInt(MAX_WEBSOCKETS), values.getInt(MAX_STREAMS),
            values.getInt(MAX_MESSAGES), maxBodyBytes(), values.getInt(MAX_PENDING_BYTES));
    }

    FixConfiguration fix()
    {
        return fix;
    }

    AddressAllowList metricsReaders()
    {
        return values.get(METRICS_READERS);
    }

    /** Reads {@code operations.processes.file} at each call. */
    List<Endpoint> watchedProcesses()
    {
        final List<Endpoint> processes =
            new ArrayList<>(null == values.get(WATCHED_PROCESSES) ? List.of() : values.get(WATCHED_PROCESSES));
        final Path file = values.get(WATCHED_PROCESSES_FILE);
        try
        {
            final String text = null == file ? "" : TextFile.read(file).text().strip();
            final List<Endpoint> more = text.isEmpty() ? List.of() : Rule.endpoints().parse(text);
            if (null == more)
            {
                throw new SettingsException(file + ": must hold host:port,host:port,..., not " + text);
            }
            processes.addAll(more);
            return processes;
        }
        catch (final IOException ex)
        {
            throw SettingsException.unreadable(file, ex);
        }
    }

    /** The processes that the operations page shows besides this gateway. It may read a file. */
    List<OperationsResource.Watched> overviewProcesses()
    {
        return OperationsResource.watched(watchedProcesses(),
            null == values.get(FEED_STATUS) ? List.of() : values.get(FEED_STATUS), values.get(ARCHIVES));
    }

    PublicIdLookup publicIdLookup()
    {
        return null == values.get(FEED_STATUS) ? PublicIdLookup.NONE : new FeedStatusClient(
            values.get(FEED_STATUS), new FeedLookupSigner(PrincipalKey.read(values.get(FEED_KEY_FILE))));
    }

    boolean isTesting()
    {
        return Boolean.parseBoolean(values.get(TESTING));
    }

    int rehearsalOrders()
    {
        return values.getInt(REHEARSAL_ORDERS);
    }

    /** The TLS certificate chain, or null for plain HTTP. */
    Path tlsCertificateFile()
    {
        return values.get(TLS_CERTIFICATE_FILE);
    }

    /** The server's TLS context, or null for plain HTTP. */
    ServerCertificate tls() throws IOException
    {
        return ServerCertificate.load(tlsCertificateFile(), values.get(TLS_KEY_FILE));
    }

    ClusterConnection.Settings cluster()
    {
        return new ClusterConnection.Settings(
            values.get(INGRESS), values.get(ARCHIVES).stream().map(Endpoint::toString).collect(Collectors.joining(",")),
            keyFile(), values.get(EGRESS_HOST), Objects.toString(values.get(AERON_DIR), ""),
            values.get(REPLY_TIMEOUT_MS), maxInFlight(), modelFile(), values.get(EVENT_ARCHIVE), udp(),
            "day".equals(values.get(HISTORY_BACKFILL)), TimeUnit.HOURS.toNanos(values.get(REPORTS_RETENTION_HOURS)));
    }

    Path keyFile()
    {
        return values.get(KEY_FILE);
    }

    UdpSettings udp()
    {
        return UDP.of(values).avoidingNodes(values.get(ARCHIVES)).avoiding(httpPort())
            .avoiding(fix.ports().values().stream().mapToInt(Integer::intValue).toArray());
    }

    /**
     * @param withApiKeys whether the plan also validates the API key file. False at start-up, which reads that file
     *     anyway.
     */
    ProcessPlan plan(final boolean withApiKeys)
    {
        final List<ProcessPlan.KeyFile> keys = new ArrayList<>();
        keys.add(new ProcessPlan.KeyFile(KEY_FILE.name(), keyFile(), PrincipalKey::read));
        if (null != values.get(FEED_KEY_FILE))
        {
            keys.add(new ProcessPlan.KeyFile(FEED_KEY_FILE.name(), values.get(FEED_KEY_FILE), PrincipalKey::read));
        }
        if (withApiKeys && !Files.notExists(apiKeysFile()))
        {
            keys.add(new ProcessPlan.KeyFile(API_KEYS_FILE.name(), apiKeysFile(), (file) ->
            {
                ApiKeyFile.load(file);
                return null;
            }));
        }
        return ProcessPlan.ofClient(ProcessPlan.Role.GATEWAY, values.get(EGRESS_HOST),
            ProcessPlan.Node.ofClient(values.get(INGRESS), values.get(ARCHIVES)), udp(), values.get(AERON_DIR), keys);
    }

    int maxInFlight()
    {
        return values.getInt(MAX_IN_FLIGHT);
    }

    long maxWaitMs()
    {
        return values.get(MAX_WAIT_MS);
    }

    long readTimeoutMs()
    {
        return values.get(READ_TIMEOUT_MS);
    }

    boolean isReadyWhileLagging()
    {
        return values.get(READY_WHILE_LAGGING);
    }

    Idle idle()
    {
        return values.get(IDLE);
    }

    /** @param waking the strategy that blocks until there is work. */
    IdleStrategy idleStrategy(final IdleStrategy waking)
    {
        return switch (idle())
        {
            case BACKOFF -> waking;
            case PARK -> new SleepingIdleStrategy(TimeUnit.MICROSECONDS.toNanos(values.get(PARK_US)));
            case YIELD -> new YieldingIdleStrategy();
            case SPIN -> new BusySpinIdleStrategy();
        };
    }

    Path apiKeysFile()
    {
        return values.get(API_KEYS_FILE);
    }

    /**
     * The source of the key file, or null for none. A container's start script sets the system property, so that
     * configuration files from earlier releases need no edit.
     */
    Path apiKeysSourceFile()
    {
        final String secret = System.getProperty("lockstep.api.keys.secret");
        return null == values.get(API_KEYS_SOURCE_FILE) && null != secret ?
            Path.of(secret) : values.get(API_KEYS_SOURCE_FILE);
    }

    boolean importsApiKeys()
    {
        return values.get(API_KEYS_IMPORT);
    }

    DoubtPolicy doubtPolicy()
    {
        return values.get(API_KEYS_IN_DOUBT);
    }

    /** Null if an administrator sends the genesis. */
    Long genesisChainId()
    {
        return values.get(GENESIS_CHAIN_ID);
    }

    /** Null if the configuration names no release. */
    Defaults namedDefaults()
    {
        return values.get(DEFAULTS);
    }

    boolean setsExecutionIds()
    {
        return values.isSet(EXECUTION_IDS);
    }

    ExecutionIds executionIds()
    {
        return values.get(EXECUTION_IDS);
    }

    AdminSettings admin()
    {
        return new AdminSettings(
            values.get(API_KEYS_STRICT_STAFF), Objects.requireNonNullElse(values.get(DEFAULTS), Defaults.IMPLIED));
    }

    long apiKeysMaxAgeMs()
    {
        return values.get(API_KEYS_MAX_AGE_MS);
    }

    /**
     * The file that persists the read model. By default it is in the API key file's directory, which must be writable
     * anyway.
     */
    Path modelFile()
    {
        final Path keys = apiKeysFile();
        return null == values.get(MODEL_FILE) ?
            keys.resolveSibling(keys.getFileName() + ".model") : values.get(MODEL_FILE);
    }

    ReportStore.Settings reports()
    {
        return new ReportStore.Settings(
            null == values.get(REPORTS_DIR) ? Path.of(modelFile() + ".reports") : values.get(REPORTS_DIR),
            TimeUnit.HOURS.toMillis(values.get(REPORTS_RETENTION_HOURS)), values.get(REPORTS_MAX_BYTES),
            values.get(REPORTS_PER_SECOND));
    }
}
