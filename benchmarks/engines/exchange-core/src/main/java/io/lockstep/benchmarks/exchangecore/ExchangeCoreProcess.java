package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.CoreSymbolSpecification;
import io.lockstep.benchmarks.replay.CommandStream;
import io.lockstep.benchmarks.replay.EngineRequestLoop;
import io.lockstep.benchmarks.replay.RunTimer;
import io.lockstep.benchmarks.replay.TimedRun;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The child process that runs exchange-core. The first argument selects the task:
 * <pre>
 * make DIR NAME=VALUE...      write a stream and its expected results; {@link WorkloadShape} has the names
 * balances STREAM FILE        write the final balances without fees
 * inline|pipeline|journal STREAM    serve timing requests, see {@link EngineRequestLoop}
 * </pre>
 */
public final class ExchangeCoreProcess
{
    private ExchangeCoreProcess()
    {
    }

    public static void main(final String[] arguments) throws IOException
    {
        final Path path = Path.of(arguments[1]);
        switch (arguments[0])
        {
            case "make" -> WorkloadWriter.make(path, Arrays.asList(arguments).subList(2, arguments.length));
            case "balances" -> writeBalances(CommandStream.read(path), Path.of(arguments[2]));
            default ->
            {
                try (TimedRun run = run(arguments[0], CommandStream.read(path)))
                {
                    EngineRequestLoop.serve(new RunTimer(run));
                }
            }
        }
    }

    private static TimedRun run(final String mode, final CommandStream stream)
    {
        final List<CoreSymbolSpecification> symbols = InlineExchange.symbols(stream, false);
        final DecodedCommands commands = new DecodedCommands(stream);
        return switch (mode)
        {
            case "inline" -> new InlineRun(symbols, commands);
            case "pipeline" -> new PipelineRun(symbols, commands, false);
            case "journal" -> new PipelineRun(symbols, commands, true);
            default -> throw new IllegalArgumentException("must be inline, pipeline or journal: " + mode);
        };
    }

    private static void writeBalances(final CommandStream stream, final Path file) throws IOException
    {
        final InlineRun run = new InlineRun(InlineExchange.symbols(stream, true), new DecodedCommands(stream));
        run.prepare();
        run.execute(run.begin(), run.end());
        run.exchange().state().writeBalances(file);
    }
}
