package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.DefaultsOption;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.settings.Defaults;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
    private static final int MAX_DAYS = 3_650;
    private static final int MAX_MEGABYTES_PER_DAY = 100_000;

    /** The options of {@code soak}. The report directory and the defaults are null if not given. */
    public record SoakOptions(
        int minutes, int rate, Profile profile, boolean isSteady, Path report, Defaults defaults, AgeOptions age,
        UpkeepOptions upkeep)
    {
    }

    /** The history with which the exchange begins. A new exchange has 0 days. The release may be null. */
    public record AgeOptions(
        int days, int megabytesPerDay, boolean comparesOperations, boolean hasStores, boolean isShort, Path release)
    {
        /** The old exchange of a comparison has this many times the history of the young one. */
        public static final int FACTOR = 10;
    }

    /** Each is 0 if its option is not given. */
    public record UpkeepOptions(int dayMinutes, int diskMegabytes)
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

    @Mixin
    private DefaultsOption defaults;

    @Option(names = "--age", paramLabel = "DAYS", defaultValue = "0",
        description = "Begin with an exchange of this age, which a real node makes on an artificial clock.")
    private int ageDays;

    @Option(names = "--mb-per-day", paramLabel = "N", defaultValue = "1",
        description = "With --age: the megabytes of events in each past day. Default: ${DEFAULT-VALUE}")
    private int megabytesPerDay;

    @Option(names = "--operations",
        description = "With --age: do not trade, but measure a start, a backup, a restore and the other operations. " +
            "Exit code 1 if one reads over 1.3 times as much as on an exchange of a tenth of that age.")
    private boolean comparesOperations;

    @Option(names = "--no-stores", description = "With --operations: run without Cassandra, Kafka and the bridge.")
    private boolean hasNoStores;

    @Option(names = "--short", description = "With --operations: leave out the standby and its promotion.")
    private boolean isShort;

    @Option(names = "--release", paramLabel = "DIR",
        description = "With --operations: run them with this built checkout of release 0.7.0.")
    private Path release;

    @Option(names = "--day-minutes", paramLabel = "N", defaultValue = "0",
        description = "Shorten the days to N minutes. Each then has a backup and a verify, and every third a fault. " +
            "The nodes keep the events of three days, and archive the rest.")
    private int dayMinutes;

    @Option(names = "--disk-mb", paramLabel = "N", defaultValue = "0",
        description = "Give each node a tmpfs of this size. Requires root.")
    private int diskMegabytes;

    @Override
    public Integer call()
    {
        require(minutes >= 1 && minutes <= MAX_MINUTES, "--minutes: must be 1 to " + MAX_MINUTES + ", not " + minutes);
        require(rate >= 1 && rate <= 1_000_000, "--rate: must be 1 to 1000000, not " + rate);
        final int minDays = comparesOperations ? AgeOptions.FACTOR : 0;
        require(ageDays >= minDays && ageDays <= MAX_DAYS,
            "--age: must be " + minDays + " to " + MAX_DAYS + ", not " + ageDays);
        require(megabytesPerDay >= 0 && megabytesPerDay <= MAX_MEGABYTES_PER_DAY,
            "--mb-per-day: must be 0 to " + MAX_MEGABYTES_PER_DAY + ", not " + megabytesPerDay);
        require(comparesOperations || !hasNoStores, "--no-stores: needs --operations");
        require(comparesOperations || !isShort, "--short: needs --operations");
        require(dayMinutes >= 0 && dayMinutes <= minutes,
            "--day-minutes: must be 0 to " + minutes + ", the value of --minutes, not " + dayMinutes);
        require(null == release || comparesOperations && null == defaults.release(),
            "--release: needs --operations, and cannot be used with --defaults");
        require(diskMegabytes >= 0, "--disk-mb: must be 0 or more, not " + diskMegabytes);
        require(!comparesOperations || 0 == dayMinutes + diskMegabytes,
            "--operations: cannot be used with --day-minutes or --disk-mb");
        final AgeOptions age =
            new AgeOptions(ageDays, megabytesPerDay, comparesOperations, !hasNoStores, isShort, release);
        return SystemTestLoader.run("io.lockstep.deploy.soak.SoakRunner", spec,
            new SoakOptions(minutes, rate, profile, isSteady, report, defaults.release(), age,
                new UpkeepOptions(dayMinutes, diskMegabytes)));
    }
}
