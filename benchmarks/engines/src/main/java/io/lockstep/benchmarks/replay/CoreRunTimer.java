package io.lockstep.benchmarks.replay;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Times Lockstep's core over prepared commands. {@link IsolatedCoreRunner} loads it, so that the JIT compiler optimises
 * for the timed runs alone and not for the preceding translation. Single-threaded.
 */
public final class CoreRunTimer implements UnaryOperator<String>, Closeable
{
    private final CoreRun run;
    private final RunTimer timing;

    /**
     * Takes only JDK types, because it is called across class loaders.
     *
     * @param commands from {@link PreparedCommands#toArray}.
     * @param benchStart index of the first timed command.
     * @param mode name of a {@link CoreMode}.
     * @param rules name of an {@link InstrumentRules}.
     */
    public CoreRunTimer(
        final long[] commands, final int benchStart, final Path streamFile, final String mode, final String rules)
        throws IOException
    {
        run = new CoreRun(new PreparedCommands(commands), ReplayMarket.of(streamFile), benchStart,
            InstrumentRules.valueOf(rules), CoreMode.valueOf(mode));
        timing = new RunTimer(run);
    }

    @Override
    public String apply(final String what)
    {
        return timing.apply(what);
    }

    @Override
    public void close()
    {
        run.close();
    }
}
