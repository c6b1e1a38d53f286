package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.DiskFaultExecutor;
import io.lockstep.deploy.chaos.fault.FaultPlan;
import io.lockstep.deploy.chaos.topology.Facility;
import io.lockstep.deploy.chaos.topology.LocalTopology;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.command.measure.ChaosCommand;
import io.lockstep.deploy.command.measure.ChaosOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code chaos cluster}: three nodes, steady orders over SBE, and every fault of a node. */
final class ClusterPreset extends Preset
{
    private static final int CONTROL_POWER_CUTS = 20;

    private final boolean isControl;
    private final FaultPlan plan;

    ClusterPreset(final CommandSpec spec, final ChaosOptions options, final Progress progress)
    {
        super(spec, options, progress);
        final ChaosOptions.Cluster cluster = (ChaosOptions.Cluster)options.preset();
        isControl = cluster.isControl();
        plan = cluster.isDisks() ? FaultPlan.ofDisks(options.isShort()) :
            plan(FaultPlan.Column.CLUSTER, ChaosFault.GATEWAY_KILLED, ChaosFault.SECOND_GATEWAY_KILLED,
            ChaosFault.FEED_KILLED, ChaosFault.BOTH_FEEDS_KILLED, ChaosFault.CONNECTIONS_CUT);
    }

    /** After a long run with power cuts, also runs the control experiment, in which the nodes do not fsync. */
    @Override
    int runIsolated(final List<String> arguments)
    {
        final int code = super.runIsolated(arguments);
        final boolean hasCutPower = plan.has(ChaosFault.POWER_CUT) && Facility.POWER.missingPrograms().isEmpty();
        return 0 != code || isControl || options.isShort() || !hasCutPower ? code :
            super.runIsolated(Stream.concat(arguments.stream(), Stream.of(ChaosCommand.CONTROL)).toList());
    }

    @Override
    SourceTree sources()
    {
        final Path nodesFrom = ((ChaosOptions.Cluster)options.preset()).nodesFrom();
        return null == nodesFrom ? super.sources() : super.sources().withNodesFrom(nodesFrom);
    }

    @Override
    InstanceSettings settings()
    {
        return isControl ? InstanceSettings.create(super.settings().ports(), Profile.FAST) : super.settings();
    }

    @Override
    Scenario scenario(final Instance instance, final LocalExchange exchange, final String reasonNotIsolated)
    {
        // The published fail-over times come from this preset, so its nodes use an installation's datagram size.
        instance.setOverlay(false);
        // Skip the JIT warm-up for disk faults and overload. Disk faults spend most of their time starting nodes, and
        // do not measure the first orders after a start. Cold nodes are also the easiest to overload.
        final boolean hasQuickStarts = plan.numbers().keySet().stream()
            .allMatch((fault) -> DiskFaultExecutor.executes(fault) || ChaosFault.OVERLOAD == fault);
        final Runnable startNodes = () ->
        {
            exchange.up(Topology.NODES.stream().map(Instance::node).collect(Collectors.toSet()));
            if (hasQuickStarts)
            {
                exchange.keepClasses(Set.of(Instance.NODE));
            }
        };
        final Topology topology =
            new LocalTopology(instance, exchange, reasonNotIsolated, nodeSettings(hasQuickStarts), startNodes);
        if (!isControl)
        {
            return serial(topology, new OrderWorkload(topology, progress, false), plan, rounds(plan, topology),
                (round) -> progress.say("round " + (round + 1)));
        }
        final PowerCutControl control = new PowerCutControl(topology, journal, progress, startNodes);
        return new Scenario(topology, Facility.POWER, control,
            Collections.nCopies(options.isShort() ? 1 : CONTROL_POWER_CUTS, () -> control), List.of(), "");
    }

    private String nodeSettings(final boolean hasQuickStarts)
    {
        final StringBuilder settings = new StringBuilder();
        // Speed up the scrub, because each disk fault waits for a whole scrub pass. Nodes of an earlier release would
        // reject this key.
        if (plan.numbers().keySet().stream().anyMatch(DiskFaultExecutor::executes) &&
            null == ((ChaosOptions.Cluster)options.preset()).nodesFrom())
        {
            settings.append("scrub.mb.per.second=1000\n");
        }
        if (hasQuickStarts)
        {
            settings.append("warm.up.ms=0\n");
        }
        // A background snapshot has the lowest priority, and can take longer than a whole short run.
        if (hasQuickStarts && options.isShort())
        {
            settings.append("snapshot.mode=pause\n");
        }
        return settings.toString();
    }
}
