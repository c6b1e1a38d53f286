package io.lockstep.settlement.sink;

import io.lockstep.client.PrincipalKey;
import io.lockstep.net.UdpSettings;
import io.lockstep.preflight.ProcessPlan;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.settings.Setting;
import io.lockstep.settings.SettingValues;
import io.lockstep.settings.Settings;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.StoreCredentials;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The configuration of the bridge and its tools: a properties file, fully validated before anything is opened.
 * Immutable.
 */
public final class SettlementConfiguration
{
    /** Default retention of balance.events and balance.operations: seven days. */
    public static final long KAFKA_RETENTION_DEFAULT_MS = 604_800_000;

    static final Settings KEYS = new Settings();

    static
    {
        KEYS.addDefaults();
    }

    private static final Setting<String> HTTP_HOST = KEYS.add(
        "http.host", Rule.host(), "127.0.0.1",
        "bind address of the status server: /livez, /readyz, /status and /metrics");
    private static final Setting<Long> HTTP_PORT =
        KEYS.add("http.port", Rule.number(0, 65_535, ""), "3011", "port of the status server; 0 selects a free port");
    private static final Setting<String> CLUSTER_INGRESS =
        KEYS.addRequired("cluster.ingress", Rule.members(), "ingress endpoint of each node, by its id");
    private static final Setting<List<Endpoint>> CLUSTER_ARCHIVES =
        KEYS.addRequired("cluster.archives", Rule.endpoints(), "archive endpoint of each node, in the order of ids");
    private static final Setting<String> CLUSTER_EGRESS_HOST = KEYS.add(
        "cluster.egress.host", Rule.host(), "127.0.0.1", "address of this machine that the nodes can reach");
    private static final UdpSettings.Keys UDP = new UdpSettings.Keys(KEYS);
    private static final Setting<Path> CLUSTER_KEY_FILE = KEYS.addRequired(
        "cluster.key.file", Rule.path(), "one line <principalId>:<base64 secret>, of a principal with role BRIDGE");
    private static final Setting<Path> EVENT_ARCHIVE = KEYS.addOptional("events.archive.dir", Rule.path(), "none",
        "folder of the event archive, from which the bridge and its tools read the events that nodes have deleted");
    private static final Setting<Path> OPERATIONS_KEY_FILE = KEYS.addOptional(
        "operations.key.file", Rule.path(), "none",
        "key file of a principal with role CASHIER; if set, the bridge submits balance.operations to the exchange");
    private static final Setting<Path> AERON_DIR = KEYS.addRequired(
        "aeron.dir", Rule.path(),
        "Aeron directory; the bridge launches an embedded media driver unless one is running there");
    private static final Setting<Path> JOURNAL_DIR =
        KEYS.addRequired("journal.dir", Rule.path(), "directory of the event journal, a cache that may be deleted");
    private static final Setting<Long> JOURNAL_MAX_BYTES = KEYS.add(
        ChangedDefault.JOURNAL_LIMIT, Rule.number(4L << 20, 1L << 40, "bytes"),
        "size limit of the journal; a sink that is further behind reads from the nodes");
    private static final Setting<Path> LOSS_DIR = KEYS.addOptional(
        "loss.dir", Rule.path(), "losses, beside journal.dir",
        "directory of the records of changes that a restore has lost; keep it");
    private static final Setting<List<Endpoint>> KAFKA_BOOTSTRAP =
        KEYS.add("kafka.bootstrap", Rule.endpoints(), "127.0.0.1:9093", "Kafka bootstrap brokers");
    private static final StoreCredentials.Keys KAFKA_ACCESS = new StoreCredentials.Keys(KEYS, "kafka");
    private static final Setting<SaslMechanism> KAFKA_SASL_MECHANISM = KEYS.add(
        "kafka.sasl.mechanism", Rule.choice(SaslMechanism.class), "scram_sha_512",
        "SASL mechanism for the credentials in kafka.key.file");
    private static final Setting<String> KAFKA_PREFIX = KEYS.addOptional(
        "kafka.prefix", Rule.matching("at most 100 letters, digits, dots, - and _", Pattern.compile("[\\w.-]{1,100}")),
        "none", "prefix of every topic name, such as staging., so that exchanges can share brokers");
    private static final Setting<Long> KAFKA_REPLICATION =
        KEYS.add("kafka.replication", Rule.number(1, 9, ""), "1", "replication factor of each topic");
    private static final Setting<Long> KAFKA_RETENTION_BALANCES_MS = KEYS.add(
        "kafka.retention.balances.ms", Rule.number(-1, Long.MAX_VALUE, "ms"),
        Long.toString(KAFKA_RETENTION_DEFAULT_MS),
        "retention of balance.events and balance.operations; -1 for ever");
    private static final Setting<Long> KAFKA_RETENTION_OUTPUTS_MS = KEYS.add(
        "kafka.retention.outputs.ms", Rule.number(-1, Long.MAX_VALUE, "ms"), "-1",
        "retention of engine.outputs, at least an hour; -1 for ever");
    private static final Setting<Long> KAFKA_RETENTION_OUTPUTS_BYTES = KEYS.add(
        "kafka.retention.outputs.bytes", Rule.number(-1, Long.MAX_VALUE, "bytes"), "-1",
        "size above which the brokers delete the oldest segments of engine.outputs, at least 1 GiB; -1 for no limit");
    private static final Setting<Long> KAFKA_BATCH_INTERVAL_MS = KEYS.add(
        "kafka.batch.interval.ms", Rule.number(0, 10_000, "ms"), "0",
        "minimum interval between batches that are not full; a longer one trades latency for less load");
    private static final Setting<KafkaCodec> KAFKA_COMPRESSION = KEYS.add(
        ChangedDefault.KAFKA_COMPRESSION, Rule.choice(KafkaCodec.class),
        "codec of the records that are made from events; some clients need an extra library for any but gzip");
    private static final Setting<String> REALIGN_FROM = KEYS.add(
        ChangedDefault.REALIGN, Rule.matching("first or fork", Pattern.compile("first|fork")),
        "whether the stores begin again with the first event after a restore, or at the fork");
    private static final Setting<Boolean> CURRENT_FIRST = KEYS.add(ChangedDefault.CURRENT_FIRST, Rule.flag(),
        "whether an empty CQL store gets the current balances and new trades while its history is filled");
    private static final Setting<Long> KAFKA_ENCODING_THREADS = KEYS.addOptional(
        "kafka.encoding.threads", Rule.number(0, 4, "threads"), "0; from four cores on 2, and from eight 4",
        "threads beside the sink's own that encode and compress large batches of balance.events");
    private static final Setting<List<Endpoint>> CQL_CONTACT =
        KEYS.add("cql.contact", Rule.endpoints(), "127.0.0.1:9042", "contact points of the CQL store");
    private static final StoreCredentials.Keys CQL_ACCESS = new StoreCredentials.Keys(KEYS, "cql");
    private static final Setting<String> CQL_DATACENTER =
        KEYS.add("cql.datacenter", Rule.name(), "datacenter1", "local data centre of the CQL driver");
    private static final Setting<String> CQL_KEYSPACE = KEYS.add(
        "cql.keyspace", Rule.matching("a small letter, then at most 47 small letters, digits and _",
        Pattern.compile("[a-z][a-z0-9_]{0,47}")), "trading", "keyspace of all tables");
    private static final Setting<String> CQL_KEYSPACE_REPLICATION = KEYS.add(
        "cql.keyspace.replication", Rule.matching("a CQL map in braces", Pattern.compile("\\{[^#]*}")),
        "{'class':'SimpleStrategy','replication_factor':1}",
        "replication map, used if the bridge creates the keyspace");
    private static final Setting<String> CQL_KEYSPACE_OPTIONS = KEYS.add(
        "cql.keyspace.options", Rule.matching("options of CREATE KEYSPACE that begin with AND",
        Pattern.compile("(?i:AND\\s(?:[^'\"#]|'[^']*')*+)?")),
        "", "further CREATE KEYSPACE options, such as AND tablets={'enabled':false}");
    private static final Setting<Long> CQL_BATCH_PARTITIONS = KEYS.add(
        "cql.batch.partitions", Rule.number(1, 1_000, "partitions"), "8",
        "most partitions in an unlogged batch; only those with the same replicas share one");
    private static final Setting<Long> CQL_BATCH_BYTES = KEYS.add(
        "cql.batch.bytes", Rule.number(1_000, 1_000_000, "bytes"), "40000",
        "largest batch of several partitions; must be below the store's batch_size_fail_threshold");
    private static final Setting<Long> CQL_RANGES = KEYS.add(
        "cql.ranges", Rule.number(1, 64, "shards"), "1",
        "number of shards of the rows, each with its own writer; must be equal on all bridges of a store");
    private static final Setting<String> CQL_RANGES_OWN = KEYS.addOptional(
        "cql.ranges.own", Rule.matching("comma-separated shard numbers, from 1",
        Pattern.compile("[1-9][0-9]?(,[1-9][0-9]?)*")), "all",
        "shards that this bridge prefers; it writes other shards only while they have no writer");
    private static final Setting<Long> CQL_SYNC_MS = KEYS.add(
        "cql.sync.ms", Rule.number(0, 600_000, "ms"), "10000",
        "commitlog_sync_period of the store, 0 where commitlog_sync is batch or group");
    private static final Map<RecordKind, Setting<Long>> CQL_RETENTION = new EnumMap<>(Map.of(
        RecordKind.TRADING, retention("trading", "orders and trades are"),
        RecordKind.MONEY, retention("money", "changes of balances, deposits and withdrawals are"),
        RecordKind.STATISTICS, retention("statistics", "candles and statistics of accounts are")));
    private static final Setting<Long> CQL_BATCH_INTERVAL_MS = KEYS.add(
        "cql.batch.interval.ms", Rule.number(0, 10_000, "ms"), "0",
        "minimum interval between batches that are not full; a longer one trades latency for less load");
    private static final Setting<Long> CQL_TRADES_INTERVAL_MS = KEYS.add(
        "cql.trades.interval.ms", Rule.number(0, 10_000, "ms"), "20",
        "minimum interval between batches of settled_trades and balances, which are written ahead of the other tables");
    private static final Setting<Long> CQL_MAX_IN_FLIGHT = KEYS.add(
        "cql.max.in.flight", Rule.number(1, 512, "requests"), "128",
        "in-flight request limit for tables other than settled_trades and balances; a higher one can delay trades");
    private static final String MOVABLE_GROUP = "(compact|ledger|history|orders|records|statistics)";
    private static final long COMPACT_INTERVAL_MS = 30_000;
    private static final String INTERVAL_BY_LAYOUT = "0, or " + COMPACT_INTERVAL_MS + " in the compact layout";
    private static final Setting<String> CQL_LAYOUT = KEYS.add(
        ChangedDefault.CQL_LAYOUT, Rule.matching("wide or compact", Pattern.compile("wide|compact")),
        "whether order and ledger history are rows, or blocks and pages; must be equal on all bridges of a store");
    private static final Setting<String> CQL_TABLES_KEEP = KEYS.addOptional(
        "cql.tables.keep", Rule.matching("ledger, orders or compact, separated by commas",
        Pattern.compile("(ledger|orders|compact)( *, *(ledger|orders|compact))*")), "none",
        "table groups of the other layout that are written too; must be equal on all bridges of a store");
    private static final Setting<String> CQL_TABLES_OMIT = KEYS.addOptional(
        "cql.tables.omit", Rule.matching("ledger, history or statistics, separated by commas",
        Pattern.compile("(ledger|history|statistics)( *, *(ledger|history|statistics))*")), "none",
        "table groups that are not written; must be equal on all bridges of a store");
    private static final Setting<String> CQL_TABLES_OWN = KEYS.addOptional(
        "cql.tables.own", Rule.matching("compact, ledger, history, orders, records or statistics, separated by commas",
        Pattern.compile(MOVABLE_GROUP + "( *, *" + MOVABLE_GROUP + ")*")), "none",
        "table groups that this bridge takes over from the writer of trades; it then writes no other table");
    private static final Setting<Long> CQL_STATISTICS_INTERVAL_MS = KEYS.addOptional(
        "cql.statistics.interval.ms", Rule.number(0, 60_000, "ms"), INTERVAL_BY_LAYOUT,
        "minimum interval between writes of candles and statistics; the position main trails by as much");
    private static final Setting<Long> CQL_BALANCES_INTERVAL_MS = KEYS.addOptional(
        "cql.balances.interval.ms", Rule.number(0, 60_000, "ms"), INTERVAL_BY_LAYOUT,
        "minimum interval between writes of balances; the positions trades and main trail by as much");
    private static final Setting<Long> BATCH_MAX_EVENTS = KEYS.add(
        "batch.max.events", Rule.number(1, 10_000, "events"), "1000", "maximum events per batch of a sink");
    private static final Setting<Boolean> VERIFY_SCAN = KEYS.add(ChangedDefault.VERIFY_SCAN, Rule.flag(),
        "whether verify scans the tables for surplus rows also if it begins at a later event, and has no --surplus");
    private static final Setting<Long> VERIFY_WAIT_MS = KEYS.add(
        "verify.wait.ms", Rule.number(0, 3_600_000, "ms"), "30000", "how long verify waits for the sinks to catch up");

    private final SettingValues values;
    private final StoreCredentials kafkaAccess;
    private final StoreCredentials cqlAccess;

    private enum KafkaCodec
    {
        GZIP,
        LZ4,
        SNAPPY,
        ZSTD,
        NONE
    }

    private enum SaslMechanism
    {
        SCRAM_SHA_512,
        SCRAM_SHA_256,
        PLAIN
    }

    private static Setting<Long> retention(final String kind, final String subject)
    {
        return KEYS.add("cql.retention." + kind + ".days", Rule.number(0, 7_300, "days"), "0",
            "how long " + subject + " kept in the store, 0 for ever");
    }

    private SettlementConfiguration(final Supplier<SettingValues> values)
    {
        try
        {
            this.values = values.get();
            kafkaAccess = KAFKA_ACCESS.of(this.values);
            cqlAccess = CQL_ACCESS.of(this.values);
            requireOwnRanges();
            requireFitForCompactTables();
            requireUnlimitedOrAtLeast(KAFKA_RETENTION_OUTPUTS_MS, TimeUnit.HOURS.toMillis(1));
            requireUnlimitedOrAtLeast(KAFKA_RETENTION_OUTPUTS_BYTES, 1L << 30);
        }
        catch (final SettingsException ex)
        {
            throw new ConfigurationException(ex);
        }
    }

    public static SettlementConfiguration load(final Path file)
    {
        return new SettlementConfiguration(() -> KEYS.read(file));
    }

    public static SettlementConfiguration of(final Properties properties)
    {
        return new SettlementConfiguration(() -> KEYS.of(properties));
    }

    private void requireFitForCompactTables()
    {
        if (cqlOmittedGroups().contains(TableGroup.COMPACT))
        {
            return;
        }
        if (1 != cqlRanges())
        {
            throw new SettingsException(CQL_RANGES.name() + ": must be 1 for the tables of the compact layout, not " +
                cqlRanges() + "; shards need cql.layout=wide");
        }
        final long moneySeconds = cqlRetentionSeconds(RecordKind.MONEY);
        final long tradingSeconds = cqlRetentionSeconds(RecordKind.TRADING);
        if (0 != moneySeconds && (0 == tradingSeconds || tradingSeconds > moneySeconds))
        {
            throw new SettingsException("cql.retention.money.days: must not be shorter than " +
                "cql.retention.trading.days in the compact layout, because pages are built from the ledger's blocks");
        }
    }

    /**
     * Rejects a small retention, because a value in the wrong unit would delete events before any consumer has read
     * them.
     */
    private void requireUnlimitedOrAtLeast(final Setting<Long> setting, final long minimum)
    {
        final long value = values.get(setting);
        if (value >= 0 && value < minimum)
        {
            throw new SettingsException(setting.name() + ": must be -1 or at least " + minimum + ", not " + value);
        }
    }

    private void requireOwnRanges()
    {
        final int last = ownRanges().max().orElse(1);
        if (last > cqlRanges())
        {
            throw new SettingsException(CQL_RANGES_OWN.name() + ": must be shards from 1 to " + cqlRanges() +
                ", the value of " + CQL_RANGES.name() + ", not " + last);
        }
    }

    private IntStream ownRanges()
    {
        final String own = values.get(CQL_RANGES_OWN);
        return null == own ? IntStream.rangeClosed(1, cqlRanges()) :
            Arrays.stream(own.split(",")).mapToInt(Integer::parseInt);
    }

    /** Returns warnings about values that are accepted but probably unintended. */
    List<String> warnings()
    {
        final List<String> warnings = new ArrayList<>(values.warnings());
        if (0 == values.get(KAFKA_RETENTION_BALANCES_MS))
        {
            warnings.add("kafka.retention.balances.ms: 0 counts as " + KAFKA_RETENTION_DEFAULT_MS +
                ", or Kafka would delete deposits before they are read");
        }
        return warnings;
    }

    private String list(final Setting<List<Endpoint>> setting)
    {
        return values.get(setting).stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }

    public String httpHost()
    {
        return values.get(HTTP_HOST);
    }

    /** Returns the status server's port; 0 selects an ephemeral port. */
    public int httpPort()
    {
        return values.getInt(HTTP_PORT);
    }

    /** Returns the ingress endpoints as {@code id=host:port,...}. */
    public String clusterIngress()
    {
        return values.get(CLUSTER_INGRESS);
    }

    /** Returns the archive control endpoints as {@code host:port,...}, ordered by node id. */
    public String clusterArchives()
    {
        return list(CLUSTER_ARCHIVES);
    }

    public String clusterEgressHost()
    {
        return values.get(CLUSTER_EGRESS_HOST);
    }

    public UdpSettings udp()
    {
        return UDP.of(values).avoidingNodes(values.get(CLUSTER_ARCHIVES)).avoiding(httpPort());
    }

    public ProcessPlan plan()
    {
        return ProcessPlan.ofClient(
            ProcessPlan.Role.BRIDGE, clusterEgressHost(),
            ProcessPlan.Node.ofClient(clusterIngress(), values.get(CLUSTER_ARCHIVES)), udp(), values.get(AERON_DIR),
            Stream.of(CLUSTER_KEY_FILE, OPERATIONS_KEY_FILE).filter((key) -> null != values.get(key))
            .map((key) -> new ProcessPlan.KeyFile(key.name(), values.get(key), PrincipalKey::read)).toList());
    }

    public Path clusterKeyFile()
    {
        return values.get(CLUSTER_KEY_FILE);
    }

    /** Returns the folder of the event archive, or null. */
    public Path eventArchive()
    {
        return values.get(EVENT_ARCHIVE);
    }

    /** Returns the cashier's key file, or null if the bridge does not consume balance.operations. */
    public Path operationsKeyFile()
    {
        return values.get(OPERATIONS_KEY_FILE);
    }

    public String aeronDir()
    {
        return values.get(AERON_DIR).toString();
    }

    public Path journalDir()
    {
        return values.get(JOURNAL_DIR);
    }

    public long journalMaxBytes()
    {
        return values.get(JOURNAL_MAX_BYTES);
    }

    public Path lossDir()
    {
        final Path directory = values.get(LOSS_DIR);
        return null == directory ? journalDir().toAbsolutePath().resolveSibling("losses") : directory;
    }

    /** Returns the bootstrap brokers as {@code host:port,...}. */
    public String kafkaBootstrap()
    {
        return list(KAFKA_BOOTSTRAP);
    }

    /** Returns the name that a topic has on the brokers. */
    public String kafkaTopic(final String topic)
    {
        return Objects.toString(values.get(KAFKA_PREFIX), "") + topic;
    }

    /** Returns the consumer group of balance.operations. The documented ACL covers it under any prefix. */
    public String kafkaGroup()
    {
        return "lockstep-" + kafkaTopic("balance-operations");
    }

    public StoreCredentials kafkaAccess()
    {
        return kafkaAccess;
    }

    /** Returns the SASL mechanism as Kafka spells it. */
    public String kafkaSaslMechanism()
    {
        return values.get(KAFKA_SASL_MECHANISM).name().replace('_', '-');
    }

    /** Returns the codec as Kafka spells it. */
    public String kafkaCompression()
    {
        return values.get(KAFKA_COMPRESSION).name().toLowerCase(Locale.ROOT);
    }

    public boolean fillsCurrentStateFirst()
    {
        return values.get(CURRENT_FIRST);
    }

    public boolean isRealignedAtFork()
    {
        return "fork".equals(values.get(REALIGN_FROM));
    }

    public int kafkaEncodingThreads()
    {
        final Long count = values.get(KAFKA_ENCODING_THREADS);
        final int cores = Runtime.getRuntime().availableProcessors();
        return null != count ? count.intValue() : cores >= 8 ? 4 : cores >= 4 ? 2 : 0;
    }

    public StoreCredentials cqlAccess()
    {
        return cqlAccess;
    }

    public short kafkaReplication()
    {
        return (short)values.getInt(KAFKA_REPLICATION);
    }

    /** Returns the retention of balance.events and balance.operations; -1 means for ever. */
    public long kafkaRetentionBalancesMs()
    {
        final long retentionMs = values.get(KAFKA_RETENTION_BALANCES_MS);
        return 0 == retentionMs ? KAFKA_RETENTION_DEFAULT_MS : retentionMs;
    }

    /** Returns the retention of engine.outputs; -1 means for ever. */
    public long kafkaRetentionOutputsMs()
    {
        return values.get(KAFKA_RETENTION_OUTPUTS_MS);
    }

    /** Returns the size limit of engine.outputs; -1 means none. */
    public long kafkaRetentionOutputsBytes()
    {
        return values.get(KAFKA_RETENTION_OUTPUTS_BYTES);
    }

    /** Returns the contact points as {@code host:port,...}. */
    public String cqlContact()
    {
        return list(CQL_CONTACT);
    }

    public InetSocketAddress[] cqlContacts()
    {
        return resolve(CQL_CONTACT);
    }

    public InetSocketAddress[] kafkaBrokers()
    {
        return resolve(KAFKA_BOOTSTRAP);
    }

    private InetSocketAddress[] resolve(final Setting<List<Endpoint>> servers)
    {
        return values.get(servers).stream()
            .flatMap((server) -> server.resolve().stream())
            .toArray(InetSocketAddress[]::new);
    }

    public String cqlDatacenter()
    {
        return values.get(CQL_DATACENTER);
    }

    public String cqlKeyspace()
    {
        return values.get(CQL_KEYSPACE);
    }

    /** Returns the keyspace's replication as a CQL map literal. */
    public String cqlKeyspaceReplication()
    {
        return values.get(CQL_KEYSPACE_REPLICATION);
    }

    /** Returns further CREATE KEYSPACE options, or an empty string. */
    public String cqlKeyspaceOptions()
    {
        return values.get(CQL_KEYSPACE_OPTIONS);
    }

    /** Returns the number of shards into which the rows are divided. */
    public int cqlRanges()
    {
        return values.getInt(CQL_RANGES);
    }

    /** Returns whether this bridge is the preferred writer of a shard. Shards are numbered from 1. */
    public boolean isCqlRangeOwn(final int number)
    {
        return ownRanges().anyMatch((own) -> own == number);
    }

    /** Returns the TTL of a kind of record; 0 means for ever. */
    public long cqlRetentionSeconds(final RecordKind kind)
    {
        return RecordKind.STATE == kind ? 0 : TimeUnit.DAYS.toSeconds(values.get(CQL_RETENTION.get(kind)));
    }

    public int cqlBatchBytes()
    {
        return values.get(CQL_BATCH_BYTES).intValue();
    }

    public int cqlBatchPartitions()
    {
        return values.getInt(CQL_BATCH_PARTITIONS);
    }

    /** Returns the minimum time between the starts of two Kafka batches. */
    public long kafkaBatchIntervalMs()
    {
        return values.get(KAFKA_BATCH_INTERVAL_MS);
    }

    /** Returns the minimum time between the starts of two batches of the tables other than trades and balances. */
    public long cqlBatchIntervalMs()
    {
        return values.get(CQL_BATCH_INTERVAL_MS);
    }

    /** Returns the minimum time between the starts of two batches of trades and balances. */
    public long cqlTradesIntervalMs()
    {
        return values.get(CQL_TRADES_INTERVAL_MS);
    }

    /** Returns the limit of in-flight requests for all tables but trades and balances. */
    public int cqlMaxInFlight()
    {
        return values.getInt(CQL_MAX_IN_FLIGHT);
    }

    public Set<TableGroup> cqlOmittedGroups()
    {
        final Set<TableGroup> groups =
            isCqlLayoutCompact() ? EnumSet.of(TableGroup.LEDGER, TableGroup.ORDERS) : EnumSet.of(TableGroup.COMPACT);
        groups.removeAll(TableGroup.parse(values.get(CQL_TABLES_KEEP)));
        groups.addAll(TableGroup.parse(values.get(CQL_TABLES_OMIT)));
        return groups;
    }

    public boolean isCqlLayoutCompact()
    {
        return "compact".equals(values.get(CQL_LAYOUT));
    }

    /** Returns false if the layout only follows from the defaults. */
    public boolean isCqlLayoutNamed()
    {
        return values.isSet(CQL_LAYOUT);
    }

    /** Returns the only groups that this bridge writes, or none if it is a candidate for all tables. */
    public Set<TableGroup> cqlOwnGroups()
    {
        return TableGroup.parse(values.get(CQL_TABLES_OWN));
    }

    /** Returns how long changed candles and statistics may stay in memory. */
    public long cqlStatisticsIntervalMs()
    {
        return intervalMs(CQL_STATISTICS_INTERVAL_MS);
    }

    /** Returns how long changed balances may stay in memory. With 0 they are written with the trades. */
    public long cqlBalancesIntervalMs()
    {
        return intervalMs(CQL_BALANCES_INTERVAL_MS);
    }

    private long intervalMs(final Setting<Long> setting)
    {
        return Objects.requireNonNullElse(values.get(setting), isCqlLayoutCompact() ? COMPACT_INTERVAL_MS : 0);
    }

    /** Returns the store's commit log sync period: how long an acknowledged write may wait for its fsync. */
    public long cqlSyncPeriodMs()
    {
        return values.get(CQL_SYNC_MS);
    }

    public int batchMaxEvents()
    {
        return values.getInt(BATCH_MAX_EVENTS);
    }

    public boolean doesVerifyScan()
    {
        return values.get(VERIFY_SCAN);
    }

    public long verifyWaitMs()
    {
        return values.get(VERIFY_WAIT_MS);
    }
}
