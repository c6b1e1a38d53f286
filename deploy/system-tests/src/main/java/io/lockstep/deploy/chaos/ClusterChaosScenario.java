package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Progress;
import io.lockstep.tools.ToolException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Injects faults into the cluster while clients trade, and checks the clients' responses against each node's recorded
 * events. Not thread-safe.
 */
public final class ClusterChaosScenario
{
    private static final long POLL_INTERVAL_MS = 100;
    /**
     * The number of faults after which the command history is compared with the nodes' events and then discarded. This
     * bounds the history's memory.
     */
    private static final int FAULTS_A_CHECK = 25;
    /**
     * The minimum trading time before a control run's power cut. It is short, because the kernel writes dirty pages
     * back after a few seconds even without fsync.
     */
    private static final int LEAST_TRAFFIC_MS = 4_000;
    private static final long BACK_WITHIN_MS = TimeUnit.MINUTES.toMillis(5);
    /**
     * How often the nodes are started after a control run's power cut. On a busy machine a timeout may abort the first
     * start; a second failure means that the files are unreadable.
     */
    private static final int STARTS = 2;

    private final Instance instance;
    private final LocalExchange exchange;
    private final Progress progress;
    private final Random random;
    private final String reason;
    /** Null without {@link NamespaceIsolation}, when only process faults are possible. */
    private final VirtualHosts machines;
    private final FaultCounts done = new FaultCounts();
    private final OutageRecorder outages = new OutageRecorder();
    private final ConsistencyChecker comparison;
    private Discrepancies found = Discrepancies.NONE;
    private long commandCount;
    private long answerCount;
    private int checkCount;
    private int stuckCount;
    private int failedStartCount;
    private int harmlessCount;

    /**
     * @param instance must be set up and stopped.
     * @param seed determines the faults.
     * @param reason why this process does not run under {@link NamespaceIsolation}; empty if it does. Without
     *     isolation, only process faults are possible.
     */
    public ClusterChaosScenario(
        final Instance instance, final LocalExchange exchange, final Progress progress, final long seed,
        final String reason)
    {
        this.instance = instance;
        this.exchange = exchange;
        this.progress = progress;
        this.random = new Random(seed);
        comparison = new ConsistencyChecker(instance, progress::say);
        this.reason = reason;
        machines = reason.isEmpty() ? new VirtualHosts(instance) : null;
    }

    /** The address prefix of isolated nodes, for {@link io.lockstep.deploy.instance.PortLayout#inSubnet}. */
    public static String subnet()
    {
        return VirtualHosts.SUBNET;
    }

    /**
     * Injects the faults, and periodically compares the history with every node.
     *
     * @param deadline {@link System#nanoTime()} after which no new fault starts.
     * @return true if there were no discrepancies and the cluster always recovered unaided.
     */
    public boolean run(final ClusterFaultPlan faults, final long deadline)
    {
        final Set<Fault> missing = VirtualHosts.missing(null != machines);
        final List<Fault> all = faults.without(missing).shuffled(random);
        final List<Fault> ofClocks = all.stream().filter((fault) -> Fault.CLOCK_SET == fault).toList();
        start();
        run(all.stream().filter((fault) -> Fault.CLOCK_SET != fault).toList(), deadline);
        if (!ofClocks.isEmpty())
        {
            exchange.startNodesBy(machines::starterWithClock);
            VirtualHosts.NODES.forEach((node) -> exchange.killNode(node));
            startNodes();
            run(ofClocks, deadline);
        }
        progress.say("ms without a response (p50, p99, max): " + outages);
        progress.say("with corrupt files, nodes failed to start " + failedStartCount +
            " times, and agreed with the others " + harmlessCount + " times");
        progress.say(done + "; " + commandCount + " commands, " + answerCount + " answered: " + found +
            (found.isNone() ? ", state of all nodes equal" : "") + ", failures to recover unaided " + stuckCount +
            leftOut(missing));
        return found.isNone() && 0 == stuckCount;
    }

    private String leftOut(final Set<Fault> missing)
    {
        return missing.isEmpty() ? "" : ". Left out: " +
            missing.stream().map(Fault::words).collect(Collectors.joining(", ")) + "; that " +
            (reason.isEmpty() ? "needs " + String.join(", ", VirtualHosts.missingPrograms()) : reason);
    }

    private void run(final List<Fault> faults, final long deadline)
    {
        for (int i = 0; i < faults.size() && found.isNone() && System.nanoTime() - deadline < 0; i += FAULTS_A_CHECK)
        {
            final CommandHistory history = new CommandHistory("c" + checkCount++);
            try (TrafficGenerator traffic = new TrafficGenerator(instance, history, new Random(random.nextLong())))
            {
                fail(faults.subList(i, Math.min(faults.size(), i + FAULTS_A_CHECK)), traffic, deadline);
                traffic.finish();
            }
            found = comparison.compare(history);
            commandCount += history.size();
            answerCount += history.answeredCount();
            progress.say(history.size() + " commands compared with all nodes: " + found);
        }
    }

    private void start()
    {
        if (null != machines)
        {
            machines.connect();
            final Set<Fault> missing = VirtualHosts.missing(true);
            if (!missing.contains(Fault.DISK_FULL))
            {
                machines.addDisks();
            }
            if (!missing.contains(Fault.POWER_CUT))
            {
                machines.tryPowerCut();
            }
            exchange.startNodesBy(machines::starter);
        }
        startNodes();
        ClusterMarket.create(instance);
    }

    private void startNodes()
    {
        exchange.up(new TreeSet<>(VirtualHosts.NODES.stream().map(Instance::node).toList()));
    }

    private void fail(final List<Fault> faults, final TrafficGenerator traffic, final long deadline)
    {
        final LocalExchangeControl nodes = new LocalExchangeControl(instance, exchange, progress::say);
        final Consumer<Fault> onDone = (fault) ->
        {
            done.add(fault);
            progress.say(done.total() + ": " + fault.words() + ", no response " +
                "for " + traffic.longestSilenceMs() + " ms");
        };
        final NodeFaultInjector ofNodes = new NodeFaultInjector(
            nodes, machines, traffic, outages, random, onDone, progress::say);
        ofNodes.enqueue(faults.stream().filter((fault) -> Fault.FILE_DAMAGED != fault).toList());
        fail(ofNodes, deadline);
        final FileFaultInjector ofFiles = new FileFaultInjector(nodes, traffic, random, onDone, progress::say);
        ofFiles.enqueue(faults.stream().filter((fault) -> Fault.FILE_DAMAGED == fault).toList());
        fail(ofFiles, deadline);
        stuckCount += ofNodes.stuckCount() + ofFiles.stuckCount();
        failedStartCount += ofFiles.failedStartCount();
        harmlessCount += ofFiles.harmlessCount();
    }

    private static void fail(final FaultInjector injector, final long deadline)
    {
        while (injector.step(TimeUnit.NANOSECONDS.toMillis(System.nanoTime())))
        {
            if (System.nanoTime() - deadline >= 0)
            {
                injector.cancelPending();
            }
            Await.until(POLL_INTERVAL_MS, () -> false);
        }
    }

    /**
     * The control experiment: cuts the power of nodes that do not fsync. This must lose commands, or else the power
     * cuts of the main run prove nothing.
     *
     * @param cuts number of power cuts, each starting from empty disks.
     * @param deadline {@link System#nanoTime()} after which no new cut starts.
     * @return whether any cut lost an acknowledged command.
     */
    public boolean runControl(final int cuts, final long deadline)
    {
        if (VirtualHosts.missing(null != machines).contains(Fault.POWER_CUT))
        {
            return true;
        }
        final LocalExchangeControl nodes = new LocalExchangeControl(instance, exchange, progress::say);
        start();
        int lossCount = 0;
        int count = 0;
        while (count < cuts && System.nanoTime() - deadline < 0)
        {
            final CommandHistory history = new CommandHistory("f" + count++);
            try (TrafficGenerator traffic = new TrafficGenerator(instance, history, new Random(random.nextLong())))
            {
                Await.until(LEAST_TRAFFIC_MS + random.nextInt(LEAST_TRAFFIC_MS), () -> false);
                traffic.answerCount();
                VirtualHosts.NODES.forEach((node) -> nodes.kill(Instance.node(node)));
            }
            VirtualHosts.NODES.forEach(machines::cutPower);
            final String loss = loss(nodes, history);
            lossCount += loss.isEmpty() ? 0 : 1;
            progress.say("control " + count + ": of " + history.answeredCount() + " acknowledged commands, lost: " +
                (loss.isEmpty() ? "none" : loss));
            VirtualHosts.NODES.forEach((node) -> nodes.kill(Instance.node(node)));
            VirtualHosts.NODES.forEach(nodes::erase);
            startNodes();
            ClusterMarket.create(instance);
        }
        progress.say("control: " + lossCount + " of " + count + " power cuts with profile fast lost acknowledged " +
            "commands" + (lossCount > 0 ? "" : ". At least one must, or the simulated power cuts prove nothing"));
        return lossCount > 0;
    }

    /** Describes the lost commands; empty if there are none. */
    private String loss(final LocalExchangeControl nodes, final CommandHistory history)
    {
        for (int i = 0; i < STARTS; i++)
        {
            VirtualHosts.NODES.stream().map(Instance::node).filter((node) -> !nodes.isRunning(node))
                .forEach(nodes::start);
            Await.until(BACK_WITHIN_MS, () -> areBack(nodes) ||
                !VirtualHosts.NODES.stream().map(Instance::node).allMatch(nodes::isRunning));
        }
        if (!areBack(nodes))
        {
            return "all, because the nodes do not start";
        }
        try
        {
            final Discrepancies discrepancies =
                new ConsistencyChecker(instance, ClusterChaosScenario::ignore).compare(history);
            return 0 == discrepancies.lost() ? "" : Long.toString(discrepancies.lost());
        }
        catch (final ToolException ex)
        {
            return "some, because " + ex.getMessage();
        }
    }

    private static boolean areBack(final LocalExchangeControl nodes)
    {
        return VirtualHosts.NODES.stream().allMatch(nodes::isNodeReady) && ExchangeControl.NO_LEADER != nodes.leader();
    }

    private static void ignore(final String line)
    {
        // The control run prints its own summary of losses.
    }
}
