package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.compare.RoundValues;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The file of budgets: upper limits for the counted bytes and instructions. A byte count has one budget. An instruction
 * count has one for each feature release of Java, stored with its spread and the Java build that counted it.
 */
final class CountBudgets
{
    private static final String RENEW = "deploy/lockstep bench cluster --counts --renew --budgets ";
    /** The lower limit for the spread, because a few rounds can agree by chance. */
    private static final double MIN_SPREAD = 0.01;
    /** Another build of the same Java release, or another processor, gets slightly different code. */
    private static final double OTHER_BUILD_MARGIN = 0.05;
    /**
     * Aeron aligns frames to 32 bytes, so a turn's byte count changes by at least that much. This is that step per
     * order.
     */
    static final double BYTES_MARGIN = 32.0 / CountWorker.TURN_ORDERS;
    private static final String SPREAD = ".spread";

    private final Map<String, String> entries = new TreeMap<>();
    private final Path file;
    private final String build;
    private final String prefix;

    /** @param mayBeNew whether the file may be missing. */
    CountBudgets(final Path file, final Runtime.Version java, final String cpu, final boolean mayBeNew)
        throws IOException
    {
        this.file = file;
        build = java + " on " + cpu;
        prefix = "java" + java.feature() + '.';
        if (Files.exists(file))
        {
            final Properties properties = new Properties();
            properties.load(new StringReader(Files.readString(file)));
            properties.forEach((key, value) -> entries.put((String)key, (String)value));
        }
        else if (!mayBeNew)
        {
            throw new IOException("--budgets: " + file + " does not exist; write it with " + RENEW + file);
        }
    }

    private boolean isOfThisBuild()
    {
        return build.equals(entries.get(prefix + "build"));
    }

    String describe()
    {
        return "budgets: " + file + (isOfThisBuild() || !entries.containsKey(prefix + "build") ? "" :
            ", which are of Java " + entries.get(prefix + "build") + ", so instructions may be " +
            Math.round(100 * OTHER_BUILD_MARGIN) + " % higher");
    }

    private String key(final CountCase counted, final CountFigure figure)
    {
        return (CountFigure.INSTRUCTIONS == figure ? prefix : "") + counted.key(figure);
    }

    /** One line for each figure that is over its budget, or has none. */
    List<String> excesses(final CountCase counted, final CountResult result)
    {
        final List<String> excesses = new ArrayList<>();
        for (final CountFigure figure : CountFigure.COSTS)
        {
            final String key = key(counted, figure);
            final double value = result.values(figure).median();
            if (!entries.containsKey(key))
            {
                excesses.add("no budget: " + key + "; write it with " + RENEW + file);
            }
            else if (value > limit(key, figure))
            {
                excesses.add("over budget: " + key + " is " + figure.text(value) + ", and its limit is " +
                    figure.text(limit(key, figure)) + "; if that is meant, run " + RENEW + file);
            }
        }
        return excesses;
    }

    private double limit(final String key, final CountFigure figure)
    {
        final double budget = Double.parseDouble(entries.get(key));
        if (CountFigure.INSTRUCTIONS != figure)
        {
            return budget + BYTES_MARGIN;
        }
        final double spread = Math.max(MIN_SPREAD * budget, Double.parseDouble(entries.get(key + SPREAD)));
        return budget + spread + (isOfThisBuild() ? 0 : OTHER_BUILD_MARGIN * budget);
    }

    /** Writes the highest round of each figure. Other Java releases and other cases keep their budgets. */
    void renew(final Map<CountCase, CountResult> results) throws IOException
    {
        entries.put(prefix + "build", build);
        results.forEach((counted, result) ->
        {
            CountFigure.COSTS.forEach((figure) -> put(key(counted, figure), result.values(figure).max()));
            final RoundValues instructions = result.values(CountFigure.INSTRUCTIONS);
            put(key(counted, CountFigure.INSTRUCTIONS) + SPREAD, instructions.max() - instructions.min());
        });
        Files.writeString(file, entries.entrySet().stream().map((entry) -> entry + "\n").collect(Collectors.joining(
            "", "# The cost of one order, by flow and by orders gathered. See docs/internals/benchmarking.md.\n", "")));
    }

    private void put(final String key, final double value)
    {
        entries.put(key, String.format(Locale.ROOT, "%.1f", value));
    }
}
