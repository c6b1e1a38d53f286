package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Runs the headline benchmarks with a baseline, and fails if one of them does. */
@Command(
    name = "regression",
    description = "Compare this checkout with another, such as the last release, in interleaved rounds: the core's " +
        "throughput, then the cluster with durable and backoff, and with fast and yield. The exit code is 1 if a " +
        "headline figure is over 10 %% worse, beyond the noise. It takes 15 to 30 minutes.")
final class RegressionBench implements Callable<Integer>
{
    @Parameters(paramLabel = "DIR", description = "The other checkout, built with mvn -DskipTests package.")
    private Path baseline;

    @Option(names = "--rounds", defaultValue = "5", paramLabel = "N",
        description = "Rounds of each benchmark, at least 5 (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean isHelp;

    @Override
    public Integer call()
    {
        final SourceTree sources = SourceTree.find();
        // A folder of its own keeps these rounds out of the results that bench core --publish writes.
        final String work = "--work=" + sources.benchFolder().resolve("regression");
        int worst = 0;
        for (final List<String> command : List.of(
            ToolCommandFactory.comparison(sources, arguments("--part=throughput", work)),
            ToolCommandFactory.clusterAsUp(sources, arguments("--profile=durable", "--idle=backoff")),
            ToolCommandFactory.clusterAsUp(sources, arguments("--profile=fast", "--idle=yield"))))
        {
            // A regression does not hide the later benchmarks, but a usage error would only repeat.
            if (worst < CommandLine.ExitCode.USAGE)
            {
                worst = Math.max(worst, BenchCommand.run(command));
            }
        }
        return worst;
    }

    private List<String> arguments(final String... own)
    {
        return Stream.concat(Stream.of("--baseline=" + baseline, "--rounds=" + rounds), Stream.of(own)).toList();
    }
}
