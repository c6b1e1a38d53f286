package io.lockstep.benchmarks.replay;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The {@link EngineRequestLoop} process for Lockstep's core. It verifies the stream's expected results before timing
 * it. The arguments are the {@link CoreMode} and the stream file.
 */
public final class CoreWorker
{
    private CoreWorker()
    {
    }

    public static void main(final String[] arguments) throws IOException
    {
        final Path streamFile = Path.of(arguments[1]);
        final CommandReplay replay = new CommandReplay(streamFile, StreamFiles.map(streamFile));
        if (replay.result().isDifferent())
        {
            throw new IllegalStateException(replay.result().firstDifference());
        }
        final long[] commands = replay.translation().prepared().toArray();
        final int benchStart = replay.translation().benchStart();
        if (InstrumentRules.FULL != IsolatedCoreRunner.fittingRules(commands, benchStart, streamFile))
        {
            throw new IllegalStateException("fees or filters reject a command of " + streamFile);
        }
        try (IsolatedCoreRunner core = new IsolatedCoreRunner(commands, benchStart, streamFile,
            CoreMode.valueOf(arguments[0].toUpperCase(Locale.ROOT)), InstrumentRules.FULL))
        {
            EngineRequestLoop.serve(core);
        }
    }
}
