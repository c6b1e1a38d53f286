package io.lockstep.benchmarks.replay;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * The {@code replay} command: runs other engines' command files through Lockstep's core, compares the outcome with the
 * expected results beside them, and times the core. Results go to standard output as {@code name=value} lines, and
 * errors to standard error. Exit codes: 0 equal or nothing to compare; 1 different; 2 bad input or usage.
 */
@Command(
    name = "replay",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Run another engine's command file through the core, compare the outcome with the expected results, and " +
            "time the core.",
        "",
        "The file's first eight bytes select the format:",
        "XCMDSTR1  commands of exchange-core. The outcome is compared with expected.txt, expected-events.bin and " +
            "expected-{l2,l3,balances}.csv, where these exist in the same folder. An adapter computes " +
            "exchange-core's per-lot fees, reserve prices and balances from the core's trades.",
        "MEBW_001  messages to a single order book. The canonical output is compared with NAME.expected.txt, and " +
            "its SHA-256 with hashes.csv.",
        "",
        "Timing covers the commands after setup and fill, through the whole core, with events encoded and hashed " +
            "into memory. It excludes command decoding. Each run starts from fresh state, after warm-up runs; the " +
            "median, minimum and maximum are printed. Fees, price band and minimum notional are on " +
            "(speed.rules=full) unless they would reject a command of the stream (plain).",
        ""},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
        "0:the outcome matches the expected results, or there are none",
        "1:the outcome differs: standard error names the first difference",
        "2:bad input or usage: standard error names the file, position, field and rule"})
public final class Replay implements Callable<Integer>
{
    private static final int EQUAL = 0;
    private static final int DIFFERENT = 1;
    private static final int BAD_INPUT = 2;

    @Parameters(index = "0", paramLabel = "FILE", description = {
        "A stream, a folder of streams (files that end in .bin), or an archive of them (.tar, .tar.xz, .tar.gz)."})
    private Path file;

    @Option(names = "--warm-up", paramLabel = "N", defaultValue = "3", description =
        "Untimed warm-up runs; default ${DEFAULT-VALUE}.")
    private int warmUpCount;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "5", description =
        "Timed runs; 0 to compare only; default ${DEFAULT-VALUE}.")
    private int runCount;

    @Option(names = "--zero-fee-balances", paramLabel = "FILE", description = {
        "Also compare the core's own balances with exchange-core's after the same commands without fees. FILE has a " +
            "header, then lines of uid,currency,free,locked. bench core --part balances does this automatically."})
    private Path balancesFile;

    @Spec
    private CommandSpec spec;

    private final PrintStream out;
    private final PrintStream err;

    Replay(final PrintStream out, final PrintStream err)
    {
        this.out = out;
        this.err = err;
    }

    public static void main(final String[] arguments)
    {
        System.exit(execute(System.out, System.err, arguments));
    }

    static int execute(final PrintStream out, final PrintStream err, final String... arguments)
    {
        return new CommandLine(new Replay(out, err))
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .setExecutionExceptionHandler((failure, commandLine, parsed) ->
            {
                if (failure instanceof BadInputException || failure instanceof IOException)
                {
                    err.println("replay: " + failure.getMessage());
                    return BAD_INPUT;
                }
                failure.printStackTrace(err);
                return DIFFERENT;
            })
            .execute(arguments);
    }

    @Override
    public Integer call() throws IOException
    {
        if (warmUpCount < 0 || runCount < 0)
        {
            throw new ParameterException(spec.commandLine(), "--warm-up and --runs must be at least 0");
        }
        int exitCode = EQUAL;
        try (StreamFiles files = new StreamFiles(file))
        {
            for (final Path stream : files.streams())
            {
                out.println("file=" + files.nameOf(stream));
                exitCode = Math.max(exitCode, replay(stream));
            }
        }
        return exitCode;
    }

    private int replay(final Path stream) throws IOException
    {
        final ByteBuffer buffer = StreamFiles.map(stream);
        final long magic = buffer.limit() < Long.BYTES ? 0 : buffer.getLong(0);
        final ReplayResult result;
        final PreparedCommands commands;
        final int benchStart;
        if (CommandStream.MAGIC == magic)
        {
            final CommandReplay replay = new CommandReplay(stream, buffer);
            if (null != balancesFile)
            {
                replay.compareBalances(balancesFile);
            }
            result = replay.result();
            commands = replay.translation().prepared();
            benchStart = replay.translation().benchStart();
        }
        else if (BookMessages.MAGIC == magic)
        {
            final BookReplay replay = new BookReplay(stream, buffer);
            result = replay.result();
            commands = replay.translation().prepared();
            benchStart = replay.translation().benchStart();
        }
        else
        {
            throw BadInputException.of(stream, "header", "magic",
                "must be XCMDSTR1 or, as a little-endian number, MEBW_001", Long.toHexString(magic));
        }
        if (runCount > 0 && !result.isDifferent())
        {
            new ReplaySpeed(warmUpCount, runCount).measure(commands, stream, benchStart, result.values());
        }
        result.print(out);
        out.println("result=" + result.verdict());
        if (result.isDifferent())
        {
            err.println("replay: first difference: " + result.firstDifference());
        }
        return result.isDifferent() ? DIFFERENT : EQUAL;
    }
}
