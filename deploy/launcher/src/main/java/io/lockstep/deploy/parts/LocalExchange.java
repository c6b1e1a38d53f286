package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.ProcessSpec;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * All processes of one instance on this machine: starts them together, stops them in an order in which each still
 * finds what it needs to end cleanly. Used from one thread, except {@link #abort()}.
 */
public final class LocalExchange
{
    /** A store that writes its classes and its memory to disk on a busy machine takes a minute for it. */
    private static final long STOP_TIMEOUT_MS = 180_000;
    private static final long ABORT_TIMEOUT_MS = 10_000;

    private final SourceTree sources;
    private final Instance instance;
    private final Progress progress;
    private final Supervisor supervisor;
    private final ChainGenesis genesis;
    private boolean isStartingStores;
    private String[] gatewayOptions = {};
    private IntFunction<List<String>> nodeStarter = (node) -> List.of();

    /**
     * @param sources  that were built.
     * @param instance to run.
     * @param progress that tells what happens.
     * @param genesis  for a cluster that starts empty.
     */
    public LocalExchange(
        final SourceTree sources, final Instance instance, final Progress progress, final ChainGenesis genesis)
    {
        this.sources = sources;
        this.instance = instance;
        this.progress = progress;
        this.supervisor = new Supervisor(instance.pids(), progress);
        this.genesis = genesis;
    }

    /**
     * @return who knows which processes run.
     */
    public Supervisor supervisor()
    {
        return supervisor;
    }

    /**
     * From now on, start nodes by another program, such as one that gives them a network of their own.
     *
     * @param starter program and arguments for a node's id; the program must become the node.
     */
    public void startNodesBy(final IntFunction<List<String>> starter)
    {
        nodeStarter = starter;
    }

    /**
     * @param options of the gateway's JVM from now on, beside the usual ones.
     */
    public void startGatewayWith(final String... options)
    {
        gatewayOptions = options.clone();
    }

    /**
     * Have a kind of process read these properties after the usual ones, from its next start on.
     *
     * @param kind see {@link Instance#ownSettings}.
     * @param text with one key a line; it replaces an earlier one.
     */
    public void writeSettings(final String kind, final String text)
    {
        TextFile.writeProperties(instance.ownSettings(kind), text);
    }

    /**
     * Set the instance up if it is new. Later only what no data and no running process depends on can be changed.
     *
     * @param wanted what the command line asked for; null for anything.
     * @throws CommandFailure if that cannot be had; the instance then stays as it is.
     */
    public void setUp(final InstanceSettings wanted)
    {
        if (!instance.exists())
        {
            save(null != wanted ? wanted :
                InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.DURABLE));
        }
        else if (null != wanted)
        {
            final InstanceSettings settings = instance.settings();
            requireChangeable(settings, wanted);
            save(new InstanceSettings(
                wanted.ports(), wanted.profile(), settings.chainId(), settings.kafkaClusterId(),
                wanted.marketSeed().isPresent() ? wanted.marketSeed() : settings.marketSeed(), settings.stores()));
        }
        new Credentials().createMissing(instance);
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
            throw new CommandFailure("the exchange in " + instance.dir() + " runs on other ports; leave the options " +
                "out, or first stop it with: " + instance.command("down"));
        }
        final String otherwise = "; leave the option out to keep that, use another --dir, or start over with: " +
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

    /**
     * @return true if nothing runs and somebody else has one of the ports.
     */
    public boolean lacksPorts()
    {
        return runningNames().isEmpty() &&
            instance.processNames().stream().anyMatch((name) -> takenPort(name).isPresent());
    }

    private Optional<Integer> takenPort(final String name)
    {
        final String host = StoreLayout.host(StoreLayout.replicaOf(name));
        return instance.settings().ports().byProcess().get(StoreLayout.storeOf(name)).stream()
            .filter((port) -> !Ports.isFree(host, port)).findFirst();
    }

    /**
     * Start every process that is not running, and wait until all are ready. What trades comes first, so that orders
     * can be sent while the stores are still starting. On failure stops what it started.
     *
     * @param names of the processes to look after.
     * @return names of those that were started; empty if all were running.
     */
    public List<String> up(final Set<String> names)
    {
        final List<String> missing = instance.processNames().stream()
            .filter((name) -> names.contains(name) && supervisor.livePid(name).isEmpty()).toList();
        isStartingStores = names.contains(Instance.BRIDGE);
        // All of these before the first start: a missing Java or jar shows at once.
        final List<ProcessSpec> nodes = specs(missing, (name) -> name.startsWith(Instance.NODE));
        final List<ProcessSpec> gateway = specs(missing, Instance.GATEWAY::equals);
        final List<ProcessSpec> market = specs(missing, Instance.MARKET::equals);
        final List<ProcessSpec> stores = specs(missing, instance.settings().stores().processes()::contains);
        final List<ProcessSpec> bridge = specs(missing, Instance.BRIDGE::equals);
        requireFreePorts(missing);
        PrometheusFile.write(instance, sources.monitoring());
        try
        {
            supervisor.expect(missing);
            startTrading(nodes, gateway);
            market.forEach(this::start);
            // It tries the stores until they answer. Meanwhile it reads the nodes' events.
            bridge.forEach(this::start);
            stores.forEach(this::start);
            supervisor.awaitReady(market, Await.PATIENCE_MS);
            supervisor.awaitReady(stores, Await.PATIENCE_MS);
            supervisor.awaitReady(bridge, Await.PATIENCE_MS);
        }
        catch (final RuntimeException ex)
        {
            abort();
            throw ex;
        }
        return missing;
    }

    private void startTrading(final List<ProcessSpec> nodes, final List<ProcessSpec> gateway)
    {
        nodes.forEach(this::start);
        gateway.forEach(this::start);
        supervisor.awaitReady(nodes, Await.PATIENCE_MS);
        if (!nodes.isEmpty())
        {
            ensureGenesis();
        }
        supervisor.awaitReady(gateway, Await.PATIENCE_MS);
        if (!gateway.isEmpty())
        {
            progress.say("orders can be sent to http://127.0.0.1:" + instance.settings().ports().gateway());
        }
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
        return switch (StoreLayout.storeOf(name))
        {
            case Instance.CASSANDRA -> new CassandraPart(sources, instance, System.getenv()).spec(replica);
            case Instance.KAFKA -> new KafkaPart(sources, instance).spec(replica);
            case Instance.BRIDGE -> parts.bridge();
            case Instance.GATEWAY -> parts.gateway(gatewayOptions);
            case Instance.MARKET -> parts.market();
            default -> parts.node(Instance.nodeId(name), hasStores).by(nodeStarter.apply(Instance.nodeId(name)));
        };
    }

    private void ensureGenesis()
    {
        final String done = genesis.ensure(instance);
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
                throw new CommandFailure("port " + port + ", which " + name + " needs, is taken " +
                    "by another process (see: ss -lntup | grep " + port + "); " +
                    (runningNames().isEmpty() ? "" : "stop the exchange, then ") +
                    "choose others with --ports-from N or --free-ports");
            });
        }
    }

    private ProcessSpec start(final ProcessSpec spec)
    {
        supervisor.start(spec);
        progress.say(spec.name() + " starting");
        return spec;
    }

    /**
     * Stop what this object started, because the command failed or was interrupted.
     */
    public void abort()
    {
        supervisor.abort();
        supervisor.stopStarted(ABORT_TIMEOUT_MS);
        if (instance.exists() && runningNames().isEmpty())
        {
            removeTraces();
        }
    }

    /**
     * @return names of the processes that run.
     */
    public List<String> runningNames()
    {
        return instance.processNames().stream().filter((name) -> supervisor.livePid(name).isPresent()).toList();
    }

    /**
     * Stop all processes: those that only read first, the leader after its followers, the stores last.
     *
     * @return true if each ended by itself; false if one had to be killed.
     */
    public boolean down()
    {
        boolean clean = true;
        for (final String name : stopOrder())
        {
            clean &= supervisor.stop(name, STOP_TIMEOUT_MS);
        }
        // Replicas are killed: the last broker would wait in vain for a controller quorum to let it go.
        final StoreLayout stores = instance.settings().stores();
        Instance.STORES.stream().filter(stores::isReplicated).map(stores::processes).flatMap(List::stream)
            .forEach(supervisor::kill);
        // Neither needs the other to end.
        for (final String name : Instance.STORES.stream().filter(supervisor::signal).toList())
        {
            clean &= supervisor.awaitStopped(name, STOP_TIMEOUT_MS);
        }
        if (clean)
        {
            Cache.archives(sources, instance).keep();
        }
        removeTraces();
        return clean;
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
        final List<String> names = new ArrayList<>(List.of(Instance.MARKET, Instance.GATEWAY, Instance.BRIDGE));
        final int leader = new NodeStatus(instance).leader();
        for (int i = 0; i < instance.settings().ports().nodes().size(); i++)
        {
            if (i != leader)
            {
                names.add(Instance.node(i));
            }
        }
        if (NodeStatus.NO_LEADER != leader)
        {
            names.add(Instance.node(leader));
        }
        return names;
    }

    /**
     * Kill a node the hard way, as a crash would.
     *
     * @param node id.
     * @return true if it ran.
     */
    public boolean killNode(final int node)
    {
        return supervisor.kill(Instance.node(node));
    }

    /**
     * Send a signal to a process that runs.
     *
     * @param signal  as an option of kill, such as -STOP.
     * @param process name.
     */
    public void signal(final String signal, final String process)
    {
        final long pid = supervisor.livePid(process).orElseThrow(
            () -> new CommandFailure(process + " has ended; see " + instance.log(process)));
        if (0 != Foreground.run("kill", new ProcessBuilder("kill", signal, Long.toString(pid)), Await.PATIENCE_MS))
        {
            throw new CommandFailure("kill " + signal + " " + pid + " failed");
        }
    }

    /**
     * Kill the bridge the hard way, as a crash would; {@link #up} starts it again.
     *
     * @return true if it ran.
     */
    public boolean killBridge()
    {
        return supervisor.kill(Instance.BRIDGE);
    }

    /**
     * Start a process that does not run, and return at once.
     *
     * @param name of it.
     */
    public void start(final String name)
    {
        start(spec(name));
    }

    /**
     * Stop processes and start them again, so that from now on they start from the classes that they had loaded. Does
     * nothing for those that do so already.
     *
     * @param names of processes that run.
     */
    public void keepClasses(final Set<String> names)
    {
        final Set<String> writing = names.stream().filter((name) ->
            spec(name).command().stream().anyMatch((option) -> option.startsWith(ClassArchives.WRITE_OPTION)))
            .collect(Collectors.toSet());
        writing.forEach((name) -> supervisor.stop(name, STOP_TIMEOUT_MS));
        Cache.archives(sources, instance).keep();
        up(writing);
    }

    /**
     * Start the bridge and return at once.
     *
     * @param options of its JVM, beside the usual ones.
     */
    public void startBridge(final String... options)
    {
        start(new ExchangeParts(sources, instance).bridge(options));
    }

    /**
     * Start a node that does not run, and wait until it is ready.
     *
     * @param node id.
     */
    public void startNode(final int node)
    {
        requireFreePorts(List.of(Instance.node(node)));
        try
        {
            supervisor.awaitReady(List.of(start(spec(Instance.node(node)))), Await.PATIENCE_MS);
        }
        catch (final RuntimeException ex)
        {
            abort();
            throw ex;
        }
    }
}
