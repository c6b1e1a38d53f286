package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.DiskFaultExecutor;
import io.lockstep.deploy.chaos.fault.FaultInjector;
import io.lockstep.deploy.chaos.fault.FaultJournal;
import io.lockstep.deploy.chaos.fault.FaultPlan;
import io.lockstep.deploy.chaos.fault.SerialFaultInjector;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.NamespaceIsolation;
import io.lockstep.deploy.chaos.topology.TestNetwork;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.command.measure.ChaosCommand;
import io.lockstep.deploy.command.measure.ChaosOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.settings.Defaults;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the {@link Scenario} of one {@code chaos} command from its options. */
abstract class Preset
{
    /** After this many faults the history is checked and discarded, which bounds its memory. */
    private static final int FAULTS_A_ROUND = 25;

    final CommandSpec spec;
    final ChaosOptions options;
    final Progress progress;
    final FaultJournal journal;

    Preset(final CommandSpec spec, final ChaosOptions options, final Progress progress)
    {
        this.spec = spec;
        this.options = options;
        this.progress = progress;
        journal = new FaultJournal(progress);
    }

    static Preset of(final CommandSpec spec, final ChaosOptions options, final Progress progress)
    {
        if (options.preset() instanceof ChaosOptions.Settlement)
        {
            return new SettlementPreset(spec, options, progress);
        }
        if (options.preset() instanceof ChaosOptions.Site)
        {
            return new SitePreset(spec, options, progress);
        }
        if (options.preset() instanceof ChaosOptions.Installed)
        {
            return new InstalledPreset(spec, options, progress);
        }
        return options.preset() instanceof ChaosOptions.Clients ?
            new ClientsPreset(spec, options, progress) : new ClusterPreset(spec, options, progress);
    }

    /** @param reasonNotIsolated empty under {@link NamespaceIsolation}. */
    abstract Scenario scenario(Instance instance, LocalExchange exchange, String reasonNotIsolated);

    /** The name of the default instance directory. */
    String dirName()
    {
        return "chaos-" + spec.commandLine().getParseResult().subcommand().commandSpec().name();
    }

    SourceTree sources()
    {
        return SourceTree.find();
    }

    InstanceSettings settings()
    {
        final PortLayout ports = options.ports().givenOrFree();
        return InstanceSettings.create(
            options.isIsolated() ? ports.inSubnet(TestNetwork.SUBNET) : ports, Profile.DURABLE);
    }

    /** Null for those of a set-up that names none. */
    Defaults defaults()
    {
        return null;
    }

    /** False if the run calls launcher commands, which lock the instance themselves. */
    boolean locksInstance()
    {
        return true;
    }

    /** Why the run does not move into private namespaces; empty if it does. */
    String reasonNotIsolated()
    {
        return NamespaceIsolation.reasonMissing();
    }

    /** Runs the same command in private namespaces, and returns its exit code. */
    int runIsolated(final List<String> arguments)
    {
        return NamespaceIsolation.run(Stream.concat(arguments.stream(), Stream.of(ChaosCommand.ISOLATED)).toList());
    }

    /**
     * The faults of {@code --only}, or else the preset's own.
     *
     * @param absent the faults of processes that the preset does not run.
     */
    final FaultPlan plan(final FaultPlan.Column column, final ChaosFault... absent)
    {
        try
        {
            final FaultPlan plan =
                null == options.only() ? FaultPlan.of(column, options.isShort()) : FaultPlan.only(options.only());
            final Stream<ChaosFault> ofCluster = FaultPlan.Column.CLUSTER == column ? Stream.empty() :
                Stream.concat(DiskFaultExecutor.WITH_WITHDRAWAL.stream(), Stream.of(ChaosFault.OVERLOAD));
            Stream.concat(Stream.of(absent), ofCluster).filter(plan::has).findFirst().ifPresent((fault) ->
            {
                throw new IllegalArgumentException(fault.words() + " is not possible in this command");
            });
            return plan;
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ParameterException(spec.commandLine(), "--only: " + ex.getMessage());
        }
    }

    /** Shuffles the plan, and cuts it into rounds. */
    final List<List<ChaosFault>> rounds(final FaultPlan plan, final Topology topology)
    {
        return rounds(plan, topology, options.seed());
    }

    static List<List<ChaosFault>> rounds(final FaultPlan plan, final Topology topology, final long seed)
    {
        final List<ChaosFault> all = plan.shuffled(topology, new Random(seed));
        return IntStream.range(0, (all.size() + FAULTS_A_ROUND - 1) / FAULTS_A_ROUND).mapToObj((round) ->
            all.subList(round * FAULTS_A_ROUND, Math.min(all.size(), (round + 1) * FAULTS_A_ROUND))).toList();
    }

    /**
     * A scenario that injects one fault at a time.
     *
     * @param onRound runs before the faults of each round.
     */
    final Scenario serial(
        final Topology topology, final Workload workload, final FaultPlan plan, final List<List<ChaosFault>> rounds,
        final IntConsumer onRound, final BooleanSupplier... finalChecks)
    {
        if (rounds.isEmpty() || rounds.get(0).isEmpty())
        {
            throw new CommandFailure("no fault can be injected" + plan.leftOut(topology));
        }
        return new Scenario(topology, rounds.get(0).get(0).facility(), workload,
            IntStream.range(0, rounds.size()).<Supplier<FaultInjector>>mapToObj((round) -> () ->
            {
                onRound.accept(round);
                return new SerialFaultInjector(
                    topology, workload, journal, rounds.get(round), new Random(options.seed() + round));
            }).toList(), List.of(finalChecks), plan.leftOut(topology));
    }
}
