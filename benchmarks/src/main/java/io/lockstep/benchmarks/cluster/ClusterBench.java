package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import io.lockstep.benchmarks.cluster.ClusterReport.Column;
import io.lockstep.benchmarks.compare.Baseline;
import io.lockstep.benchmarks.load.LatencyPlot;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.benchmarks.cluster.BenchSide.BASELINE;
import static io.lockstep.benchmarks.cluster.BenchSide.BATCHED_ECHO;
import static io.lockstep.benchmarks.cluster.BenchSide.ECHO;
import static io.lockstep.benchmarks.cluster.BenchSide.EXCHANGE;
import static io.lockstep.benchmarks.cluster.BenchSide.WITHOUT_PROOF;

/**
 * Benchmarks three exchange nodes against three nodes that only echo, interleaved and with the same
 * settings. The ratio is the exchange's overhead on top of Aeron Cluster.
 */
@Command(
    name = "bench cluster",
    sortOptions = false,
    description = {
        "Compare three exchange nodes with three Aeron Cluster nodes whose service only echoes.",
        "They run on this machine, without gateway and stores, in a temporary directory. With the idle strategies " +
            "backoff and park they take turns in short slices, and otherwise in rounds. A ratio is the median of " +
            "these pairs, with its 95 %% interval."})
public final class ClusterBench implements Callable<Integer>
{
    /** These have options of their own, or would put the three local nodes on the same cores. */
    private static final List<String> NOT_OVERRIDABLE = List.of("profile", "idle", "datagram.bytes", "cpu.pins");
    private static final List<String> NOT_FOR_COUNTS = List.of(
        "--profile", "--idle", "--datagram", "--warm-up", "--duration", "--set", "--causes", "--proof", "--plot",
        "--load", "--no-echo", "--system-calls");
    private static final long MAX_WARM_UP_S = 180;
    private static final long WARM_UP_S = 15;
    private static final int ROUNDS = 3;

    @Option(names = "--profile", defaultValue = "fast", paramLabel = "fast|durable",
        description = "Durability profile of the nodes (default: ${DEFAULT-VALUE}).")
    private String profile;

    @Option(names = "--idle", defaultValue = "yield", paramLabel = "backoff|park|yield|spin",
        description = "Idle strategy of the nodes (default: ${DEFAULT-VALUE}).")
    private String idle;

    @Option(names = "--datagram", defaultValue = "8192", paramLabel = "BYTES",
        description = "Maximum datagram size (MTU); an installation has 1408 (default: ${DEFAULT-VALUE}).")
    private int datagramBytes;

    @Option(names = "--rounds", paramLabel = "N",
        description = "Rounds, each with new clusters (default: 3).")
    private Integer givenRounds;

    @Option(names = "--warm-up", paramLabel = "S",
        description = "Seconds of warm-up for each cluster. Without this option it goes on until the compilers " +
            "rest, for at most " + MAX_WARM_UP_S + " s (default: " + WARM_UP_S + ").")
    private Long warmUpS;

    @Option(names = "--duration", defaultValue = "5", paramLabel = "S",
        description = "Seconds of each load in a round, in slices of 250 ms (default: ${DEFAULT-VALUE}).")
    private long durationS;

    @Option(names = "--load", paramLabel = "LOAD", split = ",",
        description = "Orders in flight, rates, and cold phases: ${COMPLETION-CANDIDATES} (default: all).")
    private EnumSet<BenchLoad> loads = EnumSet.allOf(BenchLoad.class);

    @Option(names = "--no-echo", description = "Leave the echo out.")
    private boolean isWithoutEcho;

    @Option(names = "--system-calls", description = "Also count system calls, with perf, in six more slices.")
    private boolean countsSystemCalls;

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

    @Option(names = "--flow", paramLabel = "plain|realistic", split = ",",
        description = "The orders: plain has 100 accounts and one price; realistic has 10,000 accounts, and random " +
            "ids, idempotency keys, prices and quantities (default: both).")
    private EnumSet<OrderFlow> flows = EnumSet.allOf(OrderFlow.class);

    @Option(names = "--jvm-option", paramLabel = "OPTION",
        description = "A further JVM option of the nodes, but not of the baseline's.")
    private final List<String> jvmOptions = new ArrayList<>();

    @ArgGroup(exclusive = false, heading = "%nCounts, which other load does not change:%n")
    private CountOptions counts;

    @Option(names = "--plot", paramLabel = "FILE",
        description = "Write an SVG of the latency at 10,000 orders/s, by percentile.")
    private Path plotFile;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean isHelp;

    @Spec
    private CommandSpec spec;

    private final PrintStream out;

    private ClusterBench(final PrintStream out)
    {
        this.out = out;
    }

    /** Runs the benchmark; see {@code --help} for the arguments. */
    public static void main(final String[] args)
    {
        System.exit(execute(System.out, args));
    }

    static int execute(final PrintStream out, final String... args)
    {
        return new CommandLine(new ClusterBench(out))
            .setExecutionExceptionHandler((failure, commandLine, parsed) ->
            {
                if (!(failure instanceof IOException))
                {
                    throw failure;
                }
                System.err.println("bench cluster: " + failure.getMessage());
                return CommandLine.ExitCode.SOFTWARE;
            })
            .execute(args);
    }

    @Override
    public Integer call() throws IOException
    {
        validate();
        if (null != counts)
        {
            return count();
        }
        final ClusterSettings settings =
            new ClusterSettings(profile, idle, datagramBytes, overrides, jvmOptions, baseline());
        final String heading = "three nodes, " + profile + ", " + idle + ", datagrams of " + datagramBytes +
            " bytes, " + Runtime.getRuntime().availableProcessors() + " cores, Java " + Runtime.version().feature();
        System.err.println(ClusterFolder.describe(settings.nodeSettings(Kind.EXCHANGE)));
        if (isTracing)
        {
            System.err.println("tracing one round");
            out.println(heading + ", traced\n");
            SlowOrderTracer.run(settings, Objects.requireNonNullElse(warmUpS, WARM_UP_S), durationS, out);
            return 0;
        }
        return compare(settings, heading);
    }

    private void validate()
    {
        require(null == givenRounds || givenRounds >= 1, "--rounds: must be at least 1, not " + givenRounds);
        require(durationS >= 1, "--duration: must be at least 1, not " + durationS);
        require(null == warmUpS || warmUpS >= 0, "--warm-up: must be at least 0, not " + warmUpS);
        require(Collections.disjoint(overrides.keySet(), NOT_OVERRIDABLE),
            "--set: must not name " + NOT_OVERRIDABLE + ", but names " + overrides.keySet());
        require(!isTracing || null == baselineDir, "--baseline: cannot go with --causes");
        require(!isComparingProof || !isTracing && null == baselineDir && null == plotFile,
            "--proof: cannot go with --causes, --baseline or --plot");
        require(null == plotFile || loads.contains(BenchLoad.FAST), "--plot: needs the load " + BenchLoad.FAST);
        require(!countsSystemCalls || SystemCallCounter.isAvailable(),
            "--system-calls: needs perf and the right to read tracepoints; install linux-perf, and run as root");
    }

    private void require(final boolean condition, final String message)
    {
        if (!condition)
        {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private Baseline baseline() throws IOException
    {
        return null == baselineDir ? null : Baseline.of(baselineDir, "benchmarks", spec.commandLine());
    }

    private int count() throws IOException
    {
        NOT_FOR_COUNTS.forEach((option) -> require(
            !spec.commandLine().getParseResult().hasMatchedOption(option), "--counts: cannot go with " + option));
        counts.validate(spec.commandLine());
        System.err.println(ClusterFolder.describe(CountWorker.OVERRIDES));
        return new CountRunner(counts, jvmOptions, baseline(), out)
            .run(flows, Objects.requireNonNullElse(givenRounds, counts.defaultRounds()));
    }

    private List<Column> columns()
    {
        if (isComparingProof)
        {
            return List.of(new Column("with proof", EXCHANGE, null), new Column("without", WITHOUT_PROOF, null),
                new Column("ratio", EXCHANGE, WITHOUT_PROOF));
        }
        return Stream.of(
            new Column("exchange", EXCHANGE, null), new Column("echo", ECHO, null), new Column("ratio", EXCHANGE, ECHO),
            new Column("baseline", BASELINE, null), new Column("its ratio", BASELINE, ECHO),
            new Column("to baseline", EXCHANGE, BASELINE),
            new Column("echo with batches", BATCHED_ECHO, null), new Column("to that", EXCHANGE, BATCHED_ECHO))
            .filter((column) -> isWanted(column.side()) && (null == column.over() || isWanted(column.over()))).toList();
    }

    private boolean isWanted(final BenchSide side)
    {
        return BASELINE == side ? null != baselineDir : Kind.ECHO != side.kind || !isWithoutEcho;
    }

    private int compare(final ClusterSettings settings, final String heading) throws IOException
    {
        final List<BenchSide> sides = columns().stream().map(Column::side).distinct().sorted().toList();
        final boolean areSlicesPaired = settings.isSleeping() || isComparingProof;
        final int rounds = Objects.requireNonNullElse(givenRounds, ROUNDS);
        require(null == baselineDir || areSlicesPaired || rounds >= Baseline.MIN_ROUNDS,
            "--rounds: must be at least " + Baseline.MIN_ROUNDS + " with --baseline and " + idle + ", not " + rounds);
        final List<BenchCase> cases =
            BenchCase.of(flows, loads.stream().filter((load) -> !(isComparingProof && load.isCold())).toList());
        require(!cases.isEmpty(), "--load: --proof needs a warm load, not only " + loads);

        final ClusterReport report = new ClusterReport(cases, areSlicesPaired);
        for (int round = 1; round <= rounds; round++)
        {
            System.err.println("round " + round + " of " + rounds);
            report.beginRound();
            for (final List<BenchSide> group : groups(sides, round, areSlicesPaired))
            {
                try (SliceRunner runner = new SliceRunner(group, cases, settings, report))
                {
                    runner.run(Objects.requireNonNullElse(warmUpS, WARM_UP_S),
                        Objects.requireNonNullElse(warmUpS, MAX_WARM_UP_S), durationS, countsSystemCalls);
                }
            }
        }
        out.println(heading + ", medians of " + rounds + " rounds, lost or sent again: " + report.lost() + '\n');
        report.print(columns(), out);
        report.regressions().forEach((figure) -> out.println("worse than the baseline: " + figure));
        if (null != plotFile)
        {
            final LatencyPlot plot = new LatencyPlot(BenchLoad.FAST.text + ", three nodes, " + profile + ", " + idle);
            report.plotted().forEach((side, latencies) -> plot.add(side.name().toLowerCase(Locale.ROOT), latencies));
            plot.write(plotFile);
        }
        return 0 == report.lost() && !report.isCold() && report.regressions().isEmpty() ? 0 : 1;
    }

    /**
     * Groups the sides whose clusters run at the same time. The order is reversed in every second round, because the
     * first cluster is at a disadvantage: a hypervisor supplies new memory pages slowly, whereas a later cluster reuses
     * the pages that an earlier one has freed.
     */
    private static Collection<List<BenchSide>> groups(
        final List<BenchSide> sides, final int round, final boolean areSlicesPaired)
    {
        final Comparator<BenchSide> byKind = Comparator.comparing((side) -> side.kind);
        final List<BenchSide> order = sides.stream().sorted(0 == round % 2 ? byKind.reversed() : byKind).toList();
        return areSlicesPaired ? List.of(order) : order.stream()
            .collect(Collectors.groupingBy((side) -> side.kind, LinkedHashMap::new, Collectors.toList())).values();
    }
}
