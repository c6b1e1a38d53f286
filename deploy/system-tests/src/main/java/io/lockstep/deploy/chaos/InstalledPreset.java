package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.FaultPlan;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.DebianRoot;
import io.lockstep.deploy.chaos.topology.InstalledTopology;
import io.lockstep.deploy.chaos.topology.OperatingCommandRunner;
import io.lockstep.deploy.chaos.topology.RunbookRunner;
import io.lockstep.deploy.chaos.topology.TestNetwork;
import io.lockstep.deploy.checker.ClientWorkload;
import io.lockstep.deploy.command.measure.ChaosOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** {@code chaos installed}: the checked clients, on the product as installed. */
final class InstalledPreset extends Preset
{
    private static final ClientWorkload.Pace PACE = new ClientWorkload.Pace(0, 50, 6_000);
    private static final int ROUNDS_TO_A_SLOW_ONE = 3;

    private final ChaosOptions.Installed installed;
    private final FaultPlan plan;

    InstalledPreset(final CommandSpec spec, final ChaosOptions options, final Progress progress)
    {
        super(spec, options, progress);
        installed = (ChaosOptions.Installed)options.preset();
        final FaultPlan own = plan(FaultPlan.Column.INSTALLED, installed.isLight() && null != options.only() ?
            new ChaosFault[]{ChaosFault.CONNECTIONS_CUT} : new ChaosFault[0]);
        plan = null == installed.release() || null != options.only() ? own :
            own.without(ChaosFault::needsSsh).with(ChaosFault.UPGRADED);
        if (plan.has(ChaosFault.UPGRADED) && (null == installed.release() ||
            plan.numbers().get(ChaosFault.UPGRADED) > 1))
        {
            throw new ParameterException(spec.commandLine(), "--only: upgraded needs --release, and must be 1");
        }
        if (plan.has(ChaosFault.ROLLED_BACK) && (null == installed.release() || plan.has(ChaosFault.UPGRADED) ||
            plan.numbers().get(ChaosFault.ROLLED_BACK) > 1))
        {
            throw new ParameterException(
                spec.commandLine(), "--only: rolled-back needs --release, must be 1, and excludes upgraded");
        }
        if (needsSsh() && null != installed.release() && !plan.has(ChaosFault.ROLLED_BACK))
        {
            throw new ParameterException(
                spec.commandLine(), "--only: with --release, a fault of cluster apply needs rolled-back too");
        }
    }

    @Override
    String reasonNotIsolated()
    {
        final String reason = super.reasonNotIsolated();
        if (!reason.isEmpty())
        {
            throw new CommandFailure("chaos installed " + reason);
        }
        deb();
        if (null != installed.release())
        {
            existing("--release", installed.release());
        }
        DebianRoot.prepare(progress);
        if (needsSsh())
        {
            DebianRoot.prepareSsh(progress);
        }
        return reason;
    }

    private boolean needsSsh()
    {
        return plan.numbers().keySet().stream().anyMatch(ChaosFault::needsSsh);
    }

    private Path deb()
    {
        if (null != installed.deb())
        {
            return existing("--package", installed.deb());
        }
        final File built = Path.of(System.getProperty("lockstep.home"), "deploy/package/installers/target").toFile();
        return Stream.ofNullable(built.listFiles((dir, name) -> name.matches("lockstep_.*deb"))).flatMap(Stream::of)
            .max(Comparator.comparingLong(File::lastModified)).orElseThrow(() -> new CommandFailure("no .deb in " +
            built + "; pass --package, or build it: mvn -DskipTests package -Ppackages -Djib.skip")).toPath();
    }

    private Path existing(final String option, final Path file)
    {
        if (!Files.isRegularFile(file))
        {
            throw new ParameterException(spec.commandLine(), option + ": must be a .deb file, not " + file);
        }
        return file.toAbsolutePath();
    }

    @Override
    InstanceSettings settings()
    {
        return InstanceSettings.create(PortLayout.defaults().inSubnet(TestNetwork.SUBNET), Profile.DURABLE);
    }

    @Override
    Scenario scenario(final Instance instance, final LocalExchange exchange, final String reasonNotIsolated)
    {
        final InstalledTopology topology =
            new InstalledTopology(instance, exchange, progress, deb(), installed.release());
        if (needsSsh())
        {
            topology.useSsh(plan.has(ChaosFault.ROLLED_BACK));
        }
        if (options.isShort())
        {
            // Ten JVMs share the cores, and C2 would compete with them.
            topology.addJavaOption("-XX:TieredStopAtLevel=1");
        }
        final Workload clients = installed.isLight() ? new OrderWorkload(topology, progress, true) :
            new ClientWorkload(topology, progress, new ReplicaChecker(topology, progress)::requireEqual, PACE,
            null == installed.release());
        return serial(topology, clients, plan, rounds(plan, topology), (round) ->
        {
            final boolean isSlow = !installed.isLight() && 1 == round % ROUNDS_TO_A_SLOW_ONE;
            topology.network().setSlow(isSlow);
            progress.say("round " + (round + 1) + (isSlow ? ", with 2 ms of delay and 1 % loss between nodes" : ""));
        }, () -> checkHosts(topology), new StoreChecker(topology, progress)::check,
            () -> checkRunbook(topology, instance));
    }

    private boolean checkRunbook(final InstalledTopology topology, final Instance instance)
    {
        if (null == options.only() ? options.isShort() : !plan.has(ChaosFault.FATAL_COMMAND))
        {
            return true;
        }
        topology.network().setSlow(false);
        final boolean haveCommandsWorked =
            null != installed.release() || new OperatingCommandRunner(topology, instance, progress).run();
        new RunbookRunner(topology, instance, progress).run();
        return new StoreChecker(topology, progress).check() && haveCommandsWorked;
    }

    private boolean checkHosts(final InstalledTopology topology)
    {
        if (null != installed.release() && !plan.has(ChaosFault.UPGRADED) && !plan.has(ChaosFault.ROLLED_BACK))
        {
            return true;
        }
        topology.lockstep(Instance.FEEDS.get(1), "status");
        final List<String> open = topology.unlistedSockets();
        open.forEach((socket) -> progress.say("FAIL the firewall has no rule for a socket of " + socket));
        return open.isEmpty();
    }
}
