package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** The {@code soak} command: parses the options of an hours-long load test, which deploy/system-tests executes. */
@Command(
    name = "soak",
    sortOptions = false,
    description = "Trade for hours at a varying rate on a temporary exchange, while Prometheus evaluates the alert " +
        "rules and the nodes purge old events and logs. The first quarter of the run fills the gateway's history. " +
        "Exit code 0 if resource use was flat afterwards, no critical alert fired and every order was answered. " +
        "Requires Prometheus.")
public final class SoakCommand extends BaseCommand implements Callable<Integer>
{
    private static final int MAX_MINUTES = 30 * 24 * 60;

    /** The options of {@code soak}. The report directory is null if not given. */
    public record SoakOptions(int minutes, int rate, Profile profile, boolean isSteady, Path report)
    {
    }

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "120",
        description = "Duration of the run. Default: ${DEFAULT-VALUE}")
    private int minutes;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "100",
        description = "Peak orders per second, in addition to the market simulator's. Default: ${DEFAULT-VALUE}")
    private int rate;

    @Option(names = "--profile", paramLabel = "durable|fast", defaultValue = "durable",
        description = "Whether the nodes fsync their log. Default: ${DEFAULT-VALUE}")
    private Profile profile;

    @Option(names = "--steady",
        description = "Skip the fill phase. Any alert but LockstepUnsafeDefault then fails the run, and resource " +
            "growth is only reported.")
    private boolean isSteady;

    @Option(names = "--report", paramLabel = "DIR",
        description = "Directory for metrics and plots. Default: deploy/target/soak-report")
    private Path report;

    @Override
    public Integer call()
    {
        require(minutes >= 1 && minutes <= MAX_MINUTES, "--minutes: must be 1 to " + MAX_MINUTES + ", not " + minutes);
        require(rate >= 1 && rate <= 1_000_000, "--rate: must be 1 to 1000000, not " + rate);
        return SystemTestLoader.run(
            "io.lockstep.deploy.soak.SoakRunner", spec, new SoakOptions(minutes, rate, profile, isSteady, report));
    }
}
