package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.NodeEventReader;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Judges the outcome of one disk fault from outside the nodes. Create it before the fault. Not thread-safe. */
final class DamageChecker
{
    private static final String REPAIRS = "lockstep_storage_repairs_total";
    private static final String DAMAGED_RANGES = "lockstep_storage_damaged_ranges";
    private static final String SCRUB_PASSES = "lockstep_storage_scrub_passes_total";
    /** A node that exits this often after one fault is assumed to be in a crash loop. */
    private static final int MAX_RESTARTS = 4;

    private final Topology topology;
    private final NodeController nodes;
    private final RecoveryMonitor recovery;
    private final DamageTotals totals;
    /** By process id, because a restart resets the counter. */
    private final Map<Optional<Long>, Long> repairsBefore = new HashMap<>();

    DamageChecker(
        final Topology topology, final NodeController nodes, final RecoveryMonitor recovery, final DamageTotals totals)
    {
        this.topology = topology;
        this.nodes = nodes;
        this.recovery = recovery;
        this.totals = totals;
        Topology.NODES.forEach((node) -> repairsBefore.put(pid(node), metric(node, REPAIRS).orElse(0)));
    }

    /** Starts the nodes that are down, and waits until all serve. It only does what a service manager would. */
    void awaitRecovery()
    {
        nodes.start(Topology.NODES);
        final Map<String, Integer> restarts = new HashMap<>();
        recovery.awaitRecovery((process) ->
        {
            if (restarts.merge(process, 1, Integer::sum) > MAX_RESTARTS)
            {
                throw recovery.outage(process + " has exited after each of " + (MAX_RESTARTS + 1) + " starts");
            }
            totals.restartCount++;
        });
    }

    /** Each of these nodes must serve an unbroken chain of events, from the first to the latest. */
    void requireAllEvents(final Collection<Integer> sources)
    {
        for (final int node : sources)
        {
            try
            {
                new NodeEventReader(topology.endpoints(), List.of(node))
                    .read(nodes.lowest(List.of(node), "eventSeq"), (event) -> {});
            }
            catch (final CommandFailure ex)
            {
                throw new ViolationException(
                    Instance.node(node) + " does not have every event from event 1: " + ex.getMessage());
            }
        }
    }

    /**
     * Requires that a scrub leaves these nodes without damage. The background pass would do the same, but only after
     * the next faults had added theirs. A release without a scrub is left as it is.
     */
    void scrub(final Collection<Integer> damaged)
    {
        final Map<Integer, Long> passCounts = new HashMap<>();
        damaged.forEach((node) -> metric(node, SCRUB_PASSES).ifPresent((count) -> passCounts.put(node, count)));
        passCounts.keySet().forEach((node) -> TextFile.write(topology.dataDir(node).resolve("scrub"), ""));
        passCounts.forEach((node, count) ->
        {
            if (!Await.until(NodeController.TIMEOUT_MS,
                () -> metric(node, SCRUB_PASSES).orElse(0) > count && 0 == metric(node, DAMAGED_RANGES).orElse(1)))
            {
                throw recovery.outage(Instance.node(node) + " is not intact after a scrub: passes " +
                    (metric(node, SCRUB_PASSES).orElse(count) - count) + ", damaged ranges " +
                    metric(node, DAMAGED_RANGES).orElse(-1));
            }
        });
    }

    /** Returns the repairs since the fault began, and deletes what they set aside, which would fill the disks. */
    long finish()
    {
        long repairCount = 0;
        for (final int node : Topology.NODES)
        {
            repairCount += Math.max(0, metric(node, REPAIRS).orElse(0) - repairsBefore.getOrDefault(pid(node), 0L));
            DirectoryTree.delete(topology.dataDir(node).resolve("set-aside"));
        }
        totals.repairCount += repairCount;
        return repairCount;
    }

    private Optional<Long> pid(final int node)
    {
        return topology.pid(Instance.node(node));
    }

    /** The sum over all labels; empty if the node does not report it. */
    private OptionalLong metric(final int node, final String name)
    {
        return nodes.page(node, "/metrics").body().lines()
            .filter((line) -> line.startsWith(name + ' ') || line.startsWith(name + '{'))
            .mapToLong((line) -> (long)Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
            .reduce(Long::sum);
    }
}
