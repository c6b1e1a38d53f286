package io.lockstep.deploy.chaos;

import io.lockstep.deploy.command.ChaosCommand;
import io.lockstep.deploy.command.ChaosCommand.ClusterOptions;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.PidFile;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Executes {@code chaos cluster}, under {@link NamespaceIsolation} if possible. The launcher loads it by name. */
public final class ClusterChaosRunner implements IntSupplier
{
    private static final int CONTROL_POWER_CUTS = 20;

    private final CommandSpec spec;
    private final ClusterOptions options;

    public ClusterChaosRunner(final CommandSpec spec, final ClusterOptions options)
    {
        this.spec = spec;
        this.options = options;
    }

    @Override
    public int getAsInt()
    {
        final ClusterFaultPlan faults = faults();
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(
            Objects.requireNonNullElse(options.dir(), sources.defaultInstanceDir().resolveSibling("chaos-cluster")));
        final PidFile mark = new PidFile(instance.dir().resolve("unfinished"));
        if (null != options.dir() && !mark.exists())
        {
            TemporaryExchange.requireEmpty(spec, options.dir());
        }
        final String reason = options.isIsolated() ? "" : NamespaceIsolation.reasonMissing();
        if (!options.isIsolated() && reason.isEmpty())
        {
            return rerunIsolated(faults);
        }
        if (options.isIsolated())
        {
            NamespaceIsolation.endWithCaller();
            if (mark.exists())
            {
                // A previous run was killed. Its processes died with it, so its files can be deleted.
                InstanceLock.whileHeld(instance, () -> deleted(instance.dir()));
            }
        }
        final TemporaryExchange own = new TemporaryExchange(sources, instance);
        final long seed = options.seed();
        final Progress progress = new Progress(System.out);
        progress.say("seed " + seed);
        progress.say("starting three temporary nodes; log: " + own.log());
        if (own.use(settings(), (exchange) ->
            run(new ClusterChaosScenario(instance, exchange, progress, seed, reason), faults, mark)))
        {
            return 0;
        }
        progress.say("to repeat these faults: --seed " + seed);
        return 1;
    }

    private int rerunIsolated(final ClusterFaultPlan faults)
    {
        final List<String> arguments = new ArrayList<>(spec.root().commandLine().getParseResult().originalArgs());
        arguments.add(ChaosCommand.ISOLATED);
        final int code = NamespaceIsolation.run(arguments);
        arguments.add(ChaosCommand.CONTROL);
        return 0 == code && !options.isShort() && faults.cutPower() ? NamespaceIsolation.run(arguments) : code;
    }

    private InstanceSettings settings()
    {
        final PortLayout layout = options.ports().givenOrFree();
        return InstanceSettings.create(
            options.isIsolated() ? layout.inSubnet(ClusterChaosScenario.subnet()) : layout,
            options.isControl() ? Profile.FAST : Profile.DURABLE);
    }

    private boolean run(final ClusterChaosScenario chaos, final ClusterFaultPlan faults, final PidFile mark)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(options.minutes());
        mark.write(ProcessHandle.current().pid());
        try
        {
            return options.isControl() ? chaos.runControl(options.isShort() ? 1 : CONTROL_POWER_CUTS, deadlineNs) :
                chaos.run(faults, deadlineNs);
        }
        finally
        {
            mark.delete();
        }
    }

    private ClusterFaultPlan faults()
    {
        try
        {
            return null == options.only() ? ClusterFaultPlan.of(options.isShort()) :
                ClusterFaultPlan.only(options.only());
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ParameterException(spec.commandLine(), "--only: " + ex.getMessage());
        }
    }

    private static Path deleted(final Path dir)
    {
        DirectoryTree.delete(dir);
        return dir;
    }
}
