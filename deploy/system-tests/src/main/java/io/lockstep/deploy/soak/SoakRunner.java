package io.lockstep.deploy.soak;

import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.command.measure.SoakCommand.AgeOptions;
import io.lockstep.deploy.command.measure.SoakCommand.SoakOptions;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.OverrideReporter;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.soak.UsageMeter.Usage;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Executes {@code soak} and returns its exit code. The launcher loads it by name. */
public final class SoakRunner implements IntSupplier
{
    /** Short snapshot interval and retention, so that a one-hour run exercises purging. */
    private static final String NODE_SETTINGS = """
        snapshot.interval.minutes=10
        events.keep.minutes=20
        """;

    private final CommandSpec spec;
    private final SoakOptions options;
    private final Progress progress = new Progress(System.out);

    public SoakRunner(final CommandSpec spec, final SoakOptions options)
    {
        this.spec = spec;
        this.options = options;
    }

    @Override
    public int getAsInt()
    {
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(sources.defaultInstanceDir().resolveSibling("soak"));
        if (options.age().comparesOperations())
        {
            return compareOperations(sources, instance);
        }
        final Path folder =
            Objects.requireNonNullElse(options.report(), sources.defaultInstanceDir().resolveSibling("soak-report"));
        final Path metrics = folder.resolve("metrics");
        if (Files.exists(metrics) && !Files.exists(metrics.resolve("wal")))
        {
            throw new ParameterException(spec.commandLine(),
                "--report: " + metrics + " is not from a soak run and would be deleted; choose another directory");
        }
        PrometheusProcess.require();
        final TemporaryExchange own = new TemporaryExchange(sources, instance).defaults(options.defaults());
        DirectoryTree.delete(metrics);
        progress.say("starting a temporary exchange; log: " + own.log());
        // The daily commands lock the instance themselves.
        return own.useUnlocked(InstanceSettings.create(Ports.pickFree(), options.profile()).withMarket(1), (exchange) ->
        {
            final SmallDisks disks = new SmallDisks(instance, options.upkeep().diskMegabytes());
            try
            {
                start(sources, instance, exchange);
                OverrideReporter.ofTemporaryExchange(instance, exchange.runningNames()).forEach(progress::say);
                write(folder.resolve("load.log"), "");
                try (FolderExporter folders = new FolderExporter(instance))
                {
                    final Path config = instance.config("prometheus-soak.yml");
                    write(config, UncheckedIo.get(() -> Files.readString(instance.config("prometheus.yml"))) +
                        folders.job());
                    return PrometheusProcess.during(config, metrics, folder.resolve("prometheus.log"),
                        (prometheus) -> tradeAndReport(sources, instance, exchange, prometheus, folder));
                }
            }
            finally
            {
                exchange.down();
                disks.close();
            }
        }) ? 0 : 1;
    }

    private void start(final SourceTree sources, final Instance instance, final LocalExchange exchange)
    {
        final int dayMinutes = options.upkeep().dayMinutes();
        write(instance.ownSettings(Instance.NODE),
            0 == dayMinutes ? NODE_SETTINGS : UpkeepRunner.nodeSettings(dayMinutes));
        write(instance.ownSettings(Instance.BRIDGE), 0 == dayMinutes ? "" : UpkeepRunner.BRIDGE_SETTINGS);
        if (options.age().days() > 0)
        {
            AgedInstance.fill(sources, instance, options.age().days(), options.age());
        }
        else if (0 != dayMinutes)
        {
            AgedInstance.addArchive(instance);
        }
        exchange.up(new TreeSet<>(instance.processNames()));
    }

    private int compareOperations(final SourceTree sources, final Instance instance)
    {
        final int days = options.age().days();
        final AgeReport report = new AgeReport(
            measureOperations(sources, instance, days / AgeOptions.FACTOR), measureOperations(sources, instance, days));
        report.table().forEach(System.out::println);
        report.growing().forEach((operation) ->
            System.out.println("FAIL  " + operation + ": reads over " + AgeReport.MAX_RATIO + " times as much"));
        return report.growing().isEmpty() ? 0 : 1;
    }

    private Map<String, Usage> measureOperations(final SourceTree sources, final Instance instance, final int days)
    {
        final Map<String, Usage> usages = new LinkedHashMap<>();
        final InstanceSettings settings = InstanceSettings.create(Ports.pickFree(), options.profile());
        new TemporaryExchange(sources, instance).defaults(options.defaults()).useUnlocked(settings, (exchange) ->
        {
            AgedInstance.fill(sources, instance, days, options.age());
            usages.putAll(
                new OperationRunner(instance, exchange, options.age(), progress).run());
            return true;
        });
        return usages;
    }

    private boolean tradeAndReport(
        final SourceTree sources,
        final Instance instance,
        final LocalExchange exchange,
        final URI prometheus,
        final Path folder)
    {
        progress.say("trading; metrics: " + prometheus);
        final UpkeepRunner upkeep = new UpkeepRunner(instance, exchange, progress, options.upkeep().dayMinutes());
        if (0 != options.upkeep().dayMinutes())
        {
            upkeep.start();
        }
        final int failed = new LoadGenerator(
            new ExchangeParts(sources, instance), progress, folder.resolve("load.log"), options.rate())
            .expectingFaults(0 != options.upkeep().dayMinutes())
            .run(TimeUnit.MINUTES.toSeconds(options.minutes()), !options.isSteady());
        progress.say("phases with an unanswered order: " + failed);
        final int failedSteps = upkeep.finish();
        final int code = Foreground.run("report", new ProcessBuilder(
            ToolCommandFactory.soakReport(sources, prometheus, options.minutes(), options.isSteady(), folder))
                .inheritIO(),
            Await.TIMEOUT_MS);
        return 0 == failed && 0 == failedSteps && 0 == code;
    }

    private static void write(final Path file, final String text)
    {
        try
        {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot write " + file + ": " + ex.getMessage(), ex);
        }
    }
}
