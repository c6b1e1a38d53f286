package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.replay.RunTimer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * The {@code bench core} command: benchmarks Lockstep's core against exchange-core 0.5.3, and reports the results.
 * Exits with 0 on success, 1 on failure, 2 for a usage error.
 */
@Command(
    name = "bench core",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Benchmark the core against exchange-core 0.5.3 on the same command streams. Each engine has its own " +
            "process with the same Java, collector and heap, and their runs are interleaved.",
        "",
        "balances     checks that without fees both engines end with the same balances",
        "throughput   the whole core against single-threaded exchange-core",
        "books        as throughput, with the core's events disabled",
        "journal      the core's events recorded on disk, against exchange-core with its journal",
        "pipeline     the whole core against exchange-core's multi-threaded pipeline",
        "latency      service time by kind of command",
        "depth, distance, instruments   cost per command by book depth, price range and instruments",
        "sweep        one order that fills 100,000 resting orders",
        "capacity     10 million orders and 1 million accounts in 4 GiB",
        "profile      the core's hottest methods",
        "instructions the instructions of a command, by kind and by method; needs Linux on x86-64, and cc",
        "",
        "Results are stored in one CSV file by Java version and part, and a new measurement replaces the old one. " +
            "The table and the plot show all stored results.",
        ""})
public final class BenchCore implements Callable<Integer>
{
    private static final int MIN_JAVA = 25;
    private static final String[] TIMED_STREAMS = {WorkloadRepository.GIVEN, "pairs-100", "deep-1m", "trade-heavy"};

    /** The selectable parts of the benchmark. */
    enum Part
    {
        BALANCES, THROUGHPUT, BOOKS, JOURNAL, PIPELINE, LATENCY, DEPTH, DISTANCE, INSTRUMENTS, SWEEP, CAPACITY, PROFILE,
        INSTRUCTIONS;

        /** Returns the part's name in the results file. */
        String key()
        {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--part", paramLabel = "PART", split = ",", description =
        "Parts to run: ${COMPLETION-CANDIDATES}. The last runs only if it is named; default all.")
    private List<Part> parts = List.copyOf(EnumSet.range(Part.BALANCES, Part.PROFILE));

    @Option(names = "--stream", paramLabel = "NAME", split = ",", description = "Run only these streams.")
    private List<String> only = List.of();

    @Option(names = "--single-1m", paramLabel = "FILE", description =
        "exchange-core's own stream of a million commands: archive, folder or file. Without it that stream is left " +
        "out.")
    private Path given;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "7", description =
        "Measured rounds; default ${DEFAULT-VALUE}.")
    private int roundCount;

    @Option(names = "--warm-up", paramLabel = "N", defaultValue = "4", description =
        "Warm-up rounds; default ${DEFAULT-VALUE}.")
    private int warmUpCount;

    @Option(names = "--java", paramLabel = "HOME", description = "Java home to measure; default this one.")
    private Path javaHome = Path.of(System.getProperty("java.home"));

    @Option(names = {"--exchange-core-classpath", "--peer-classpath"}, paramLabel = "PATH", required = true,
        hidden = true)
    private String exchangeCoreClasspath;

    @Option(names = "--work", paramLabel = "DIR", defaultValue = "benchmarks/target/bench", description =
        "Folder for streams and results; default ${DEFAULT-VALUE}.")
    private Path work;

    @Option(names = "--baseline", paramLabel = "DIR", description = "For the part throughput. " + Baseline.HELP)
    private Path baselineDir;

    @Option(names = "--publish", paramLabel = "DIR", description =
        "Instead of measuring, write the stored results to performance.md and performance/ in DIR.")
    private Path published;

    @Spec
    private CommandSpec spec;

    private final PrintStream out;
    private final List<String> comparedStreams = new ArrayList<>();

    BenchCore(final PrintStream out)
    {
        this.out = out;
    }

    public static void main(final String[] arguments)
    {
        System.exit(execute(System.out, System.err, arguments));
    }

    static int execute(final PrintStream out, final PrintStream err, final String... arguments)
    {
        return new CommandLine(new BenchCore(out))
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .setExecutionExceptionHandler((failure, commandLine, parsed) ->
            {
                err.println("bench core: " + (failure instanceof IOException ? failure.getMessage() : failure));
                return CommandLine.ExitCode.SOFTWARE;
            })
            .execute(arguments);
    }

    @Override
    public Integer call() throws IOException
    {
        if (roundCount < 1 || warmUpCount < 0)
        {
            throw new ParameterException(spec.commandLine(), "--rounds must be at least 1, --warm-up at least 0");
        }
        if (null != baselineDir && (!parts.contains(Part.THROUGHPUT) || null != published))
        {
            throw new ParameterException(spec.commandLine(), "--baseline: needs the part throughput, and no --publish");
        }
        final Results results = new Results(work.resolve("results.csv"));
        if (null == published)
        {
            measure(results);
        }
        final Report report = new Report(results);
        out.print(report.table());
        if (null != published)
        {
            report.write(published);
        }
        final int feature = feature();
        final List<String> slower =
            comparedStreams.stream().filter((stream) -> report.isSlowerThanBaseline(feature, stream)).toList();
        slower.forEach((stream) -> out.println("worse than the baseline: " + stream));
        return slower.isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private void measure(final Results results) throws IOException
    {
        final int feature = feature();
        final EngineCommandFactory java =
            new EngineCommandFactory(javaHome.resolve("bin").resolve("java").toString(),
            exchangeCoreClasspath, Files.createDirectories(work.resolve("tmp").toAbsolutePath()),
            null == baselineDir ? null : Baseline.of(baselineDir, "benchmarks/engines", roundCount, spec.commandLine())
            .atNewestLevel(work.resolve("baseline-classes")));
        try (WorkloadRepository streams = new WorkloadRepository(java, work.resolve("streams"), given))
        {
            final MeasurementRunner measurements =
                new MeasurementRunner(java, feature, streams, results, warmUpCount, roundCount, System.err);
            measurements.put("machine", "", MachineInfo.describe(javaHome));
            for (final Part part : parts)
            {
                measure(part, measurements, streams);
            }
        }
    }

    private void measure(final Part part, final MeasurementRunner measurements, final WorkloadRepository streams)
        throws IOException
    {
        final String name = part.key();
        if (Part.CAPACITY == part)
        {
            measurements.capacity(name, 1_000_000, 10_000_000);
            return;
        }
        for (final String stream : wanted(streams, streamsOf(part, streams)))
        {
            if (Part.THROUGHPUT == part && null != baselineDir)
            {
                comparedStreams.add(stream);
            }
            switch (part)
            {
                case BALANCES -> measurements.balances(name, stream, work.resolve("balances.csv"));
                case PROFILE -> measurements.profile(name, stream, work.resolve(stream + ".jfr"));
                case INSTRUCTIONS -> measurements.count(name, stream, enginesOf(part));
                case LATENCY ->
                    measurements.interleave(name, stream, RunTimer.LATENCY, Engine.CORE, Engine.EXCHANGE_CORE);
                default -> measurements.interleave(name, stream, RunTimer.RUN, enginesOf(part));
            }
        }
    }

    private static String[] streamsOf(final Part part, final WorkloadRepository streams)
    {
        return switch (part)
        {
            case DEPTH, DISTANCE, INSTRUMENTS, SWEEP -> streams.names(part.key()).toArray(String[]::new);
            case LATENCY, PROFILE -> new String[]{WorkloadRepository.GIVEN, "deep-1m"};
            default -> TIMED_STREAMS;
        };
    }

    private Engine[] enginesOf(final Part part)
    {
        return switch (part)
        {
            case THROUGHPUT -> null != baselineDir ? new Engine[]{Engine.CORE, Engine.EXCHANGE_CORE, Engine.BASELINE} :
                new Engine[]{Engine.CORE, Engine.EXCHANGE_CORE, Engine.CORE_ONE_BY_ONE, Engine.CORE_RANDOM_IDS};
            case SWEEP -> new Engine[]{Engine.CORE, Engine.EXCHANGE_CORE, Engine.CORE_UNHEARD};
            case BOOKS -> new Engine[]{Engine.CORE_UNHEARD, Engine.EXCHANGE_CORE};
            case JOURNAL -> new Engine[]{Engine.CORE_RECORDED, Engine.EXCHANGE_CORE_JOURNAL};
            case PIPELINE -> new Engine[]{Engine.CORE, Engine.EXCHANGE_CORE_PIPELINE};
            default -> new Engine[]{Engine.CORE, Engine.EXCHANGE_CORE};
        };
    }

    private List<String> wanted(final WorkloadRepository streams, final String... names)
    {
        return Arrays.stream(names)
            .filter(streams::has)
            .filter((name) -> only.isEmpty() || only.contains(name))
            .toList();
    }

    private int feature() throws IOException
    {
        final Path release = javaHome.resolve("release");
        if (!Files.exists(release))
        {
            throw new ParameterException(spec.commandLine(), "--java " + javaHome + ": not a Java home");
        }
        final String version = Files.readString(release).replaceAll("(?s).*JAVA_VERSION=\"([0-9]+).*", "$1");
        final int feature = Integer.parseInt(version);
        if (feature < MIN_JAVA)
        {
            throw new ParameterException(
                spec.commandLine(), "--java " + javaHome + ": must be Java " + MIN_JAVA + " or newer, not " + feature);
        }
        return feature;
    }
}
