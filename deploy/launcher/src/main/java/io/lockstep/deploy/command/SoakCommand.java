package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommand;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.soak.Load;
import io.lockstep.deploy.soak.Prometheus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code soak} command: trades for hours on a temporary exchange, and checks for resource growth and alerts. */
@Command(
    name = "soak",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Start an exchange of its own and trade on it for hours, now more, now less. Prometheus watches " +
        "it, with our alert rules. Old events and logs are deleted meanwhile. The first quarter fills memory as fast " +
        "as it can. Exit code 0 if afterwards nothing grew and no critical alert fired, and every order was " +
        "answered. Needs Prometheus.")
public final class SoakCommand implements Callable<Integer>
{
    private static final int MAX_MINUTES = 30 * 24 * 60;
    /** Short snapshot interval and retention, so that a one-hour run exercises purging. */
    private static final String UPKEEP = """
        snapshot.interval.minutes=10
        events.keep.minutes=20
        """;

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "120",
        description = "How long. Default: ${DEFAULT-VALUE}")
    private int minutes;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "100",
        description = "Orders a second at the busiest time, beside those of the market. Default: ${DEFAULT-VALUE}")
    private int rate;

    @Option(names = "--profile", paramLabel = "durable|fast", defaultValue = "durable",
        description = "Whether nodes force their log to disk. Default: ${DEFAULT-VALUE}")
    private Profile profile;

    @Option(names = "--steady",
        description = "Do not fill memory first. Then no alert at all may fire, and what grew is only told.")
    private boolean isSteady;

    @Option(names = "--report", paramLabel = "DIR",
        description = "Folder for figures and plots. Default: deploy/target/soak-report")
    private Path report;

    @Spec
    private CommandSpec spec;

    SoakCommand()
    {
    }

    @Override
    public Integer call()
    {
        require(minutes >= 1 && minutes <= MAX_MINUTES, "--minutes: must be 1 to " + MAX_MINUTES + ", not " + minutes);
        require(rate >= 1 && rate <= 1_000_000, "--rate: must be 1 to 1000000, not " + rate);
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(sources.defaultInstanceDir().resolveSibling("soak"));
        final Path folder = null == report ? sources.defaultInstanceDir().resolveSibling("soak-report") : report;
        final Path metrics = folder.resolve("metrics");
        require(!Files.exists(metrics) || Files.exists(metrics.resolve("wal")),
            "--report: " + metrics + " would be deleted, and no soak has made it; name another folder");
        Prometheus.require();
        final OwnExchange own = new OwnExchange(sources, instance);
        final Progress progress = new Progress(System.out);
        DirectoryTree.delete(metrics);
        progress.say("an exchange starts; its messages: " + own.log());
        final boolean isWell = own.use(
            InstanceSettings.create(Ports.pickFree(), profile).withMarket(1), (exchange) ->
            {
                write(instance.ownSettings(Instance.NODE), UPKEEP);
                write(folder.resolve("load.log"), "");
                exchange.up(new TreeSet<>(instance.processNames()));
                return Prometheus.during(instance.config("prometheus.yml"), metrics,
                    folder.resolve("prometheus.log"), (prometheus) ->
                    {
                        progress.say("trading; the figures: " + prometheus);
                        final int failed = new Load(
                            new ExchangeParts(sources, instance), progress, folder.resolve("load.log"), rate)
                            .run(TimeUnit.MINUTES.toSeconds(minutes), !isSteady);
                        progress.say("parts of the day with an order that was not answered: " + failed);
                        final int code = Foreground.run("report", new ProcessBuilder(
                            ToolCommand.soakReport(sources, prometheus, minutes, isSteady, folder)).inheritIO(),
                            Await.PATIENCE_MS);
                        return 0 == failed && 0 == code;
                    });
            });
        return isWell ? 0 : 1;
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

    private void require(final boolean isMet, final String rule)
    {
        if (!isMet)
        {
            throw new ParameterException(spec.commandLine(), rule);
        }
    }
}
