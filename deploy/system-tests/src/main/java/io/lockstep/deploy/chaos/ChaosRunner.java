package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.topology.NamespaceIsolation;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.command.measure.ChaosOptions;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.OverrideReporter;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.PidFile;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;

import java.nio.file.Path;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Executes a {@code chaos} command on a temporary exchange, under {@link NamespaceIsolation} if its faults need that.
 * The launcher loads it by name.
 */
public final class ChaosRunner implements IntSupplier
{
    private final CommandSpec spec;
    private final ChaosOptions options;
    private final Progress progress = new Progress(System.out);

    public ChaosRunner(final CommandSpec spec, final ChaosOptions options)
    {
        this.spec = spec;
        this.options = options;
    }

    @Override
    public int getAsInt()
    {
        final Preset preset = Preset.of(spec, options, progress);
        final SourceTree sources = preset.sources();
        final Instance instance = new Instance(
            Objects.requireNonNullElse(options.dir(), sources.defaultInstanceDir().resolveSibling(preset.dirName())));
        final PidFile mark = new PidFile(instance.dir().resolve("unfinished"));
        if (null != options.dir() && !mark.exists())
        {
            TemporaryExchange.requireEmpty(spec, options.dir());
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
        final String reason = options.isIsolated() ? "" : preset.reasonNotIsolated();
        if (!options.isIsolated() && reason.isEmpty())
        {
            return preset.runIsolated(spec.root().commandLine().getParseResult().originalArgs());
        }

        final TemporaryExchange own = new TemporaryExchange(sources, instance).defaults(preset.defaults());
        progress.say("seed " + options.seed());
        progress.say("starting a temporary exchange; log: " + own.log());
        final Predicate<LocalExchange> action = (exchange) ->
        {
            if (options.isIsolated())
            {
                mark.write(ProcessHandle.current().pid());
            }
            exchange.useStores(options.stores());
            options.stores().describe().forEach(
                (store) -> progress.say("uses " + store + "; left out: faults of these servers"));
            try
            {
                return preset.scenario(instance, exchange, reason)
                    .run(preset.journal, progress, options.seed(), options.minutes(), () ->
                    OverrideReporter.ofTemporaryExchange(instance, exchange.runningNames()).forEach(progress::say));
            }
            finally
            {
                mark.delete();
            }
        };
        if (preset.locksInstance() ? own.use(preset.settings(), action) : own.useUnlocked(preset.settings(), action))
        {
            return 0;
        }
        progress.say(preset instanceof SitePreset ? "FAILED" : "FAILED; to repeat it: --seed " + options.seed());
        return 1;
    }

    private static Path deleted(final Path dir)
    {
        DirectoryTree.delete(dir);
        return dir;
    }
}
