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
        "Run a file of another engine's commands through the core, compare what happens with what is expected of it, " +
            "and time the core.",
        "",
        "The format is found out by the file's first eight bytes:",
        "XCMDSTR1  commands of exchange-core. Compared are the values in expected.txt, the records of " +
            "expected-events.bin and the rows of expected-{l2,l3,balances}.csv, as far as they lie beside it. Fees " +
            "per lot, reserve prices and so the balances are exchange-core's own: an adapter works them out from " +
            "our core's trades.",
        "MEBW_001  messages to one book. Compared are the canonical lines in NAME.expected.txt and their SHA-256 " +
            "in hashes.csv beside it.",
        "",
        "Then speed: the part after setup and fill through the whole core, events encoded and hashed into memory, " +
            "over fresh state each run, JIT warmed up by whole runs; the median, with the fastest and slowest. Fees, " +
            "price band and least notional are on (speed.rules=full) unless they would refuse a command of the " +
            "stream (plain). Decoding commands is not in it.",
        ""},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
        "0:all that is expected is equal, or nothing is expected",
        "1:something is different: standard error names the first difference",
        "2:bad input or usage: standard error names file, place, field and rule"})
public final class Replay implements Callable<Integer>
{
    private static final int EQUAL = 0;
    private static final int DIFFERENT = 1;
    private static final int BAD_INPUT = 2;

    @Parameters(index = "0", paramLabel = "FILE", description = {
        "A stream, a folder of streams (files that end in .bin), or an archive of them (.tar, .tar.xz, .tar.gz)."})
    private Path file;

    @Option(names = "--warm-up", paramLabel = "N", defaultValue = "3", description =
        "Whole runs before the clock counts; default ${DEFAULT-VALUE}.")
    private int warmUpCount;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "5", description =
        "Timed runs; 0 to compare only; default ${DEFAULT-VALUE}.")
    private int runCount;

    @Option(names = "--zero-fee-balances", paramLabel = "FILE", description = {
        "Compare our core's own balances, too, with those that exchange-core has after the same commands without " +
            "fees: lines of uid,currency,free,locked after a heading. bench core --part balances makes and compares " +
            "them."})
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
                if (failure instanceof BadInput || failure instanceof IOException)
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
            throw BadInput.of(stream, "header", "magic",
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
