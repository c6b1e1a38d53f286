package io.lockstep.benchmarks.preset;

import io.aeron.driver.MediaDriver;
import io.lockstep.benchmarks.load.BenchResult;
import io.lockstep.benchmarks.load.ClosedLoopRun;
import io.lockstep.benchmarks.load.EndpointOptions;
import io.lockstep.benchmarks.load.LoadClient;
import io.lockstep.benchmarks.load.OptionValidator;
import io.lockstep.benchmarks.load.PlainOrderSender;
import io.lockstep.benchmarks.load.SbeSetup;
import io.lockstep.benchmarks.load.SbeTransport;
import io.lockstep.client.FeedReader;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.MediaDrivers;
import io.lockstep.tools.ToolException;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Measures the feed with a trader and its readers on one thread and one media driver. */
@Command(
    name = "load feed",
    sortOptions = false,
    description = "Time orders, one at a time, to their private report and to their public message. Then count the " +
        "messages a second that all readers keep up with. No one else may trade meanwhile.")
public final class FeedBench implements Callable<Integer>
{
    private static final int MAX_SECONDS = 600;
    private static final int MAX_READERS = 100;
    private static final long FIRST_ACCOUNT_ID = 400_001;
    private static final int ACCOUNTS = 2;
    private static final long FUNDED_ORDERS = 2_000_000_000;
    /** Lets every thread fall asleep between two timed orders, as at a moderate rate. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    @Option(names = "--seconds", paramLabel = "N", defaultValue = "10",
        description = "Duration of each measurement, and of the warm-up (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--readers", paramLabel = "N", split = ",", defaultValue = "1,20",
        description = "The numbers of readers at which to measure the rate (default: ${DEFAULT-VALUE}).")
    private List<Integer> readerCounts;

    @Option(names = "--feed", hidden = true)
    private String feed;

    @Mixin
    private final EndpointOptions options = new EndpointOptions();

    @Spec
    private CommandSpec spec;

    private IdleStrategy idle;

    public static void main(final String[] args)
    {
        System.exit(LoadClient.runPreset(new FeedBench(), Map.of("--answer-timeout", "60"), args));
    }

    @Override
    public Integer call()
    {
        final OptionValidator rules = new OptionValidator(spec.commandLine());
        rules.range("--seconds", seconds, 1, MAX_SECONDS);
        readerCounts.forEach((count) -> rules.range("--readers", count, 1, MAX_READERS));
        options.validateTimeout(rules);
        try (SbeSetup setup = new SbeSetup(options.clientContext(), FIRST_ACCOUNT_ID, ACCOUNTS))
        {
            setup.create();
            setup.fund(newRunId(), Math.min(FUNDED_ORDERS, 1_000_000L * seconds * (2 + readerCounts.size())));
        }
        final WakeupGroup wakeups = new WakeupGroup();
        try (MediaDriver driver = MediaDriver.launch(wakeups.configure(MediaDrivers.context(null))))
        {
            Runtime.getRuntime().addShutdownHook(new Thread(driver.context()::deleteDirectory));
            idle = wakeups.newAgent((streamId) -> true);
            final String dir = driver.aeronDirectoryName();
            try (FeedTransport transport = new FeedTransport(
                new SbeTransport(
                options.clientContext().aeronDirectoryName(dir), new PlainOrderSender(FIRST_ACCOUNT_ID)),
                () -> new FeedReader.Context().feeds(feed).aeronDirectoryName(dir), idle))
            {
                measure(transport);
            }
        }
        return 0;
    }

    private void measure(final FeedTransport transport)
    {
        transport.setReaderCount(1);
        measureRate(transport);
        measureLatency(transport);
        for (final int count : readerCounts)
        {
            transport.setReaderCount(count);
            final int staleBefore = transport.staleCount();
            final double rate = measureRate(transport);
            System.out.printf(Locale.ROOT, "  %d readers: %,.0f messages/s to each, %,.0f in all; %d books went " +
                "stale%n", count, rate, rate * count, transport.staleCount() - staleBefore);
        }
    }

    /** Returns the messages a second that each reader has applied. */
    private double measureRate(final FeedTransport transport)
    {
        final long beginNs = System.nanoTime();
        final BenchResult result = newLoop(FeedTransport.MAX_IN_FLIGHT, transport)
            .run(newRunId(), TimeUnit.SECONDS.toNanos(seconds), options.answerTimeoutNs());
        if (result.lost() > 0)
        {
            throw new ToolException(result.lost() + " orders were rejected or got no report");
        }
        return result.orders() * 1e9 / (transport.awaitMessages() - beginNs);
    }

    private void measureLatency(final FeedTransport transport)
    {
        final Histogram privateNs = new Histogram(3);
        final Histogram publicNs = new Histogram(3);
        final ClosedLoopRun orders = newLoop(1, transport);
        transport.begin(newRunId(), orders);
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        // End only after a complete pair of orders, so that the next run finds an empty book.
        while (System.nanoTime() - endNs < 0 || 1 == publicNs.getTotalCount() % 2)
        {
            LockSupport.parkNanos(PAUSE_NS);
            final long beginNs = System.nanoTime();
            orders.roundTrip(1);
            privateNs.recordValue(System.nanoTime() - beginNs);
            publicNs.recordValue(transport.awaitMessages() - beginNs);
        }
        for (final int percentile : new int[]{50, 99})
        {
            final double privateUs = privateNs.getValueAtPercentile(percentile) / 1e3;
            final double publicUs = publicNs.getValueAtPercentile(percentile) / 1e3;
            System.out.printf(Locale.ROOT, "  p%d of %,d orders: private report %,.0f us, public message %,.0f us, " +
                "%.2f times%n", percentile, publicNs.getTotalCount(), privateUs, publicUs, publicUs / privateUs);
        }
    }

    private ClosedLoopRun newLoop(final int inFlight, final FeedTransport transport)
    {
        return new ClosedLoopRun(inFlight, ACCOUNTS, transport, SystemNanoClock.INSTANCE, idle);
    }

    private static String newRunId()
    {
        return "fd" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
    }
}
