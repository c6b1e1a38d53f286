package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import io.lockstep.benchmarks.compare.Baseline;
import io.lockstep.benchmarks.load.LatencyPlot;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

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
    /** These have options of their own, or would put the three local nodes on the same cores. */
    private static final List<String> NOT_OVERRIDABLE = List.of("profile", "idle", "datagram.bytes", "cpu.pins");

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

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A further configuration key of the nodes.")
    private final Map<String, String> overrides = new LinkedHashMap<>();

    @Option(names = "--baseline", paramLabel = "DIR", description = Baseline.HELP)
    private Path baselineDir;

    @Option(names = "--causes",
        description = "Instead of the rounds, trace one, and split the orders above p99 by stage, cause and thread.")
    private boolean isTracing;

    @Option(names = "--proof",
        description = "Instead of the echo, compare sessions with and without proof of sender on one cluster.")
    private boolean isComparingProof;

    @Option(names = "--plot", paramLabel = "FILE",
        description = "Write an SVG of the latency at 10,000 orders/s, by percentile.")
    private Path plotFile;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean isHelp;

    @Spec
    private CommandSpec spec;

    private final PrintStream out;

    ClusterBench(final PrintStream out)
    {
        this.out = out;
    }

    /** Runs the benchmark; see {@code --help} for the arguments. */
    public static void main(final String[] args)
    {
        System.exit(new CommandLine(new ClusterBench(System.out)).execute(args));
    }

    @Override
    public Integer call() throws IOException
    {
        if (rounds < 1 || durationS < 1 || warmUpS < 0)
        {
            throw new ParameterException(spec.commandLine(), "--rounds and --duration must be at least 1, and " +
                "--warm-up at least 0, not " + rounds + ", " + durationS + " and " + warmUpS);
        }
        if (!Collections.disjoint(overrides.keySet(), NOT_OVERRIDABLE))
        {
            throw new ParameterException(spec.commandLine(),
                "--set: must not name " + NOT_OVERRIDABLE + ", but names " + overrides.keySet());
        }
        if (isTracing && null != baselineDir)
        {
            throw new ParameterException(spec.commandLine(), "--baseline: cannot go with --causes");
        }
        if (isComparingProof && (isTracing || null != baselineDir || null != plotFile))
        {
            throw new ParameterException(spec.commandLine(), "--proof: cannot go with --causes, --baseline or --plot");
        }
        final ClusterSettings settings = new ClusterSettings(profile, idle, datagramBytes, overrides,
            null == baselineDir ? null : Baseline.of(baselineDir, "benchmarks", rounds, spec.commandLine()));
        final String heading = "three nodes, " + profile + ", " + idle + ", datagrams of " + datagramBytes +
            " bytes, " + Runtime.getRuntime().availableProcessors() + " cores, Java " + Runtime.version().feature();
        if (isTracing)
        {
            System.err.println("tracing one round");
            out.println(heading + ", traced\n");
            SlowOrderTracer.run(settings, warmUpS, durationS, out);
            return 0;
        }
        return isComparingProof ? compareProof(settings, heading) : compareWithEcho(settings, heading);
    }

    private int compareProof(final ClusterSettings settings, final String heading) throws IOException
    {
        final ProofCostRunner benchmark = new ProofCostRunner();
        benchmark.run(settings, rounds, warmUpS, durationS);
        printHeading(heading, benchmark.lost());
        benchmark.print(out);
        return 0 == benchmark.lost() ? 0 : 1;
    }

    private void printHeading(final String heading, final long lost)
    {
        out.println(heading + ", medians of " + rounds + " rounds, lost or sent again: " + lost + '\n');
    }

    private int compareWithEcho(final ClusterSettings settings, final String heading) throws IOException
    {
        final ClusterReport report = new ClusterReport(settings.isSleeping());
        for (int round = 1; round <= rounds; round++)
        {
            for (final Kind kind : order(round, null != baselineDir))
            {
                System.err.println("round " + round + " of " + rounds + ": " + kind.name().toLowerCase(Locale.ROOT));
                report.addRound(kind, measure(kind, settings));
            }
        }
        printHeading(heading, report.lost());
        report.print(out);
        report.regressions().forEach((figure) -> out.println("worse than the baseline: " + figure));
        if (null != plotFile)
        {
            final LatencyPlot plot = new LatencyPlot(BenchLoad.FAST.text + ", three nodes, " + profile + ", " + idle);
            plot.add("exchange", report.merged(Kind.EXCHANGE, BenchLoad.FAST));
            plot.add("echo", report.merged(Kind.ECHO, BenchLoad.FAST));
            plot.write(plotFile);
        }
        return 0 == report.lost() && report.regressions().isEmpty() ? 0 : 1;
    }

    /**
     * Swaps the exchange and the baseline in every second round. The later one reuses the pages that the earlier one
     * has freed. The earlier one needs more pages than the echo has freed, and a hypervisor supplies those slowly.
     */
    private static List<Kind> order(final int round, final boolean hasBaseline)
    {
        final List<Kind> kinds = new ArrayList<>(EnumSet.range(Kind.ECHO, hasBaseline ? Kind.BASELINE : Kind.EXCHANGE));
        if (0 == round % 2)
        {
            Collections.reverse(kinds.subList(1, kinds.size()));
        }
        return kinds;
    }

    private Map<BenchLoad, BenchResult> measure(final Kind kind, final ClusterSettings settings) throws IOException
    {
        final Map<BenchLoad, BenchResult> results = new EnumMap<>(BenchLoad.class);
        try (BenchSession session = new BenchSession(kind, settings))
        {
            final Consumer<BenchLoad> run =
                (load) -> results.put(load, session.run(session.transport(), load, durationS));
            run.accept(BenchLoad.FIRST);
            session.warmUp(warmUpS);
            BenchLoad.LIGHT.forEach(run);
            run.accept(BenchLoad.MOST);
            session.flushFiles();
            session.failOver();
            run.accept(BenchLoad.FAIL_OVER);
        }
        return results;
    }
}
