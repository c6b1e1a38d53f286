package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.json.Json;
import io.lockstep.raft.Leadership;
import io.lockstep.util.UncheckedIo;

import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * The processes and machines of an exchange, and the controls through which faults act on them. A process is named as
 * in {@link Instance}. Not thread-safe.
 */
public abstract class Topology implements AutoCloseable
{
    public static final List<Integer> NODES = List.of(0, 1, 2);
    public static final int NO_LEADER = NodeStatusClient.NO_LEADER;

    private final Set<Integer> nodesWithoutPower = new HashSet<>();

    /**
     * Starts the exchange, and waits until it is ready.
     *
     * @param first the facility that the first fault needs.
     */
    public abstract void start(Facility first);

    public abstract Endpoints endpoints();

    /** Why faults that need this facility cannot be injected; empty if they can. */
    public abstract String reasonLacking(Facility facility);

    /** Restarts the nodes if a fault needs them to run in another way. Returns true if it did. */
    public abstract boolean prepare(Facility facility);

    /** The processes that must be ready again after each fault, with the addresses of their status pages. */
    public abstract Map<String, URI> statusPages();

    /** Empty if the process does not run. */
    public abstract Optional<Long> pid(String process);

    /** The end of the process's log, across its restarts. */
    public abstract List<String> logTail(String process, int maxLines);

    /** Sends SIGKILL, and waits for the exit. */
    public abstract void kill(String process);

    /** Like {@link #kill}, and no service manager restarts the process until {@link #start(String)}. */
    public abstract void halt(String process);

    /** Sends SIGTERM without waiting. */
    public abstract void stop(String process);

    /**
     * Starts a process that does not run, without waiting for it. A process that has failed is left to the service
     * manager, if the topology has one.
     */
    public abstract void start(String process);

    /** @param signal an option of kill(1), such as {@code -STOP}. */
    public abstract void signal(String signal, String process);

    /** Needs {@link Facility#NETWORK}. */
    public abstract TestNetwork network();

    /** Needs {@link Facility#DISKS}. */
    public abstract TestDisk disk(int node);

    public abstract Path dataDir(int node);

    /** Runs {@code verify} with the bridge's configuration, and returns its output. */
    public abstract List<String> verify();

    /** Ends a node's machine, whose disk is already shut down. */
    abstract void endMachine(int node);

    abstract void startMachine(int node);

    void startMachineHalted(final int node)
    {
        startMachine(node);
        halt(Instance.node(node));
    }

    public final boolean isRunning(final String process)
    {
        return pid(process).isPresent();
    }

    /** The machines vanish from the network, and lose all writes that were not fsynced. */
    public final void cutPower(final List<Integer> nodes)
    {
        nodes.forEach((node) -> network().unplug(Instance.node(node)));
        nodesWithoutPower.addAll(nodes);
        // A process that outlived its disk would see I/O errors, which a real power cut never shows.
        nodes.forEach((node) -> signal("-STOP", Instance.node(node)));
        nodes.forEach((node) -> disk(node).shutDown());
        nodes.forEach(this::endMachine);
    }

    public final void restorePower()
    {
        restorePower(this::startMachine);
    }

    /** Like {@link #restorePower()}, but the nodes stay halted, so that their files can be changed. */
    public final void restorePowerHalted()
    {
        restorePower(this::startMachineHalted);
    }

    private void restorePower(final IntConsumer starter)
    {
        for (final int node : nodesWithoutPower)
        {
            network().plug(Instance.node(node));
            starter.accept(node);
        }
        nodesWithoutPower.clear();
    }

    public final void freeze(final String process)
    {
        signal("-STOP", process);
    }

    public final void thaw(final String process)
    {
        signal("-CONT", process);
    }

    /** The fields of a node's status page; empty if the node does not respond. */
    public final Map<String, Object> status(final int node)
    {
        return nodesWithoutPower.contains(node) ? Map.of() : page(Instance.node(node));
    }

    /** The last eventSeq that each sink of the bridge has stored; 0 if unknown. */
    public final long[] storedSeqs(final String... sinks)
    {
        return sinkSeqs("eventSeq", sinks);
    }

    /**
     * As {@link #storedSeqs}, but rows that the bridge only buffers until their write interval ends count as stored.
     */
    public final long[] takenSeqs(final String... sinks)
    {
        return sinkSeqs("takenEventSeq", sinks);
    }

    private long[] sinkSeqs(final String field, final String... sinks)
    {
        final Map<String, Object> page = StatusPageClient.get(bridgePage(), "/status").fields();
        return Arrays.stream(sinks).map((sink) -> Json.asObject(page.get(sink)))
            .mapToLong((sink) -> Math.max(0, Json.number(sink.getOrDefault(field, sink.get("eventSeq"))))).toArray();
    }

    abstract URI bridgePage();

    private Map<String, Object> page(final String process)
    {
        return StatusPageClient.get(statusPages().get(process), "/status").fields();
    }

    /** The likeliest leader, or {@link #NO_LEADER}. A deposed leader may not yet know of its successor. */
    public final int leader()
    {
        return Leadership.ofIds(NODES.stream().map(this::status).toList()).likeliest().orElse(NO_LEADER);
    }

    public static long term(final Map<String, Object> status)
    {
        return Json.number(status.get("leadershipTermId"));
    }

    public final boolean isNodeReady(final int node)
    {
        return Boolean.TRUE.equals(status(node).get("ready"));
    }

    /** Requests a snapshot from each node, without waiting for it. */
    public final void beginSnapshot()
    {
        NODES.forEach((node) -> TextFile.write(dataDir(node).resolve("take-snapshot"), ""));
    }

    /** Deletes all data of a halted node. */
    public final void erase(final int node)
    {
        UncheckedIo.list(dataDir(node)).forEach(DirectoryTree::delete);
    }

    static URI page(final String host, final int port)
    {
        return URI.create("http://" + host + ":" + port);
    }

    @Override
    public abstract void close();
}
