package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.Facility;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/** The steps that one disk fault takes with the nodes. It remembers those that it has stopped. Not thread-safe. */
final class NodeController
{
    static final long TIMEOUT_MS = 120_000;
    /** Longer than the 32 s for which a starting node waits for an absent peer before it joins the running nodes. */
    static final long BEYOND_GATE_TIMEOUT_MS = 40_000;
    static final String LOG_POSITION = "logPosition";
    static final String EVENT_POSITION = "eventPosition";

    private static final String SNAPSHOT_POSITION = "snapshotLogPosition";

    private final Topology topology;
    private final Set<Integer> stopped = new TreeSet<>();

    /** The ways in which a node goes down. */
    enum Ending
    {
        SIGKILL, SIGTERM, POWER_CUT;

        @Override
        public String toString()
        {
            return POWER_CUT == this ? "a " + name().toLowerCase(Locale.ROOT).replace('_', ' ') : name();
        }
    }

    NodeController(final Topology topology)
    {
        this.topology = topology;
    }

    Set<Integer> stopped()
    {
        return stopped;
    }

    Ending anyEnding(final Random random)
    {
        final Ending ending = Ending.values()[random.nextInt(Ending.values().length)];
        return Ending.POWER_CUT == ending && !topology.reasonLacking(Facility.POWER).isEmpty() ?
            Ending.SIGKILL : ending;
    }

    /** Afterwards the nodes' files can be changed. */
    void stop(final List<Integer> nodes, final Ending ending)
    {
        stopped.addAll(nodes);
        final List<String> names = nodes.stream().map(Instance::node).toList();
        if (Ending.POWER_CUT == ending)
        {
            topology.cutPower(nodes);
            topology.restorePowerHalted();
            return;
        }
        if (Ending.SIGTERM == ending)
        {
            names.forEach(topology::stop);
            Await.require(TIMEOUT_MS, () -> names.stream().noneMatch(topology::isRunning),
                () -> names + " do not stop");
        }
        names.forEach(topology::halt);
    }

    /** Starts those that do not run, and waits until each has opened its status port or has exited. */
    void start(final Collection<Integer> nodes)
    {
        nodes.stream().map(Instance::node).filter((name) -> !topology.isRunning(name)).forEach(topology::start);
        Await.until(TIMEOUT_MS, () -> nodes.stream()
            .allMatch((node) -> 0 != page(node, "/livez").code() || !topology.isRunning(Instance.node(node))));
    }

    void cutOff(final int node)
    {
        final List<Integer> others = NodeFaultExecutor.others(node);
        topology.network().dropPackets(node, others, 100);
        others.forEach((other) -> topology.network().dropPackets(other, List.of(node), 100));
    }

    void heal()
    {
        topology.network().heal(Topology.NODES);
    }

    boolean hasLeader()
    {
        final int leader = topology.leader();
        return Topology.NO_LEADER != leader && topology.isNodeReady(leader);
    }

    /** The lowest value that these nodes report for a field of their status. A node that is silent is asked again. */
    long lowest(final List<Integer> nodes, final String field)
    {
        final long[] lowest = new long[1];
        Await.require(TIMEOUT_MS, () ->
        {
            final List<Object> values = nodes.stream().map((node) -> topology.status(node).get(field)).toList();
            lowest[0] = values.stream().mapToLong(Json::number).min().orElseThrow();
            return values.stream().allMatch(Number.class::isInstance);
        }, () -> "nodes " + nodes + " do not report their " + field);
        return lowest[0];
    }

    /** Waits until these nodes have applied the log up to a position. */
    void awaitApplied(final List<Integer> nodes, final long position)
    {
        Await.require(TIMEOUT_MS, () -> lowest(nodes, LOG_POSITION) >= position,
            () -> "nodes " + nodes + " do not reach log position " + position);
    }

    boolean haveSnapshots()
    {
        return lowest(Topology.NODES, SNAPSHOT_POSITION) >= 0;
    }

    /** Has every node take a snapshot, and returns whether all have done so in time. */
    boolean tryTakeSnapshots(final long timeoutMs)
    {
        final long position = lowest(Topology.NODES, LOG_POSITION);
        topology.beginSnapshot();
        return Await.until(timeoutMs, () -> lowest(Topology.NODES, SNAPSHOT_POSITION) >= position);
    }

    /** Snapshots have the lowest priority, so this can take minutes on a busy machine. */
    void takeSnapshots()
    {
        if (!tryTakeSnapshots(Await.TIMEOUT_MS))
        {
            throw new CommandFailure("not every node has taken a snapshot after " + Await.TIMEOUT_MS + " ms");
        }
    }

    StatusPageClient.Answer page(final int node, final String path)
    {
        return StatusPageClient.get(topology.statusPages().get(Instance.node(node)), path);
    }
}
