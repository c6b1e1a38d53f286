package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.EventArchiveLink;
import io.lockstep.deploy.instance.FixCertificates;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.ScyllaLink;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.ProcessSpec;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.util.UncheckedIo;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds the configuration and command lines of Lockstep's processes (nodes, bridge, gateway, market simulator) and of
 * the tools that run against them. Not thread-safe.
 */
public final class ExchangeParts
{
    /**
     * For this long, a process that exits before it is ready is restarted. On a busy machine an internal timeout may
     * abort a process's first start.
     */
    private static final long RETRY_FOR_MS = 40_000;
    /**
     * The heap of the settlement benchmark. The bridge needs far less; the rest holds the buffers of the baseline runs,
     * which write with the plain Kafka and CQL clients.
     */
    private static final String BENCH_HEAP = "3g";
    private static final String LOOPBACK = "127.0.0.1";
    static final String WARM_UP = "warm-up";
    static final int UNSAFE_WARNS_FROM_FEATURE = 24;

    static final String[] OPENS =
    {
        "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
        "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
        "--add-opens", "java.base/sun.nio.ch=ALL-UNNAMED",
        "--add-opens", "java.base/java.lang.reflect=ALL-UNNAMED",
        "--add-exports", "java.base/jdk.internal.ref=ALL-UNNAMED",
    };

    private final SourceTree sources;
    private final Instance instance;
    private final CdsArchives archives;

    public ExchangeParts(final SourceTree sources, final Instance instance)
    {
        this.sources = sources;
        this.instance = instance;
        this.archives = CacheDirLocator.archives(sources, instance);
    }

    /**
     * @param hasStores whether the stores also run on this machine.
     * @param options additional JVM options.
     */
    public ProcessSpec node(final int node, final boolean hasStores, final String... options)
    {
        final InstanceSettings settings = instance.settings();
        final String name = Instance.node(node);
        final Path config = instance.config(name + ".properties");
        final List<String> command = java(name)
            .options("-Xms256m", "-Xmx" + System.getenv().getOrDefault("LOCKSTEP_NODE_HEAP", "4g"))
            .lateCompiler()
            .options(options)
            .classesFrom(archives, Instance.NODE, 0 == node)
            .main(classpath("cluster-node"), "io.lockstep.node.ExchangeNode", config.toString());
        return spec(name, command, settings.ports().nodeHost(node), settings.ports().nodeHttp(node), () ->
            TextFile.writeProperties(
                config, renderNode(instance, settings, node, tuning(hasStores)), instance.ownSettings(Instance.NODE)));
    }

    /** @param hasStores whether the stores also run on this machine. */
    public NodeTuning tuning(final boolean hasStores)
    {
        return NodeTuning.of(instance.settings().isLowLatency(), hasStores, Runtime.getRuntime().availableProcessors());
    }

    /** @param index into {@link Instance#FEEDS}. */
    public ProcessSpec feed(final int index)
    {
        final String name = Instance.FEEDS.get(index);
        final PortLayout ports = instance.settings().ports();
        final Path config = instance.config(name + ".properties");
        final List<String> command = java(name)
            .options("-Xms64m", "-Xmx" + System.getenv().getOrDefault("LOCKSTEP_FEED_HEAP", "512m"))
            .quickCompiler()
            .main(classpath("client-gateway/gateway"), "io.lockstep.gateway.feed.FeedServer", config.toString());
        return spec(name, command, LOOPBACK, ports.feedHttp(index), () -> TextFile.writeProperties(config, """
            feed.port=%d
            cluster.ingress=%s
            cluster.archives=%s
            cluster.egress.host=%s
            cluster.key.file=%s
            data.dir=%s
            aeron.dir=%s
            %s""".formatted(ports.feed(index), ports.clusterIngress(), ports.clusterArchives(), ports.clientHost(),
            instance.clusterKeyFile(Instance.FEED), instance.data(name), instance.aeronDir(name),
            new EventArchiveLink(instance).setting()), instance.ownSettings(Instance.FEED)));
    }

    private static String renderFeedLookup(final Instance instance, final PortLayout ports)
    {
        return !instance.hasFeed() ? "" : "feed.status=127.0.0.1:%d,127.0.0.1:%d\nfeed.key.file=%s\n".formatted(
            ports.feedHttp(0), ports.feedHttp(1), instance.clusterKeyFile(Instance.FEED));
    }

    public ProcessSpec standby()
    {
        final List<String> command = java(Instance.STANDBY).options("-Xms64m", "-Xmx256m").quickCompiler()
            .main(classpath("cluster-node"), "io.lockstep.node.standby.StandbyProcess", standbyConfig().toString());
        return spec(
            Instance.STANDBY, command, LOOPBACK, instance.settings().ports().standbyHttp(), this::writeStandbyConfig);
    }

    /** Writes the configuration of the standby, and returns its path. */
    public Path writeStandbyConfig()
    {
        final PortLayout ports = instance.settings().ports();
        TextFile.writeProperties(standbyConfig(), """
            cluster.members=%s
            standby.host=%s
            standby.port=%d
            data.dir=%s
            aeron.dir=%s
            principals.file=%s
            http.port=%d
            """.formatted(ports.clusterMembers(), ports.clientHost(), ports.standby(), instance.data(Instance.STANDBY),
            instance.aeronDir(Instance.STANDBY), instance.principalsFile(), ports.standbyHttp()) +
            instance.defaultSettings(Instance.STANDBY), instance.ownSettings(Instance.STANDBY));
        return standbyConfig();
    }

    private Path standbyConfig()
    {
        return instance.config("standby.properties");
    }

    /** The command line that copies the running nodes' data into a new directory. */
    public List<String> backupCommand(final Path folder)
    {
        return backupCommand("io.lockstep.node.NodeBackup", List.of(), folder);
    }

    /**
     * The command line that adds a backup to {@code folder} and deletes the oldest backups.
     *
     * @param options the retention count and the metrics file.
     */
    public List<String> scheduledBackupCommand(final List<String> options, final Path folder)
    {
        return backupCommand("io.lockstep.node.ScheduledBackup", options, folder);
    }

    private List<String> backupCommand(final String mainClass, final List<String> options, final Path folder)
    {
        final List<String> arguments = new ArrayList<>(options);
        arguments.add(instance.config(Instance.node(0) + ".properties").toString());
        arguments.add(folder.toString());
        return java("backup").quickCompiler()
            .main(classpath("cluster-node"), mainClass, arguments.toArray(String[]::new));
    }

    /** @param options additional JVM options. */
    public ProcessSpec bridge(final String... options)
    {
        final InstanceSettings settings = instance.settings();
        final List<String> command = bridgeJava("512m")
            // With a small young generation, in-flight batches are promoted and cause full collections.
            .options("-Xms384m", "-Xmn192m")
            .options(options)
            .classesFrom(archives, Instance.BRIDGE, CdsArchives.hasTimeToWrite())
            .main(classpath("settlement-bridge"), "io.lockstep.settlement.SettlementBridge", bridgeConfig().toString());
        return spec(Instance.BRIDGE, command, LOOPBACK, settings.ports().bridge(), this::writeBridgeConfig);
    }

    /** Writes the bridge's configuration, which its tools share, and returns its path. */
    public Path writeBridgeConfig()
    {
        TextFile.writeProperties(bridgeConfig(),
            OwnStores.of(instance).replaceIn(renderBridge(instance, instance.settings()), (key) -> true),
            instance.ownSettings(Instance.BRIDGE));
        return bridgeConfig();
    }

    /** The command line of the verifier, which compares the nodes' events, Kafka and the database. */
    public List<String> verifyCommand(final String... options)
    {
        final List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add(bridgeConfig().toString());
        return bridgeJava(System.getenv().getOrDefault("LOCKSTEP_VERIFY_HEAP", "4g")).main(
            classpath("settlement-bridge"), "io.lockstep.settlement.verify.Verify", arguments.toArray(String[]::new));
    }

    /** The command line that warms up Cassandra's JIT. It reads the configuration of a started bridge. */
    List<String> storeWarmerCommand()
    {
        return java(WARM_UP).options("-Xms128m", "-Xmx256m").quickCompiler().main(
            classpath("settlement-bridge"), "io.lockstep.settlement.cql.StoreWarmer", bridgeConfig().toString());
    }

    /** The command line of the load client: the instance's endpoints and key files, followed by {@code options}. */
    public List<String> loadCommand(final List<String> options)
    {
        return loadCommand(java("load").quickCompiler(), "io.lockstep.benchmarks.load.LoadClient", options);
    }

    public List<String> gatewayBenchCommand(final List<String> options)
    {
        // The benchmark's baseline, a bare HTTP server, inherits this JVM's options, and must get the same JIT settings
        // as the gateway.
        return loadCommand(java("load").lateCompiler(), "io.lockstep.benchmarks.gateway.GatewayBench", options);
    }

    /** The command line that measures one user's order latency while another floods the gateway. */
    public List<String> isolationBenchCommand(final List<String> options)
    {
        return loadCommand(java("load").lateCompiler(), "io.lockstep.benchmarks.gateway.IsolationBench", options);
    }

    /** The command line that benchmarks the bridge. The benchmark empties the instance's stores. */
    public List<String> settlementBenchCommand(final List<String> options)
    {
        TextFile.writeProperties(
            bridgeConfig(), renderBridge(instance, instance.settings()), instance.ownSettings(Instance.BRIDGE));
        final List<String> arguments = new ArrayList<>(options);
        arguments.add(bridgeConfig().toString());
        return bridgeJava(BENCH_HEAP).options("-Dlogback.configurationFile=logback-bench.xml").main(
            classpath("benchmarks"), ToolCommandFactory.SETTLEMENT_BENCH, arguments.toArray(String[]::new));
    }

    private List<String> loadCommand(final JvmCommandBuilder java, final String mainClass, final List<String> options)
    {
        final List<String> arguments = new ArrayList<>();
        if (options.stream().noneMatch(List.of("-h", "--help")::contains))
        {
            arguments.addAll(endpoints(instance.settings().ports()));
            arguments.addAll(!instance.hasFix() ? List.of() : List.of(
                "--fix-port", Integer.toString(instance.settings().ports().fixOrderEntry(1)),
                "--fix-certificate", instance.fixCertificate().toString()));
        }
        arguments.addAll(options);
        return java.options("-Xms256m", "-Xmx512m")
            .main(classpath("benchmarks"), mainClass, arguments.toArray(String[]::new));
    }

    private List<String> endpoints(final PortLayout ports)
    {
        return List.of(
            "--cluster-ingress", ports.clusterIngress(),
            "--cluster-archives", ports.clusterArchives(),
            "--cluster-key-file", instance.clusterKeyFile(Instance.GATEWAY).toString(),
            "--gateway-url", "http://127.0.0.1:" + ports.gateway(),
            "--bridge-url", "http://127.0.0.1:" + ports.bridge(),
            "--admin-key-file", instance.apiKeyFile("ADMIN").toString(),
            "--cashier-key-file", instance.apiKeyFile("CASHIER").toString(),
            "--api-keys-file", instance.apiKeysFile().toString());
    }

    private JvmCommandBuilder bridgeJava(final String heap)
    {
        return java(Instance.BRIDGE)
            .options("-Xms128m", "-Xmx" + heap, "-Dchronicle.analytics.disable=true").frugalCompiler();
    }

    private Path bridgeConfig()
    {
        return instance.config("bridge.properties");
    }

    /**
     * @param number counted from 1.
     * @param hasStores whether the stores also run on this machine. They then limit the order rate, so a short
     *     compilation matters more than the gateway's peak throughput.
     * @param options additional JVM options.
     */
    public ProcessSpec gateway(final int number, final boolean hasStores, final String... options)
    {
        final String name = Instance.gateway(number);
        final InstanceSettings settings = instance.settings();
        final Path config = instance.config(name + ".properties");
        final JvmCommandBuilder java = java(name);
        final List<String> command = (hasStores ? java.frugalCompiler() : java.lateCompiler())
            .options(GatewayHeapSizer.options(System.getenv()))
            // Listen on IPv6 too: many clients resolve localhost to ::1 first.
            .options("-Djava.net.preferIPv4Stack=false")
            .options(options)
            .classesFrom(archives, Instance.GATEWAY, 1 == number)
            .main(classpath("client-gateway/gateway"), "io.lockstep.gateway.GatewayServer",
                config.toString());
        return spec(name, command, LOOPBACK, settings.ports().gateway(number), () ->
            TextFile.writeProperties(
                config,
                OwnStores.of(instance)
                .replaceIn(renderGateway(instance, settings, number), StoreConnector::isGatewayKey) +
                (instance.isForTesting() ? "testing=true\n" : "") +
                renderFeedLookup(instance, settings.ports()) + instance.defaultSettings(Instance.GATEWAY) +
                (instance.hasFix() ? renderFix(settings.ports(), number) : ""),
                instance.ownSettings(Instance.GATEWAY)));
    }

    private String renderFix(final PortLayout ports, final int number)
    {
        final Path identity = FixCertificates.prepare(instance);
        return "fix.order.entry.port=" + ports.fixOrderEntry(number) + "\nfix.drop.copy.port=" +
            ports.fixDropCopy(number) + "\nfix.market.data.port=" + ports.fixMarketData(number) +
            "\nfix.tls.certificate.file=" + identity + "\nfix.tls.key.file=" + identity + "\n";
    }

    public ProcessSpec market()
    {
        final InstanceSettings settings = instance.settings();
        final List<String> command = java(Instance.MARKET)
            .options("-Xms64m", "-Xmx128m")
            .quickCompiler()
            .classesFrom(archives, Instance.MARKET, true)
            .main(classpath("client-gateway/market"), "io.lockstep.market.LiveMarket", marketConfig().toString());
        return spec(Instance.MARKET, command, LOOPBACK, settings.ports().market(), this::writeMarketConfig);
    }

    /** Writes the configuration of the market simulator, which a replay of files shares, and returns its path. */
    public Path writeMarketConfig()
    {
        TextFile.writeProperties(
            marketConfig(), renderMarket(instance, instance.settings()), instance.ownSettings(Instance.MARKET));
        return marketConfig();
    }

    private Path marketConfig()
    {
        return instance.config("market.properties");
    }

    private ProcessSpec spec(
        final String name, final List<String> command, final String host, final int httpPort, final Runnable prepare)
    {
        return new ProcessSpec(name, command, instance.dir(), instance.log(name), Integer.toString(httpPort),
            new HttpReadinessProbe(host, httpPort), RETRY_FOR_MS, prepare);
    }

    private List<Path> classpath(final String module)
    {
        return JarCache.copy(CacheDirLocator.jars(sources, instance), sources.processClasspath(module));
    }

    private JvmCommandBuilder java(final String process)
    {
        final JvmCommandBuilder command = new JvmCommandBuilder(JavaHomes.ours(), instance, process).options(OPENS)
            // Without TCP_NODELAY, each status request waits 40 ms for the client's delayed ACK.
            .options("-Dsun.net.httpserver.nodelay=true");
        if (UNSAFE_WARNS_FROM_FEATURE <= Runtime.version().feature())
        {
            command.options("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
        }
        return command;
    }

    static String renderNode(
        final Instance instance, final InstanceSettings settings, final int node, final NodeTuning tuning)
    {
        return """
            node.id=%d
            cluster.members=%s
            data.dir=%s
            aeron.dir=%s
            profile=%s
            idle=%s
            group.commit.ms=%s
            datagram.bytes=8192
            http.host=%s
            http.port=%d
            principals.file=%s
            start.requires.peers=%d
            %s""".formatted(node, settings.ports().clusterMembers(), instance.data(Instance.node(node)),
            instance.aeronDir(Instance.node(node)), settings.profile(), tuning.idle(), tuning.groupCommit(),
            settings.ports().nodeHost(node), settings.ports().nodeHttp(node), instance.principalsFile(),
            settings.ports().nodes().size() - 1, tuning.moreKeys() + new EventArchiveLink(instance).setting()) +
            instance.defaultSettings(Instance.NODE);
    }

    static String renderGateway(final Instance instance, final InstanceSettings settings, final int number)
    {
        return """
            http.host=127.0.0.1,localhost
            http.port=%d
            http.max.connections=4096
            websocket.max.connections=2048
            %saeron.dir=%s
            api.keys.file=%s
            model.file=%s
            cql.contact=%s:%d
            operations.processes=%s
            operations.processes.file=%s
            %s%s""".formatted(settings.ports().gateway(number), cluster(instance, settings.ports(), "gateway"),
            instance.aeronDir(Instance.gateway(number)), instance.apiKeysFile(),
            instance.modelFile(Instance.gateway(number)), settings.storeHost(1), settings.ports().cql(),
            nodeEndpoints(settings.ports()), optionalProcessesFile(instance),
            1 == number ? "" : "api.keys.import=false\n",
            settings.marketSeed().isEmpty() ? "" :
                "candles.synthetic.seed=" + settings.marketSeed().getAsLong() + "\n");
    }

    private static String nodeEndpoints(final PortLayout ports)
    {
        return IntStream.range(0, ports.nodes().size())
            .mapToObj((node) -> ports.nodeHost(node) + ':' + ports.nodeHttp(node)).collect(Collectors.joining(","));
    }

    /**
     * Lists the bridge and the standby for the operations page. They can be added to a running exchange, so they are in
     * a file that a gateway reads again. It adds the feeds of {@code feed.status} itself.
     */
    static void writeOptionalProcesses(final Instance instance, final boolean hasBridge)
    {
        final PortLayout ports = instance.settings().ports();
        final List<String> endpoints = new ArrayList<>();
        if (hasBridge)
        {
            endpoints.add(LOOPBACK + ':' + ports.bridge());
        }
        if (instance.hasStandby())
        {
            endpoints.add(LOOPBACK + ':' + ports.standbyHttp());
        }
        TextFile.write(optionalProcessesFile(instance), String.join(",", endpoints));
    }

    private static Path optionalProcessesFile(final Instance instance)
    {
        return instance.config("optional-processes.txt");
    }

    static String renderMarket(final Instance instance, final InstanceSettings settings)
    {
        return """
            http.port=%d
            cluster.ingress=%s
            cluster.archives=%s
            cluster.key.file=%s
            aeron.dir=%s
            gateway.url=http://127.0.0.1:%d
            admin.key.file=%s
            keys.dir=%s
            seed=%d
            %s""".formatted(settings.ports().market(), settings.ports().clusterIngress(),
            settings.ports().clusterArchives(), instance.clusterKeyFile("gateway"),
            instance.aeronDir(Instance.MARKET), settings.ports().gateway(), instance.apiKeyFile("ADMIN"),
            instance.traderKeys(), settings.marketSeed().orElseThrow(),
            instance.marketDepthSetting() + new EventArchiveLink(instance).setting());
    }

    /** Only the embedded Cassandra is known to accept large batches, and to store them within the timeout. */
    private static boolean hasEmbeddedCassandra(final Instance instance)
    {
        final Path own = instance.ownSettings(Instance.BRIDGE);
        final String ownText =
            Files.exists(own) ? UncheckedIo.get(() -> Files.readString(own, StandardCharsets.ISO_8859_1)) : "";
        return new ScyllaLink(instance).program().isEmpty() && !OwnStores.of(instance).has(Instance.CASSANDRA) &&
            PropertiesParser.without(ownText, "cql.contact"::equals).length() >= ownText.length();
    }

    static String renderBridge(final Instance instance, final InstanceSettings settings)
    {
        return """
            http.host=127.0.0.1
            http.port=%d
            %saeron.dir=%s
            journal.dir=%s
            operations.key.file=%s
            kafka.bootstrap=%s:%d
            kafka.replication=1
            kafka.batch.interval.ms=40
            cql.contact=%s:%d
            cql.datacenter=datacenter1
            cql.keyspace=trading
            cql.keyspace.replication={'class':'SimpleStrategy','replication_factor':1}
            cql.keyspace.options=
            %scql.batch.interval.ms=150
            cql.trades.interval.ms=60
            cql.sync.ms=1000
            """.formatted(settings.ports().bridge(), cluster(instance, settings.ports(), "bridge"),
            instance.aeronDir(Instance.BRIDGE), instance.data("journal"), Credentials.operationsKeyFile(instance),
            settings.storeHost(1), settings.ports().kafka(), settings.storeHost(1), settings.ports().cql(),
            hasEmbeddedCassandra(instance) ?
            "cql.batch.partitions=500\ncql.batch.bytes=200000\ncql.max.in.flight=4\nbatch.max.events=6000\n" :
            "cql.batch.partitions=50\ncql.max.in.flight=8\nbatch.max.events=3000\n");
    }

    private static String cluster(final Instance instance, final PortLayout ports, final String principal)
    {
        return """
            cluster.ingress=%s
            cluster.archives=%s
            cluster.egress.host=%s
            cluster.key.file=%s
            %s""".formatted(ports.clusterIngress(), ports.clusterArchives(), ports.clientHost(),
            instance.clusterKeyFile(principal), new EventArchiveLink(instance).setting());
    }
}
