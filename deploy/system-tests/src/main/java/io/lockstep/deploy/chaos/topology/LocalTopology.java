package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.probe.SinkControlClient;
import io.lockstep.deploy.process.LogTail;
import io.lockstep.util.UncheckedIo;

import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The processes of a local instance. Under {@link NamespaceIsolation} each node has its own network namespace, disk and
 * clock, so that these can fail independently.
 */
public final class LocalTopology extends Topology implements ExchangeControl
{
    /** Longer than any pause, so that a pause causes no election. The nodes still detect a killed leader at once. */
    private static final int LONG_LEADER_TIMEOUT_MS = 30_000;
    private static final int MTU = 65_535;
    /** The directory of the disks' mount points, on a tmpfs that only this mount namespace sees. */
    private static final Path MOUNTS = Path.of("/run/lockstep");
    private static final String LOOPBACK = "127.0.0.1";
    private static final String REBUILD = "rebuild";

    private final Instance instance;
    private final LocalExchange exchange;
    private final String reasonNotIsolated;
    private final String nodeSettings;
    private final Runnable starter;
    private final CommandRunner commands;
    private final TestNetwork network;
    private Facility nodeMode = Facility.PROCESSES;

    /**
     * @param instance must be set up, and must never have run.
     * @param reasonNotIsolated why this process does not run under {@link NamespaceIsolation}; empty if it does.
     * @param nodeSettings overrides of the nodes' properties.
     * @param starter starts the processes that the run needs, and waits for them.
     */
    public LocalTopology(
        final Instance instance, final LocalExchange exchange, final String reasonNotIsolated,
        final String nodeSettings, final Runnable starter)
    {
        this.instance = instance;
        this.exchange = exchange;
        this.reasonNotIsolated = reasonNotIsolated;
        this.nodeSettings = nodeSettings;
        this.starter = starter;
        commands = new CommandRunner(instance.log("machines"));
        network = new TestNetwork(commands, NODES.stream().map(Instance::node).toList());
    }

    @Override
    public void start(final Facility first)
    {
        // C1 only: a node lives for seconds here, and would replay its log in code that still profiles for C2.
        exchange.startNodesWith("-XX:TieredStopAtLevel=1");
        if (reasonNotIsolated.isEmpty())
        {
            network.create(MTU);
        }
        if (reasonLacking(Facility.DISKS).isEmpty())
        {
            addDisks();
        }
        if (reasonLacking(Facility.POWER).isEmpty())
        {
            disk(0).tryPowerCut();
        }
        configureNodes(first);
        starter.run();
    }

    private void addDisks()
    {
        for (final int node : NODES)
        {
            disk(node).format();
            disk(node).mount();
            // A node rebuilds from its peers only if its data directory is empty.
            DirectoryTree.delete(MOUNTS.resolve(Instance.node(node)).resolve("lost+found"));
        }
        commands.run("ln", "-s", MOUNTS.toString(), instance.data("").toString());
    }

    private static Facility modeOf(final Facility facility)
    {
        return Facility.CLOCKS == facility || Facility.LONG_LEADER_TIMEOUT == facility ? facility : Facility.PROCESSES;
    }

    private void configureNodes(final Facility facility)
    {
        nodeMode = modeOf(facility);
        exchange.writeSettings(Instance.NODE, nodeSettings +
            (Facility.LONG_LEADER_TIMEOUT == nodeMode ? "leader.timeout.ms=" + LONG_LEADER_TIMEOUT_MS + "\n" : ""));
        if (reasonNotIsolated.isEmpty())
        {
            exchange.startNodesBy((node) -> Stream.concat(TestNetwork.starter(Instance.node(node)).stream(),
                Facility.CLOCKS == nodeMode ? TestClocks.starter(node).stream() : Stream.empty()).toList());
        }
    }

    @Override
    public boolean prepare(final Facility facility)
    {
        if (modeOf(facility) == nodeMode)
        {
            return false;
        }
        configureNodes(facility);
        NODES.forEach(exchange::killNode);
        NODES.forEach((node) -> start(Instance.node(node)));
        return true;
    }

    @Override
    public String reasonLacking(final Facility facility)
    {
        return switch (facility)
        {
            case PROCESSES, LONG_LEADER_TIMEOUT -> "";
            case PACKAGE -> "needs chaos installed";
            default -> !reasonNotIsolated.isEmpty() || facility.missingPrograms().isEmpty() ? reasonNotIsolated :
                "needs " + String.join(", ", facility.missingPrograms());
        };
    }

    @Override
    public Endpoints endpoints()
    {
        final InstanceSettings settings = instance.settings();
        final PortLayout ports = settings.ports();
        return new Endpoints(instance, ports, instance, settings.chainId(),
            IntStream.rangeClosed(1, instance.gatewayNames().size())
                .mapToObj((number) -> new Endpoints.Gateway(LOOPBACK, ports, number)).toList(),
            instance.fixCertificate(), LOOPBACK + ":" + ports.feed(0) + "," + LOOPBACK + ":" + ports.feed(1),
            settings.storeHost(1) + ":" + ports.kafka());
    }

    /** Includes the gateways only if the instance has feeds, because a run without feeds has no gateway clients. */
    @Override
    public Map<String, URI> statusPages()
    {
        final PortLayout ports = instance.settings().ports();
        final Map<String, URI> pages = new LinkedHashMap<>();
        NODES.forEach((node) -> pages.put(Instance.node(node), page(ports.nodeHost(node), ports.nodeHttp(node))));
        if (instance.hasFeed())
        {
            instance.gatewayNames()
                .forEach((name) -> pages.put(name, page(LOOPBACK, ports.gateway(Instance.gatewayNumber(name)))));
            Instance.FEEDS
                .forEach((name) -> pages.put(name, page(LOOPBACK, ports.feedHttp(Instance.FEEDS.indexOf(name)))));
        }
        return pages;
    }

    @Override
    URI bridgePage()
    {
        return page(LOOPBACK, instance.settings().ports().bridge());
    }

    @Override
    public Optional<Long> pid(final String process)
    {
        return exchange.supervisor().livePid(process).stream().boxed().findFirst();
    }

    @Override
    public List<String> logTail(final String process, final int maxLines)
    {
        return LogTail.lastLines(instance.log(process), maxLines);
    }

    @Override
    public int exitCode(final String process)
    {
        return exchange.supervisor().exitCode(process);
    }

    @Override
    public void kill(final String process)
    {
        exchange.supervisor().kill(process);
    }

    @Override
    public void halt(final String process)
    {
        kill(process);
    }

    @Override
    public void stop(final String process)
    {
        exchange.supervisor().signal(process);
    }

    @Override
    public void start(final String process)
    {
        exchange.start(process);
    }

    @Override
    public void startBridge(final String dieAt)
    {
        // C1 only: the bridge lives for seconds, too briefly to benefit from C2.
        exchange.startBridge("-XX:TieredStopAtLevel=1",
            dieAt.isEmpty() ? "-Dlockstep.bridge.lives" : "-Dlockstep.bridge.die.at=" + dieAt);
    }

    @Override
    public void signal(final String signal, final String process)
    {
        exchange.signal(signal, process);
    }

    @Override
    public TestNetwork network()
    {
        return network;
    }

    @Override
    public TestDisk disk(final int node)
    {
        return new TestDisk(commands, instance.dir().resolve("disks").resolve(Instance.node(node) + ".ext4"),
            () -> MOUNTS.resolve(Instance.node(node)));
    }

    @Override
    public Path dataDir(final int node)
    {
        return instance.data(Instance.node(node));
    }

    @Override
    void endMachine(final int node)
    {
        kill(Instance.node(node));
        disk(node).unmount();
    }

    @Override
    void startMachine(final int node)
    {
        startMachineHalted(node);
        start(Instance.node(node));
    }

    @Override
    void startMachineHalted(final int node)
    {
        disk(node).mount();
    }

    @Override
    public List<String> verify()
    {
        return commands.output("verify", new ExchangeParts(SourceTree.find(), instance).verifyCommand());
    }

    @Override
    public void deleteJournal()
    {
        UncheckedIo.list(instance.data("journal")).stream().filter((file) -> !file.toString().endsWith("." + REBUILD))
            .forEach(DirectoryTree::delete);
    }

    @Override
    public void rebuild(final Store store)
    {
        new SinkControlClient(instance).give(store.sink(), REBUILD, "");
    }

    @Override
    public boolean isEmptied(final Store store)
    {
        return !new SinkControlClient(instance).isPending(store.sink(), REBUILD);
    }

    @Override
    public long[] storedSeqs()
    {
        return storedSeqs(Store.KAFKA.sink(), Store.DATABASE.sink());
    }

    @Override
    public void close()
    {
        // The instance's owner stops its processes, and the kernel removes the namespaces.
    }
}
