package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.LauncherScript;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Runs the headline benchmarks with a baseline, and fails if one of them does. */
@Command(
    name = "regression",
    sortOptions = false,
    description = {
        "Compare this checkout with another, such as the last release, in pairs of rounds or slices. The exit code " +
            "is 1 if a headline figure is over 5 %% worse beyond the noise, or an order takes more bytes.",
        "",
        "counts     instructions and bytes of one order; needs Linux on x86-64, and cc",
        "core       the core's time on each stream",
        "cluster    latency, rate and processor time of three durable nodes",
        "stores     up with its stores, at --rate: latency, and the cost of a trade",
        "gateway    the rate over HTTP and over FIX",
        "isolation  another user's p99 beside the largest order",
        ""})
final class RegressionBench implements Callable<Integer>
{
    /** The benchmarks that take a baseline. */
    enum Part
    {
        COUNTS, CORE, CLUSTER, STORES, GATEWAY, ISOLATION;

        @Override
        public String toString()
        {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final int MIN_ROUNDS = 5;
    /**
     * Core rounds per requested round. The core needs many rounds to detect a slowdown of 10 %, and each takes only a
     * second.
     */
    private static final int CORE_ROUNDS_PER_ROUND = 5;
    /**
     * Gateway rounds per requested round. With only five rounds, the rates vary too much to detect a slowdown of 10 %.
     */
    private static final int GATEWAY_ROUNDS_PER_ROUND = 2;
    private static final int CLUSTER_SECONDS_PER_ROUND = 2;

    @Parameters(paramLabel = "DIR", description = "The other checkout, built with mvn -DskipTests package.")
    private Path baseline;

    @Option(names = "--part", paramLabel = "PART", split = ",", defaultValue = "counts,core,cluster",
        description = "Parts to run; each takes 2 to 8 minutes (default: ${DEFAULT-VALUE}).")
    private List<Part> parts;

    @Option(names = "--rounds", defaultValue = "5", paramLabel = "N",
        description = "Rounds of each timed benchmark, at least 5. For each the core runs five times, the " +
            "gateway twice, and the cluster eight slices (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--rate", defaultValue = "1000", paramLabel = "N",
        description = "Orders a second of the part stores. Lower it if the machine's stores fall behind " +
            "(default: ${DEFAULT-VALUE}).")
    private int ordersPerSecond;

    @Option(names = "--find-max",
        description = "After the part stores, search both exchanges' highest rate without a backlog. Takes about " +
            "five minutes more, and does not change the exit code.")
    private boolean isFindingMax;

    @Option(names = "--overlay",
        description = "In the parts stores, gateway and isolation, keep each checkout's overlay of up. Without it, " +
            "both have the settings of an installation.")
    private boolean hasOverlay;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean isHelp;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        if (rounds < MIN_ROUNDS)
        {
            throw new ParameterException(
                spec.commandLine(), "--rounds: must be at least " + MIN_ROUNDS + ", not " + rounds);
        }
        if (ordersPerSecond < 1)
        {
            throw new ParameterException(spec.commandLine(), "--rate: must be at least 1, not " + ordersPerSecond);
        }
        int worst = 0;
        // Continue after a regression, so that the later benchmarks still run. Stop after a usage error, which would
        // only repeat.
        for (int i = 0; i < parts.size() && worst < CommandLine.ExitCode.USAGE; i++)
        {
            worst = Math.max(worst, BenchCommand.run(command(parts.get(i), SourceTree.find())));
        }
        return worst;
    }

    private List<String> command(final Part part, final SourceTree sources)
    {
        // A folder of its own keeps these rounds out of the results that bench core --publish writes.
        final String work = "--work=" + sources.benchFolder().resolve("regression");
        return switch (part)
        {
            case COUNTS -> ToolCommandFactory.cluster(sources, arguments("--counts"));
            case CORE -> ToolCommandFactory.comparison(
                sources, arguments("--part=throughput", "--rounds=" + CORE_ROUNDS_PER_ROUND * rounds, work));
            case CLUSTER -> ToolCommandFactory.cluster(sources, arguments(
                "--profile=durable", "--idle=backoff", "--no-echo", "--load=1,1000/s,10000/s,512,4096",
                "--rounds=1", "--duration=" + CLUSTER_SECONDS_PER_ROUND * rounds));
            default -> ToolCommandFactory.exchanges(sources, arguments(
                "--part=" + part, "--rounds=" + (Part.GATEWAY == part ? GATEWAY_ROUNDS_PER_ROUND : 1) * rounds,
                "--rate=" + ordersPerSecond, "--find-max=" + isFindingMax, "--overlay=" + hasOverlay,
                "--launcher=" + LauncherScript.program(), work));
        };
    }

    private List<String> arguments(final String... own)
    {
        return Stream.concat(Stream.of("--baseline=" + baseline), Stream.of(own)).toList();
    }
}
