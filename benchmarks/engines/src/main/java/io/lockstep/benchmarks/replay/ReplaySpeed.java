package io.lockstep.benchmarks.replay;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/** Measures the core's speed on the timed part of a stream, each run over fresh state. */
final class ReplaySpeed
{
    private static final double NS_PER_S = 1_000_000_000.0;

    private final int warmUpCount;
    private final int runCount;

    /** There must be at least one timed run after the warm-up runs. */
    ReplaySpeed(final int warmUpCount, final int runCount)
    {
        this.warmUpCount = warmUpCount;
        this.runCount = runCount;
    }

    /**
     * Adds the {@code speed.*} values to the results. Fees, price band and minimum notional are on, unless they would
     * reject a command.
     *
     * @param benchStart index of the first timed command.
     */
    void measure(
        final PreparedCommands commands,
        final Path streamFile,
        final int benchStart,
        final Map<String, String> results)
        throws IOException
    {
        final long[] words = commands.toArray();
        final InstrumentRules rules = IsolatedCoreRunner.fittingRules(words, benchStart, streamFile);
        final double[] nsPerCommand = new double[runCount];
        Map<String, String> run = Map.of();
        try (IsolatedCoreRunner core = new IsolatedCoreRunner(words, benchStart, streamFile, CoreMode.CORE, rules))
        {
            for (int i = -warmUpCount; i < runCount; i++)
            {
                run = core.run();
                if (i >= 0)
                {
                    nsPerCommand[i] = Double.parseDouble(run.get("wall_ns"));
                }
            }
        }
        Arrays.sort(nsPerCommand);
        final double median = nsPerCommand[runCount / 2];
        results.put("speed.commands", run.get("commands"));
        results.put("speed.rules", rules.name().toLowerCase(Locale.ROOT));
        results.put("speed.warm_up_runs", Integer.toString(warmUpCount));
        results.put("speed.runs", Integer.toString(runCount));
        results.put("speed.ns_per_command", decimal(median));
        results.put("speed.ns_per_command.min", decimal(nsPerCommand[0]));
        results.put("speed.ns_per_command.max", decimal(nsPerCommand[runCount - 1]));
        results.put("speed.commands_per_second", Long.toString(median > 0 ? Math.round(NS_PER_S / median) : 0));
        results.put("speed.bytes_per_command", decimal(Double.parseDouble(run.get("steady_bytes"))));
    }

    private static String decimal(final double value)
    {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
