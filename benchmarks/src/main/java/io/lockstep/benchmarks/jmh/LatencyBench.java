package io.lockstep.benchmarks.jmh;

import io.lockstep.service.ScratchExchange;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.openjdk.jmh.util.Statistics;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Runs the JMH latency benchmarks, and prints their percentiles as a Markdown table. */
@Command(
    name = "bench latency",
    description = "Sample with JMH the time of each command through decoder, core and encoders, and of an order " +
        "through three nodes. It takes about four minutes.")
public final class LatencyBench implements Callable<Integer>
{
    @Option(names = "--command", paramLabel = "NAME", description = "Sample only this command, and no round trip.")
    private final List<String> commands = new ArrayList<>();

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean isHelp;

    @Spec
    private CommandSpec spec;

    private LatencyBench()
    {
    }

    public static void main(final String[] args)
    {
        System.exit(new CommandLine(new LatencyBench()).execute(args));
    }

    @Override
    public Integer call() throws RunnerException
    {
        final List<String> known = ScratchExchange.commandNames();
        if (!known.containsAll(commands))
        {
            throw new ParameterException(spec.commandLine(), "--command: must be among " + known + ", not " + commands);
        }
        final Collection<RunResult> results = new Runner(
            new OptionsBuilder()
            .include(commands.isEmpty() ? "CommandLatencyBenchmark|RoundTripBenchmark" : "CommandLatencyBenchmark")
            .param("command", (commands.isEmpty() ? known : commands).toArray(String[]::new))
            .shouldFailOnError(true)
            .build(),
            OutputFormatFactory.createFormatInstance(System.err, VerboseMode.NORMAL)).run();
        System.out.println("| µs | p50 | p99 | p99.9 | samples |");
        System.out.println("|---|---|---|---|---|");
        for (final RunResult result : results)
        {
            final String command = result.getParams().getParam("command");
            final Statistics times = result.getPrimaryResult().getStatistics();
            System.out.printf(Locale.ROOT, "| %s | %,.2f | %,.2f | %,.2f | %,d |%n",
                null == command ? "round trip: " + result.getParams().getParam("nodes").replace("-", ", ") :
                command,
                times.getPercentile(50), times.getPercentile(99), times.getPercentile(99.9), times.getN());
        }
        return 0;
    }
}
