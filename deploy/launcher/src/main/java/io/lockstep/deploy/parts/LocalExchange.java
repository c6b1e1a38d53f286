package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.DefaultsChanger;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.instance.ScyllaLink;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.jvm.JvmCommandBuilder;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.ProcessSpec;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import io.lockstep.settings.Defaults;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Starts and stops all processes of one local instance. It stops them in dependency order, so that each can shut down
 * cleanly. Not thread-safe, except {@link #abort()}.
 */
public final class LocalExchange
{
    /** On a busy machine a store takes a minute to flush its memory. */
    private static final long STOP_TIMEOUT_MS = 180_000;
    /** The longest that the missing CDS archives may delay the end of {@link #down}. */
    private static final long CLASSES_TIMEOUT_MS = 30_000;
    private static final long ABORT_TIMEOUT_MS = 10_000;

    private final SourceTree sources;
    private final Instance instance;
    private final Progress progress;
    private final Supervisor supervisor;
    private final GenesisSender genesis;
    private boolean isStartingStores;
    private boolean hasWarmUp;
    private String[] gatewayOptions = {};
    private String[] nodeOptions = {};
    private IntFunction<List<String>> nodeStarter = (node) -> List.of();

    /** @param genesis initialises a cluster that starts empty. */
    public LocalExchange(
        final SourceTree sources, final Instance instance, final Progress progress, final GenesisSender genesis)
    {
        this.sources = sources;
        this.instance = instance;
        this.progress = progress;
        this.supervisor = new Supervisor(instance.pids(), progress);
        this.genesis = genesis;
    }

    public Supervisor supervisor()
    {
        return supervisor;
    }

    /**
     * Starts nodes through a wrapper program from now on, for example to put each in a network namespace.
     *
     * @param starter maps a node id to the wrapper's command line. The wrapper must exec the node.
     */
    public void startNodesBy(final IntFunction<List<String>> starter)
    {
        nodeStarter = starter;
    }

    /** From now on, {@link #up} warms up a Cassandra that it starts, if the machine has few cores. */
    public void enableWarmUp()
    {
        hasWarmUp = JvmCommandBuilder.hasFewCores();
    }

    /** Sets additional JVM options for later starts of the nodes. */
    public void startNodesWith(final String... options)
    {
        nodeOptions = options.clone();
    }

    /** Sets additional JVM options for later starts of the gateway. */
    public void startGatewayWith(final String... options)
    {
        gatewayOptions = options.clone();
    }

    /**
     * Writes property overrides for a kind of process, replacing earlier ones. They apply from its next start.
     *
     * @param kind see {@link Instance#ownSettings}.
     */
    public void writeSettings(final String kind, final String text)
    {
        TextFile.writeProperties(instance.ownSettings(kind), text);
    }

    /**
     * Sets up a new instance, or updates the settings on which no data and no running process depends.
     *
     * @param wanted the requested settings; null to keep the current ones or use the defaults.
     * @throws CommandFailure if the change is not allowed; the instance is then unchanged.
     */
    public void setUp(final InstanceSettings wanted)
    {
        setUp(wanted, null);
    }

    /** @param named the release whose defaults apply from now on; null to keep them. */
    public void setUp(final InstanceSettings wanted, final Defaults named)
    {
        final DefaultsChanger defaults = new DefaultsChanger(instance, named);
        defaults.requireStopped(this::runningNames);
        new ScyllaLink(instance).update(System.getenv());
        if (!instance.exists())
        {
            final InstanceSettings settings = null != wanted ? wanted :
                InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.DURABLE);
            settings.requireUsablePorts();
            instance.save(settings, defaults.next());
        }
        else if (null != wanted)
        {
            final InstanceSettings settings = instance.settings();
            requireChangeable(settings, wanted);
            save(new InstanceSettings(
                wanted.ports(), wanted.profile(), settings.chainId(), settings.kafkaClusterId(),
                wanted.marketSeed().isPresent() ? wanted.marketSeed() : settings.marketSeed(), settings.stores(),
                wanted.isLowLatency()));
            if (settings.marketSeed().isEmpty() && wanted.marketSeed().isPresent())
            {
                restartGateway("--market");
            }
        }
        defaults.apply(progress::say);
        new Credentials().createMissing(instance);
        if (runningNames().isEmpty())
        {
            new Credentials().addCashierIfMissing(instance);
        }
    }

    /** Sets the user's servers that the instance uses from now on. A store that is not among them is embedded. */
    public void useStores(final OwnStores stores)
    {
        if (!stores.equals(OwnStores.of(instance)) && !runningNames().isEmpty())
        {
            throw new CommandFailure("--stores: the exchange in " + instance.dir() + " is running on other stores; " +
                "first stop it with: " + instance.command("down"));
        }
        stores.saveIn(instance);
    }

    /** Turns FIX on or off. Running gateways restart if that is a change. */
    public void setFix(final boolean isOn)
    {
        if (isOn == instance.hasFix())
        {
            return;
        }
        if (isOn)
        {
            // Check the ports first, so that a running gateway is not stopped for a restart that would fail.
            instance.gatewayNames().stream()
                .flatMap((name) -> instance.settings().ports().fix(Instance.gatewayNumber(name)).stream())
                .filter((port) -> !Ports.isFree(port)).findFirst().ifPresent((port) ->
                {
                    throw portTaken(port, "FIX");
                });
        }
        instance.setFix(isOn);
        restartGateway("--fix");
    }

    /** A running gateway reads its configuration only at its start. */
    private void restartGateway(final String option)
    {
        for (final String name : instance.gatewayNames())
        {
            if (supervisor.livePid(name).isPresent())
            {
                final ProcessSpec gateway = spec(name);
                progress.say(name + " restarts to apply " + option + ", which disconnects its clients");
                supervisor.stop(name, STOP_TIMEOUT_MS);
                supervisor.awaitReady(List.of(start(gateway)), Await.TIMEOUT_MS);
            }
        }
    }

    /** Sets the number of gateways that {@link #up} starts, and stops those beyond it. */
    public void setGatewayCount(final int count)
    {
        instance.gatewayNames().stream().skip(count).forEach((name) -> supervisor.stop(name, STOP_TIMEOUT_MS));
        instance.setGatewayCount(count);
    }

    /** Sets whether {@link #up} starts the feeds, and stops them if not. */
    public void setFeed(final boolean isOn)
    {
        if (isOn == instance.hasFeed())
        {
            return;
        }
        if (isOn)
        {
            addFeedPrincipal();
        }
        stop(Set.copyOf(Instance.FEEDS));
        instance.setFeed(isOn);
        restartGateway("--feed");
    }

    /** Adds the principal to an instance that was set up by a release without feeds. */
    public void addFeedPrincipal()
    {
        if (Credentials.lacksFeed(instance))
        {
            if (!runningNames().isEmpty())
            {
                throw new CommandFailure("the running nodes do not know the feeds' principal; first stop them with: " +
                    instance.command("down"));
            }
            new Credentials().addFeed(instance);
        }
    }

    private void save(final InstanceSettings settings)
    {
        settings.requireUsablePorts();
        instance.save(settings);
    }

    private void requireChangeable(final InstanceSettings settings, final InstanceSettings wanted)
    {
        if (!settings.ports().equals(wanted.ports()) && !runningNames().isEmpty())
        {
            throw new CommandFailure("the exchange in " + instance.dir() + " is running on other ports; omit the " +
                "port options, or first stop it with: " + instance.command("down"));
        }
        if (settings.isLowLatency() != wanted.isLowLatency() && !runningNames().isEmpty())
        {
            throw new CommandFailure("the exchange in " + instance.dir() + " is running with --low-latency=" +
                settings.isLowLatency() + "; first stop it with: " + instance.command("down"));
        }
        final String otherwise = "; omit the option to keep it, use another --dir, or start over with: " +
            instance.command("down --purge");
        if (instance.hasData() && settings.profile() != wanted.profile())
        {
            throw new CommandFailure(instance.dir() + " was set up with profile " + settings.profile() + otherwise);
        }
        if (instance.hasData() && settings.marketSeed().isPresent() && wanted.marketSeed().isPresent() &&
            !settings.marketSeed().equals(wanted.marketSeed()))
        {
            throw new CommandFailure("the market in " + instance.dir() + " has seed " +
                settings.marketSeed().getAsLong() + ", not " + wanted.marketSeed().getAsLong() + otherwise);
        }
    }

    /** Whether the instance is stopped and another program has bound one of its ports. */
    public boolean lacksPorts()
    {
        return runningNames().isEmpty() &&
            instance.processNames().stream().anyMatch((name) -> takenPort(name).isPresent());
    }

    private Optional<Integer> takenPort(final String name)
    {
        final String host = StoreLayout.host(StoreLayout.replicaOf(name));
        final PortLayout ports = instance.settings().ports();
        final int gateway = Instance.gatewayNumber(name);
        final List<Integer> fix = gateway > 0 && instance.hasFix() ? ports.fix(gateway) : List.of();
        return (gateway > 0 ? List.of(ports.gateway(gateway)) : ports.byProcess().get(StoreLayout.storeOf(name)))
            .stream().filter((port) -> !Ports.isFree(host, port)).findFirst()
            .or(() -> fix.stream().filter((port) -> !Ports.isFree(port)).findFirst());
    }

    /**
     * Starts those of the named processes that are not running, and waits until they are ready. Nodes and gateway come
     * first, so that orders are accepted while the stores are still starting. On failure, stops the started processes.
     *
     * @return names of the started processes; empty if all were running.
     * @throws CommandFailure if {@link StartGuard} rejects the start.
     */
    public List<String> up(final Set<String> names)
    {
        StartGuard.check(sources, instance, names);
        return upUnguarded(names);
    }

    /** Like {@link #up}, for a restore, whose own mark would trip the guard. */
    public List<String> upUnguarded(final Set<String> names)
    {
        final List<String> missing = instance.processNames().stream()
            .filter((name) -> names.contains(name) && supervisor.livePid(name).isEmpty()).toList();
        isStartingStores = names.contains(Instance.BRIDGE);
        // Build all command lines first, to fail fast on a missing JDK or jar.
        final List<ProcessSpec> nodes = specs(missing, (name) -> name.startsWith(Instance.NODE));
        final List<ProcessSpec> gateway = specs(missing, instance.gatewayNames()::contains);
        final List<ProcessSpec> market = specs(missing, Instance.MARKET::equals);
        final List<ProcessSpec> stores = specs(missing, instance.settings().stores().processes()::contains);
        final List<ProcessSpec> bridge = specs(missing, Instance.BRIDGE::equals);
        final List<ProcessSpec> standby = specs(missing, Instance.STANDBY::equals);
        final List<ProcessSpec> feeds = specs(missing, Instance.FEEDS::contains);
        requireFreePorts(missing);
        if (!bridge.isEmpty())
        {
            new StoreClaimer(sources, instance).claim();
        }
        ScrapeConfigRenderer.write(instance, sources.monitoring());
        try
        {
            supervisor.expect(missing);
            listOptionalProcesses(false);
            startTrading(nodes, gateway);
            feeds.forEach(this::start);
            market.forEach(this::start);
            standby.forEach(this::start);
            // The bridge may start before the stores: it keeps trying to connect, and journals the nodes' events
            // meanwhile.
            bridge.forEach(this::start);
            stores.forEach(this::start);
            supervisor.awaitReady(market, Await.TIMEOUT_MS);
            supervisor.awaitReady(stores, Await.TIMEOUT_MS);
            if (hasWarmUp && missing.contains(Instance.CASSANDRA) && !bridge.isEmpty() &&
                new ScyllaLink(instance).program().isEmpty())
            {
                warmUpCassandra();
            }
            supervisor.awaitReady(bridge, Await.TIMEOUT_MS);
            supervisor.awaitReady(feeds, Await.TIMEOUT_MS);
            supervisor.awaitReady(standby, Await.TIMEOUT_MS);
        }
        catch (final RuntimeException ex)
        {
            abort();
            throw ex;
        }
        return missing;
    }

    /** A failure only costs throughput in the first minute, so it does not fail the start. */
    private void warmUpCassandra()
    {
        progress.say("cassandra warming up for 15 s; --no-warm-up skips this");
        final Path log = instance.log(ExchangeParts.WARM_UP);
        final ProcessBuilder warmer = new ProcessBuilder(new ExchangeParts(sources, instance).storeWarmerCommand())
            .redirectErrorStream(true).redirectOutput(log.toFile());
        final int exitCode = Foreground.run(ExchangeParts.WARM_UP, warmer, Await.TIMEOUT_MS);
        progress.say(0 == exitCode ? "cassandra warmed up" : "cassandra stays cold; see " + log);
    }

    private void startTrading(final List<ProcessSpec> nodes, final List<ProcessSpec> gateway)
    {
        nodes.forEach(this::start);
        gateway.forEach(this::start);
        supervisor.awaitReady(nodes, Await.TIMEOUT_MS);
        if (!nodes.isEmpty())
        {
            ensureGenesis();
        }
        supervisor.awaitReady(gateway, Await.TIMEOUT_MS);
        final NodeStatusClient cluster = new NodeStatusClient(instance);
        gateway.forEach((spec) -> progress.say(
            (cluster.isClosed() ? "the exchange is closed; see" : "orders can be sent to") + " http://127.0.0.1:" +
            instance.settings().ports().gateway(Instance.gatewayNumber(spec.name()))));
    }

    private List<ProcessSpec> specs(final List<String> names, final Predicate<String> which)
    {
        return names.stream().filter(which).map(this::spec).toList();
    }

    private ProcessSpec spec(final String name)
    {
        final ExchangeParts parts = new ExchangeParts(sources, instance);
        final int replica = StoreLayout.replicaOf(name);
        final boolean hasStores = isStartingStores || supervisor.livePid(Instance.BRIDGE).isPresent();
        if (Instance.gatewayNumber(name) > 0)
        {
            return parts.gateway(Instance.gatewayNumber(name), hasStores, gatewayOptions);
        }
        if (Instance.FEEDS.contains(name))
        {
            return parts.feed(Instance.FEEDS.indexOf(name));
        }
        return switch (StoreLayout.storeOf(name))
        {
            case Instance.CASSANDRA -> new ScyllaLink(instance).program()
                .map((program) -> ScyllaSpecFactory.spec(instance, program, replica))
                .orElseGet(() -> new CassandraSpecFactory(sources, instance, System.getenv()).spec(replica));
            case Instance.KAFKA -> new KafkaSpecFactory(sources, instance).spec(replica);
            case Instance.BRIDGE -> parts.bridge();
            case Instance.MARKET -> parts.market();
            case Instance.STANDBY -> parts.standby();
            default ->
                parts.node(Instance.nodeId(name), hasStores, nodeOptions).by(nodeStarter.apply(Instance.nodeId(name)));
        };
    }

    private void ensureGenesis()
    {
        final String done = genesis.ensure(instance);
        if (instance.defaults().needsCreationMarker() && !instance.defaults().hasRun())
        {
            instance.save(instance.settings(), instance.defaults().afterGenesis());
        }
        if (!done.isEmpty())
        {
            progress.say(done);
        }
    }

    private void requireFreePorts(final List<String> missing)
    {
        for (final String name : missing)
        {
            takenPort(name).ifPresent((port) ->
            {
                throw portTaken(port, name);
            });
        }
    }

    private CommandFailure portTaken(final int port, final String name)
    {
        return new CommandFailure("port " + port + ", which " + name + " needs, is taken " +
            "by another process (see: ss -lntup | grep " + port + "); " +
            (runningNames().isEmpty() ? "" : "stop the exchange, then ") +
            "choose others with --ports-from N or --free-ports");
    }

    private ProcessSpec start(final ProcessSpec spec)
    {
        listOptionalProcesses(Instance.BRIDGE.equals(spec.name()));
        supervisor.start(spec);
        progress.say(spec.name() + " starting");
        return spec;
    }

    /**
     * Lists the bridge if it has a pid file, as {@code SystemStatus} does. A crashed bridge still has that file, and a
     * bridge that was never started has none.
     */
    private void listOptionalProcesses(final boolean isStartingBridge)
    {
        ExchangeParts.writeOptionalProcesses(
            instance, isStartingBridge || supervisor.pidFile(Instance.BRIDGE).exists());
    }

    /** Stops the processes that this object started, after the command failed or was interrupted. */
    public void abort()
    {
        supervisor.abort();
        supervisor.stopStarted(ABORT_TIMEOUT_MS);
        if (instance.exists() && runningNames().isEmpty())
        {
            removeTraces();
        }
    }

    public List<String> runningNames()
    {
        return instance.processNames().stream().filter((name) -> supervisor.livePid(name).isPresent()).toList();
    }

    /**
     * Stops all processes: the cluster's clients first, then the followers, the leader and the stores.
     *
     * @return false if a process had to be killed.
     */
    public boolean down()
    {
        boolean clean = true;
        for (final String name : stopOrder())
        {
            clean &= supervisor.stop(name, STOP_TIMEOUT_MS);
        }
        // Kill replicated stores: the last broker's controlled shutdown would wait forever for a controller quorum.
        final StoreLayout stores = instance.settings().stores();
        Instance.STORES.stream().filter(stores::isReplicated).map(stores::processes).flatMap(List::stream)
            .forEach(supervisor::kill);
        // The stores are independent, so stop them in parallel.
        for (final String name : Instance.STORES.stream().filter(supervisor::signal).toList())
        {
            clean &= supervisor.awaitStopped(name, STOP_TIMEOUT_MS);
        }
        if (clean)
        {
            CacheDirLocator.archives(sources, instance).keep((kind) -> true, CLASSES_TIMEOUT_MS, progress);
        }
        removeTraces();
        return clean;
    }

    /** Stops those of the named processes that run, in the order of {@link #down}. It stops no store. */
    public void stop(final Set<String> names)
    {
        stopOrder().stream().filter(names::contains).forEach((name) -> supervisor.stop(name, STOP_TIMEOUT_MS));
    }

    private void removeTraces()
    {
        instance.removeSharedMemory();
        DirectoryTree.delete(instance.tmp());
        DirectoryTree.delete(instance.lib());
        DirectoryTree.delete(instance.pids());
    }

    private List<String> stopOrder()
    {
        final List<String> names = new ArrayList<>(List.of(Instance.MARKET));
        names.addAll(instance.gatewayNames());
        names.addAll(Instance.FEEDS);
        names.add(Instance.BRIDGE);
        names.add(Instance.STANDBY);
        final int leader = new NodeStatusClient(instance).leader();
        for (int i = 0; i < instance.settings().ports().nodes().size(); i++)
        {
            if (i != leader)
            {
                names.add(Instance.node(i));
            }
        }
        if (NodeStatusClient.NO_LEADER != leader)
        {
            names.add(Instance.node(leader));
        }
        return names;
    }

    /** Stops the standby if it runs. */
    public void stopStandby()
    {
        supervisor.stop(Instance.STANDBY, STOP_TIMEOUT_MS);
    }

    /** Kills a node with SIGKILL, and returns whether it was running. */
    public boolean killNode(final int node)
    {
        return supervisor.kill(Instance.node(node));
    }

    /**
     * Sends a signal to a running process.
     *
     * @param signal an option of kill(1), such as {@code -STOP}.
     */
    public void signal(final String signal, final String process)
    {
        final long pid = supervisor.livePid(process).orElseThrow(
            () -> new CommandFailure(process + " has exited; see " + instance.log(process)));
        if (0 != Foreground.run("kill", new ProcessBuilder("kill", signal, Long.toString(pid)), Await.TIMEOUT_MS))
        {
            throw new CommandFailure("kill " + signal + " " + pid + " failed");
        }
    }

    /** Kills the bridge with SIGKILL, and returns whether it was running. */
    public boolean killBridge()
    {
        return supervisor.kill(Instance.BRIDGE);
    }

    /** Starts a stopped process without waiting for readiness. */
    public void start(final String name)
    {
        start(spec(name));
    }

    /** Writes the missing CDS archives of the named running processes, so that their restarts are faster. */
    public void keepClasses(final Set<String> names)
    {
        CacheDirLocator.archives(sources, instance).keep(names::contains, Await.TIMEOUT_MS, progress);
    }

    /** Starts the bridge with additional JVM options, without waiting for readiness. */
    public void startBridge(final String... options)
    {
        start(new ExchangeParts(sources, instance).bridge(options));
    }

    /** Starts a stopped node and waits until it is ready. */
    public void startNode(final int node)
    {
        StartGuard.check(sources, instance, List.of(Instance.node(node)));
        requireFreePorts(List.of(Instance.node(node)));
        try
        {
            supervisor.awaitReady(List.of(start(spec(Instance.node(node)))), Await.TIMEOUT_MS);
        }
        catch (final RuntimeException ex)
        {
            abort();
            throw ex;
        }
    }
}
