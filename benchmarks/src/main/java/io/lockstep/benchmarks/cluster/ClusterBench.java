package io.lockstep.benchmarks.cluster;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import io.lockstep.benchmarks.load.LatencyPlot;
import io.lockstep.benchmarks.load.LoadPlan;
import io.lockstep.benchmarks.load.LoadResult;
import io.lockstep.benchmarks.load.LoadRun;
import io.lockstep.benchmarks.load.OrderEventListener;
import io.lockstep.benchmarks.load.OrderTransport;
import io.lockstep.benchmarks.load.SbeSetup;
import io.lockstep.benchmarks.load.SbeTransport;
import io.lockstep.client.ExchangeClient;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * Benchmarks three exchange nodes against three nodes that only echo, in interleaved rounds with the same client and
 * settings. The ratio is the exchange's overhead on top of Aeron Cluster.
 */
@Command(
    name = "bench cluster",
    sortOptions = false,
    description = {
        "Compare three exchange nodes with three Aeron Cluster nodes whose service only echoes.",
        "The rounds are interleaved on this machine, without gateway and stores, in a temporary directory."})
public final class ClusterBench implements Callable<Integer>
{
    /** A load level: closed loop with {@code inFlight} orders, or open loop at {@code ratePerSecond}. */
    private enum Load
    {
        ONE("one order in flight", 1, 0),
        SLOW("1,000 orders/s", 0, 1_000),
        FAST("10,000 orders/s", 0, 10_000),
        MOST("512 orders in flight", 512, 0);

        private final String text;
        private final int inFlight;
        private final long ratePerSecond;

        Load(final String text, final int inFlight, final long ratePerSecond)
        {
            this.text = text;
            this.inFlight = inFlight;
            this.ratePerSecond = ratePerSecond;
        }
    }

    private static final int ACCOUNTS = 100;
    private static final long FIRST_ACCOUNT_ID = 400_001;
    private static final long FUNDED_ORDERS = 20_000_000;
    private static final int WARM_UP_IN_FLIGHT = 512;
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final double MICRO_NS = 1_000;

    @Option(names = "--profile", defaultValue = "fast", paramLabel = "fast|durable",
        description = "Durability profile of the nodes (default: ${DEFAULT-VALUE}).")
    private String profile;

    @Option(names = "--idle", defaultValue = "yield", paramLabel = "backoff|park|yield|spin",
        description = "Idle strategy of the nodes (default: ${DEFAULT-VALUE}).")
    private String idle;

    @Option(names = "--datagram", defaultValue = "8192", paramLabel = "BYTES",
        description = "Maximum datagram size (MTU) (default: ${DEFAULT-VALUE}).")
    private int datagramBytes;

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "N",
        description = "Rounds per cluster; the table shows the medians (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--warm-up", defaultValue = "15", paramLabel = "S",
        description = "Warm-up before each round, in seconds (default: ${DEFAULT-VALUE}).")
    private long warmUpS;

    @Option(names = "--duration", defaultValue = "5", paramLabel = "S",
        description = "Duration of each measurement, in seconds (default: ${DEFAULT-VALUE}).")
    private long durationS;

    @Option(names = "--plot", paramLabel = "FILE",
        description = "Write an SVG of the latency at 10,000 orders/s, by percentile.")
    private Path plotFile;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean isHelp;

    private final Map<Kind, Map<Load, List<BenchResult>>> results = new EnumMap<>(Kind.class);

    private ClusterBench()
    {
    }

    /** Runs the benchmark; see {@code --help} for the arguments. */
    public static void main(final String[] args)
    {
        System.exit(new CommandLine(new ClusterBench()).execute(args));
    }

    @Override
    public Integer call() throws IOException
    {
        for (final Kind kind : Kind.values())
        {
            results.put(kind, new EnumMap<>(Load.class));
        }
        for (int round = 1; round <= rounds; round++)
        {
            for (final Kind kind : Kind.values())
            {
                System.err.println("round " + round + " of " + rounds + ": " + kind.name().toLowerCase(Locale.ROOT));
                measure(kind);
            }
        }
        print();
        if (null != plotFile)
        {
            final LatencyPlot plot = new LatencyPlot(Load.FAST.text + ", three nodes, " + profile + ", " + idle);
            plot.add("exchange", merged(Kind.EXCHANGE));
            plot.add("echo", merged(Kind.ECHO));
            plot.write(plotFile);
        }
        return 0 == lost() ? 0 : 1;
    }

    private void measure(final Kind kind) throws IOException
    {
        try (BenchCluster cluster = new BenchCluster(kind,
            "profile=" + profile + "\nidle=" + idle + "\ndatagram.bytes=" + datagramBytes + '\n');
            MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(cluster.clientDriver().toString())
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(newIdleStrategy())
                .mtuLength(datagramBytes));
            SbeSetup setup = new SbeSetup(context(cluster, driver), FIRST_ACCOUNT_ID, ACCOUNTS))
        {
            setup.begin(1);
            setup.create();
            setup.fund("bench", FUNDED_ORDERS);
            try (OrderTransport transport = new SbeTransport(context(cluster, driver), FIRST_ACCOUNT_ID))
            {
                closed(transport, WARM_UP_IN_FLIGHT, "warm", warmUpS);
                flushFiles(transport);
                for (final Load load : Load.values())
                {
                    results.get(kind).computeIfAbsent(load, (key) -> new ArrayList<>())
                        .add(run(transport, load, cluster));
                }
            }
        }
    }

    /** Flushes the warm-up's dirty pages, whose write-back would disturb the first measurements. */
    private static void flushFiles(final OrderTransport transport) throws IOException
    {
        final Process sync = new ProcessBuilder("sync").redirectError(ProcessBuilder.Redirect.INHERIT).start();
        while (sync.isAlive())
        {
            transport.poll();
            Thread.yield();
        }
    }

    private static ExchangeClient.Context context(final BenchCluster cluster, final MediaDriver driver)
    {
        return new ExchangeClient.Context()
            .ingressEndpoints(cluster.ingressEndpoints())
            .aeronDirectoryName(driver.aeronDirectoryName())
            .keyFile(cluster.keyFile())
            .connectTimeoutNs(CONNECT_TIMEOUT_NS)
            .replyTimeoutNs(ANSWER_TIMEOUT_NS);
    }

    private boolean isSleeping()
    {
        return !"yield".equals(idle) && !"spin".equals(idle);
    }

    private IdleStrategy newIdleStrategy()
    {
        return isSleeping() ?
            new BackoffIdleStrategy(10, 1, TimeUnit.MICROSECONDS.toNanos(50), TimeUnit.MICROSECONDS.toNanos(250)) :
            YieldingIdleStrategy.INSTANCE;
    }

    private BenchResult run(final OrderTransport transport, final Load load, final BenchCluster cluster)
    {
        final ThreadCpuSample before = cluster.threadTimes();
        final long startNs = System.nanoTime();
        final BenchResult result =
            load.inFlight > 0 ? closed(transport, load.inFlight, load.name(), durationS) : open(transport, load);
        final double orders = result.ratePerSecond() * (System.nanoTime() - startNs) / TimeUnit.SECONDS.toNanos(1);
        return result.withBusiestNs(cluster.threadTimes().busiestNs(before) / orders);
    }

    private BenchResult closed(
        final OrderTransport transport, final int inFlight, final String runId, final long seconds)
    {
        return new ClosedLoopRun(inFlight, ACCOUNTS, transport, SystemNanoClock.INSTANCE, newIdleStrategy())
            .run(runId, TimeUnit.SECONDS.toNanos(seconds), ANSWER_TIMEOUT_NS);
    }

    private BenchResult open(final OrderTransport transport, final Load load)
    {
        final LoadPlan plan = new LoadPlan(load.name(), load.ratePerSecond, TimeUnit.SECONDS.toNanos(1),
            TimeUnit.SECONDS.toNanos(durationS), ACCOUNTS, 0, 0, ANSWER_TIMEOUT_NS);
        final LoadResult result = new LoadRun(
            plan, System.nanoTime(), transport, SystemNanoClock.INSTANCE, newIdleStrategy(), OrderEventListener.NONE)
            .run();
        return new BenchResult(result.ack, result.achievedRatePerSecond(),
            result.unanswered + result.unsent + result.unknown + result.errors + result.rejected(), result.resends);
    }

    private Histogram merged(final Kind kind)
    {
        final Histogram all = new Histogram(3);
        results.get(kind).get(Load.FAST).forEach((result) -> all.add(result.latencies()));
        return all;
    }

    private long lost()
    {
        return results.values().stream().flatMap((loads) -> loads.values().stream()).flatMap(List::stream)
            .mapToLong((result) -> result.lost() + result.resends()).sum();
    }

    private void print()
    {
        System.out.println("three nodes, " + profile + ", " + idle + ", datagrams of " + datagramBytes + " bytes, " +
            Runtime.getRuntime().availableProcessors() + " cores, Java " + Runtime.version().feature() +
            ", medians of " + rounds + " rounds, lost or sent again: " + lost());
        System.out.println();
        System.out.println("| | exchange | echo | ratio |");
        System.out.println("|---|---|---|---|");
        for (final Load load : Load.values())
        {
            row(load, "p50, µs", (result) -> result.latencies().getValueAtPercentile(50) / MICRO_NS);
            row(load, "p99, µs", (result) -> result.latencies().getValueAtPercentile(99) / MICRO_NS);
            if (0 == load.ratePerSecond)
            {
                row(load, "orders/s", BenchResult::ratePerSecond);
            }
        }
        // With a core per thread, the busiest thread limits throughput. The figure is meaningless when threads spin or
        // yield.
        if (isSleeping())
        {
            row(Load.MOST, "busiest thread, ns an order", BenchResult::busiestNs);
        }
    }

    private void row(final Load load, final String what, final ToDoubleFunction<BenchResult> value)
    {
        final double exchange = median(Kind.EXCHANGE, load, value);
        final double echo = median(Kind.ECHO, load, value);
        System.out.printf(Locale.ROOT,
            "| %s: %s | %,.0f | %,.0f | %.2f |%n", load.text, what, exchange, echo, exchange / echo);
    }

    private double median(final Kind kind, final Load load, final ToDoubleFunction<BenchResult> value)
    {
        final double[] sorted = results.get(kind).get(load).stream().mapToDouble(value).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
