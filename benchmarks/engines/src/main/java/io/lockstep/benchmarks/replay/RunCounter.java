package io.lockstep.benchmarks.replay;

import io.lockstep.benchmarks.count.InstructionCounter;
import io.lockstep.benchmarks.count.InstructionProfile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** Counts an engine's instructions for a sample of commands from the middle of a run. Single-threaded. */
final class RunCounter
{
    private static final int MIX_COMMANDS = 512;
    private static final int KIND_COMMANDS = 64;

    private final TimedRun timed;

    /** @param timed must be prepared. */
    RunCounter(final TimedRun timed)
    {
        this.timed = timed;
    }

    /**
     * Runs all commands, and returns the instructions per command, keyed by result name. As progress output, it prints
     * the instructions per method for the sampled command mix.
     */
    Map<String, Double> count()
    {
        try
        {
            InstructionCounter.load();
        }
        catch (final IOException ex)
        {
            // The UncheckedIo helper is not on the class path of exchange-core's process.
            throw new UncheckedIOException(ex);
        }
        final int begin = (timed.begin() + timed.end()) / 2;
        final int end = Math.min(timed.end(), begin + MIX_COMMANDS);
        timed.execute(timed.begin(), begin);
        InstructionCounter.begin(true);
        timed.executeBatch(begin, end);
        InstructionCounter.end();
        new InstructionProfile().lines(end - begin).forEach(System.err::println);
        final Map<String, Double> values = new LinkedHashMap<>();
        values.put("instructions", InstructionCounter.count() / (double)(end - begin));
        countKinds(end).forEach((label, counts) ->
            values.put(label.name().toLowerCase(Locale.ROOT) + ".instructions", counts.getAverage()));
        return values;
    }

    /** Counts the first commands of each kind one by one, and so without prefetching. */
    private Map<CommandLabel, LongSummaryStatistics> countKinds(final int begin)
    {
        final Map<CommandLabel, LongSummaryStatistics> kinds = new EnumMap<>(CommandLabel.class);
        for (int index = begin; index < timed.end(); index++)
        {
            final LongSummaryStatistics counts =
                kinds.computeIfAbsent(timed.label(index), (label) -> new LongSummaryStatistics());
            if (counts.getCount() < KIND_COMMANDS)
            {
                counts.accept(countOne(index));
            }
            else
            {
                timed.execute(index);
            }
        }
        return kinds;
    }

    private long countOne(final int index)
    {
        InstructionCounter.reset();
        InstructionCounter.begin(true);
        timed.execute(index);
        InstructionCounter.end();
        return InstructionCounter.count();
    }
}
