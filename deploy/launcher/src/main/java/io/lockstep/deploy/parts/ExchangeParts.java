package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.EventArchiveLink;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.jvm.CdsArchives;
import io.lockstep.deploy.parts.jvm.HeapSizer;
import io.lockstep.deploy.parts.jvm.JarCache;
import io.lockstep.deploy.parts.jvm.JvmCommandBuilder;
import io.lockstep.deploy.parts.probe.HttpReadinessProbe;
import io.lockstep.deploy.parts.probe.SnapshotRequester;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.ProcessSpec;
import io.lockstep.restore.CreationMarker;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.roles.JvmDescription;
import io.lockstep.tools.roles.ProcessRole;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static io.lockstep.deploy.parts.LocalPlacement.LOOPBACK;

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
    static final String WARM_UP = "warm-up";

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
        final JvmCommandBuilder java = java(name, ProcessRole.NODE);
        final List<String> command = (hasStores ? java.lateCompiler() : withoutStores(java))
            .options(options)
            .classesFrom(archives, Instance.NODE, 0 == node)
            .main(classpath("cluster-node"), "io.lockstep.node.ExchangeNode", config.toString());
        return spec(name, command, settings.ports().nodeHost(node), settings.ports().nodeHttp(node),
            () -> prepareNode(node, hasStores));
    }

    /**
     * Earlier defaults have a short warm-up. With them, early compilation would slow the first seconds of a light load.
     */
    private JvmCommandBuilder withoutStores(final JvmCommandBuilder java)
    {
        return instance.defaults().release().compareTo(Defaults.V0_8) >= 0 ?
            java.earlyCompiler() : java.frugalCompiler();
    }

    private void prepareNode(final int node, final boolean hasStores)
    {
        writeConfig(ProcessRole.NODE, node, hasStores);
        if (instance.defaults().needsCreationMarker() && !instance.defaults().hasRun())
        {
            new CreationMarker(instance.data(Instance.node(node))).mark();
        }
    }

    /** Writes the configuration of a process, with the operator's own settings last, and returns its path. */
    private Path writeConfig(final ProcessRole role, final int index, final boolean hasStores)
    {
        final Path config = instance.config(LocalPlacement.name(role, index) + ".properties");
        final LocalSettings settings =
            new LocalSettings(instance.settings(), new SmallMachineOverlay(instance, hasStores));
        TextFile.writeProperties(config, settings.text(role, index), instance.ownSettings(role.word()));
        return config;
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
        final List<String> command = java(name, ProcessRole.FEED)
            .quickCompiler()
            .main(classpath("client-gateway/gateway"), "io.lockstep.gateway.feed.FeedServer", config.toString());
        return spec(name, command, LOOPBACK, ports.feedHttp(index), () -> writeConfig(ProcessRole.FEED, index, false));
    }

    public ProcessSpec standby()
    {
        final List<String> command = java(Instance.STANDBY, ProcessRole.STANDBY).quickCompiler()
            .main(classpath("cluster-node"), "io.lockstep.node.standby.StandbyProcess", standbyConfig().toString());
        return spec(
            Instance.STANDBY, command, LOOPBACK, instance.settings().ports().standbyHttp(), this::writeStandbyConfig);
    }

    /** Writes the configuration of the standby, and returns its path. */
    public Path writeStandbyConfig()
    {
        return writeConfig(ProcessRole.STANDBY, 0, false);
    }

    private Path standbyConfig()
    {
        return instance.config("standby.properties");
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

    /** The command line of either backup tool. */
    public List<String> backupCommand(final String mainClass, final List<String> options, final Path folder)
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
        final List<String> command = java(Instance.BRIDGE, ProcessRole.BRIDGE)
            .frugalCompiler()
            .options(options)
            .classesFrom(archives, Instance.BRIDGE, CdsArchives.hasTimeToWrite())
            .main(classpath("settlement-bridge"), "io.lockstep.settlement.SettlementBridge", bridgeConfig().toString());
        return spec(Instance.BRIDGE, command, LOOPBACK, settings.ports().bridge(), this::writeBridgeConfig);
    }

    /** Writes the bridge's configuration, which its tools share, and returns its path. */
    public Path writeBridgeConfig()
    {
        return writeConfig(ProcessRole.BRIDGE, 0, true);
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
        final List<String> arguments = new ArrayList<>(options);
        if (options.stream().noneMatch(List.of("-h", "--help")::contains))
        {
            final PortLayout ports = instance.settings().ports();
            for (int id = 0; id < ports.nodes().size(); id++)
            {
                arguments.add("--node-urls=http://" + ports.nodeHost(id) + ':' + ports.nodeHttp(id));
                arguments.add("--snapshot-trigger=" + SnapshotRequester.triggerFile(instance, id));
            }
            arguments.add("--has-overlay=" + instance.hasOverlay());
        }
        return loadCommand(java("load").quickCompiler(), "io.lockstep.benchmarks.load.LoadClient", arguments);
    }

    /** Like {@link #loadCommand(List)}, for a benchmark that takes the load client's endpoints. */
    public List<String> benchCommand(final String mainClass, final List<String> options)
    {
        // The bare HTTP server of bench gateway inherits this JVM's options, and must get the gateway's JIT settings.
        return loadCommand(java("load").lateCompiler(), mainClass, options);
    }

    /** The command line that benchmarks the bridge. The benchmark empties the instance's stores. */
    public List<String> settlementBenchCommand(final List<String> options)
    {
        writeBridgeConfig();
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
        return java(Instance.BRIDGE).options("-Xms128m", "-Xmx" + heap).frugalCompiler();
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
        final JvmCommandBuilder java = java(name, ProcessRole.GATEWAY);
        final List<String> command = (hasStores ? java.frugalCompiler() : withoutStores(java))
            // Listen on IPv6 too: many clients resolve localhost to ::1 first.
            .options("-Djava.net.preferIPv4Stack=false")
            .options(options)
            .classesFrom(archives, Instance.GATEWAY, 1 == number)
            .main(classpath("client-gateway/gateway"), "io.lockstep.gateway.GatewayServer",
                config.toString());
        return spec(name, command, LOOPBACK, settings.ports().gateway(number),
            () -> writeConfig(ProcessRole.GATEWAY, number - 1, hasStores));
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
        return new JvmCommandBuilder(JavaHomes.ours(), instance, process)
            .options(JvmDescription.access()).options(JvmDescription.PROPERTIES);
    }

    private JvmCommandBuilder java(final String process, final ProcessRole role)
    {
        return java(process).options(HeapSizer.options(role, System.getenv()));
    }

    /** Lists the bridge and the standby for the operations page. */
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
        TextFile.write(LocalSettings.optionalProcessesFile(instance), String.join(",", endpoints));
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
}
