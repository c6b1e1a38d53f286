package io.lockstep.benchmarks.load;

import io.lockstep.client.EventTail;
import io.lockstep.tools.ApiKey;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;
import picocli.CommandLine;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The load client's command-line options. Picocli fills them in, and {@link #validate} checks them. */
public final class LoadOptions extends EndpointOptions
{
    /** The protocol that carries the orders. */
    public enum Transport
    {
        /** An SBE session over Aeron UDP. */
        sbe,
        /** Signed HTTP requests to the gateway. */
        http,
        /** Signed requests over the gateway's WebSocket API. */
        ws,
        /** Plain FIX 4.4, with one session per account. */
        fix
    }

    /** The sending thread's idle strategy. */
    enum Idle
    {
        /** Parks between polls. That leaves the core to other processes, but adds to the measured latency. */
        park,
        /** Yields between polls. */
        yield,
        /** Busy-spins. */
        spin
    }

    private static final int SBE_ACCOUNTS = 1_000;
    private static final int HTTP_ACCOUNTS = 100;
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(250);
    /** With {@code --rows} the stores need the processor, and the latencies of interest are tens of milliseconds. */
    private static final long ROWS_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    @Option(names = "--transport", defaultValue = "sbe", paramLabel = "sbe|http|ws|fix",
        description = "Protocol for the orders (default: ${DEFAULT-VALUE}).")
    public Transport transport;

    @Option(names = "--rate", defaultValue = "1000", paramLabel = "N",
        description = "New orders per second, not counting cancels (default: ${DEFAULT-VALUE}).")
    public long rate;

    @Option(names = "--duration", defaultValue = "60", paramLabel = "S",
        description = "Measured time in seconds (default: ${DEFAULT-VALUE}).")
    public long durationS;

    @Option(names = "--warm-up", defaultValue = "10", paramLabel = "S",
        description = "Unmeasured load before the measured time, in seconds (default: ${DEFAULT-VALUE}).")
    public long warmUpS;

    @Option(names = "--accounts", paramLabel = "N",
        description = "Accounts that trade, an even number (default: 1000 over SBE, else 100).")
    public Integer accounts;

    @Option(names = "--first-account", defaultValue = "400001", paramLabel = "ID",
        description = "Id of the first account (default: ${DEFAULT-VALUE}).")
    public long firstAccountId;

    @Option(names = "--rest-percent", defaultValue = "20", paramLabel = "N",
        description = "Percentage of orders that rest and are cancelled; the others are matching sell and buy pairs " +
            "(default: ${DEFAULT-VALUE}).")
    int restPercent;

    @Option(names = "--cancel-after", defaultValue = "100", paramLabel = "MS",
        description = "Delay from a resting order to its cancel (default: ${DEFAULT-VALUE}).")
    long cancelAfterMs;

    @Option(names = "--idle", defaultValue = "park", paramLabel = "park|yield|spin",
        description = "Idle strategy of the sending thread; spin needs a dedicated core (default: ${DEFAULT-VALUE}).")
    Idle idle;

    @Option(names = "--connections", defaultValue = "64", paramLabel = "N",
        description = "HTTP connections, each with one request in flight, or WebSocket connections" +
        " (default: ${DEFAULT-VALUE}).")
    public int connections;

    @Option(names = "--rows",
        description = "Also measure the latency to Kafka and to the database, from the bridge's positions.")
    boolean isTimingRows;

    @Option(names = "--row-poll", defaultValue = "20", paramLabel = "MS",
        description = "Polling interval for --rows, which is the resolution of its latencies (default: " +
            "${DEFAULT-VALUE}).")
    long rowPollMs;

    @Option(names = "--no-bridge", description = "Leave the bridge out of --find-max and --lag.")
    boolean isWithoutBridge;

    @Option(names = "--readers", defaultValue = "0", paramLabel = "N",
        description = "WebSocket subscribers that measure the latency of every trade message (default: " +
            "${DEFAULT-VALUE}).")
    public int readers;

    @Option(names = "--histogram", paramLabel = "FILE", description = "Write an HdrHistogram log.")
    Path histogramFile;

    @Option(names = "--plot", paramLabel = "FILE", description = "Write an SVG of the latency by percentile.")
    Path plotFile;

    @Option(names = "--find-max",
        description = "Start at --rate and step up, holding each step for --duration, until a command is lost, " +
            "unanswered or rejected, or the bridge has not caught up 10 s after a step; print the highest rate " +
            "sustained. That is a burst: add --hold for a rate to publish.")
    boolean isFindingMax;

    /** Whether {@code --hold} replaces the rules of {@code --find-max}. */
    boolean isHolding;

    @Option(names = "--find-max-factor", defaultValue = "1.25", paramLabel = "F",
        description = "Rate multiplier per step (default: ${DEFAULT-VALUE}).")
    double findMaxFactor;

    @Option(names = "--find-max-steps", defaultValue = "30", paramLabel = "N",
        description = "Maximum number of steps (default: ${DEFAULT-VALUE}).")
    int findMaxSteps;

    /**
     * Checks all options, and applies the default for {@code --accounts}.
     *
     * @throws CommandLine.ParameterException naming the option and the rule.
     */
    public void validate(final CommandLine commandLine)
    {
        if (null == accounts)
        {
            accounts = Transport.sbe == transport ? SBE_ACCOUNTS : HTTP_ACCOUNTS;
        }
        final OptionValidator rules = new OptionValidator(commandLine);
        rules.range("--rate", rate, 1, 10_000_000);
        rules.range("--duration", durationS, 1, 86_400);
        rules.range("--warm-up", warmUpS, 0, 3_600);
        rules.require(accounts >= 2 && accounts <= 1_000_000 && 0 == accounts % 2,
            "--accounts", "must be even, 2 to 1000000, not " + accounts);
        rules.require(firstAccountId > 1, "--first-account", "must be 2 or more, not " + firstAccountId);
        rules.range("--rest-percent", restPercent, 0, 100);
        rules.range("--cancel-after", cancelAfterMs, 0, 60_000);
        validateTimeout(rules);
        rules.range("--connections", connections, 1, 10_000);
        rules.range("--readers", readers, 0, 10_000);
        rules.range("--row-poll", rowPollMs, 1, 1_000);
        rules.require(findMaxFactor > 1 && findMaxFactor <= 10,
            "--find-max-factor", "must be above 1, at most 10, not " + findMaxFactor);
        rules.require(findMaxSteps >= 1, "--find-max-steps", "must be 1 or more, not " + findMaxSteps);
        if (isUsingCluster())
        {
            rules.require(null != clusterKeyFile, "--cluster-key-file", "must be given");
        }
        if (Transport.sbe != transport)
        {
            rules.require(null != adminKeyFile, "--admin-key-file", "must be given for HTTP and WebSocket");
            rules.require(null != cashierKeyFile, "--cashier-key-file", "must be given for HTTP and WebSocket");
        }
        if (Transport.fix == transport)
        {
            rules.range("--fix-port", fixPort, 1, 65_535);
        }
        if (Transport.sbe != transport || readers > 0)
        {
            rules.url(gatewayUrl, "--gateway-url");
        }
        if (isUsingBridge())
        {
            rules.url(bridgeUrl, "--bridge-url");
        }
        rules.require(!(isTimingRows && isWithoutBridge), "--rows", "cannot go with --no-bridge");
        rules.writable(histogramFile, "--histogram");
        rules.writable(plotFile, "--plot");
        rules.require(
            null == plotFile || !plotFile.equals(histogramFile), "--plot", "must not be the file of --histogram");
    }

    private boolean isUsingCluster()
    {
        return Transport.sbe == transport || isTimingRows;
    }

    /** Returns true if the run polls the bridge's status page. */
    boolean isUsingBridge()
    {
        return isTimingRows || isFindingMax && !isHolding && !isWithoutBridge;
    }

    LoadPlan plan(final String runId, final long ratePerSecond, final long measuredS)
    {
        return new LoadPlan(
            runId,
            ratePerSecond,
            TimeUnit.SECONDS.toNanos(warmUpS),
            TimeUnit.SECONDS.toNanos(measuredS),
            accounts,
            restPercent,
            TimeUnit.MILLISECONDS.toNanos(cancelAfterMs),
            answerTimeoutNs());
    }

    public GatewaySetup gatewaySetup()
    {
        return gatewaySetup(firstAccountId, accounts);
    }

    GatewaySetup gatewaySetup(final long firstId, final int count)
    {
        return new GatewaySetup(
            gatewayUrl, ApiKey.read(adminKeyFile), ApiKey.read(cashierKeyFile), apiKeysFile, firstId, count);
    }

    /** Returns a new event tail configuration, without a handler. */
    EventTail.Context tailContext()
    {
        return new EventTail.Context()
            .archives(clusterArchives)
            .aeronDirectoryName(aeronDir)
            .keyFile(clusterKeyFile);
    }

    /** Returns a new idle strategy for the sending thread. */
    IdleStrategy idleStrategy()
    {
        switch (idle)
        {
            case yield:
                return YieldingIdleStrategy.INSTANCE;

            case spin:
                return BusySpinIdleStrategy.INSTANCE;

            default:
                return new SleepingIdleStrategy(isTimingRows ? ROWS_PARK_NS : PARK_NS);
        }
    }
}
