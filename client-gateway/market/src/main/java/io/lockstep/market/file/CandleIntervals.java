package io.lockstep.market.file;

import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Finds the length of a file's candles from the gaps between their times, in bounded memory. Single-threaded. */
final class CandleIntervals
{
    private static final int MAX_GAPS = 1_000;
    /** This many consecutive equal gaps count as a candle interval, and not as pauses in trading. */
    private static final int MIN_RUN = 10;
    private static final double MAX_STRAY_SHARE = 0.1;
    private static final double MIN_NOTED_RATIO = 1.5;

    private final NavigableMap<Long, Gap> gaps = new TreeMap<>();
    private Gap current;
    private long runLength;
    private long runLine;
    private long total;

    private static final class Gap
    {
        private final long lengthUs;
        private final long firstLine;
        private long count;
        private long countInRuns;
        private long firstRunLine;

        private Gap(final long lengthUs, final long firstLine)
        {
            this.lengthUs = lengthUs;
            this.firstLine = firstLine;
        }
    }

    /** @param line of the candle before the gap. */
    void add(final long gapUs, final long line)
    {
        if (null == current || current.lengthUs != gapUs)
        {
            current = gaps.computeIfAbsent(gapUs, (key) -> new Gap(key, line));
            runLength = 0;
            runLine = line;
            if (gaps.size() > MAX_GAPS)
            {
                gaps.pollLastEntry();
            }
        }
        total++;
        current.count++;
        if (++runLength >= MIN_RUN)
        {
            current.firstRunLine = 0 == current.countInRuns ? runLine : current.firstRunLine;
            current.countInRuns += MIN_RUN == runLength ? MIN_RUN : 1;
        }
    }

    /**
     * Returns the shortest gap, ignoring outliers such as the start of daylight saving time or a last row with a live
     * price. Returns {@link Long#MAX_VALUE} if there is no gap.
     */
    long lengthUs()
    {
        long shorter = 0;
        for (final Gap gap : gaps.values())
        {
            if (2 * gap.count > total && shorter <= MAX_STRAY_SHARE * total)
            {
                return gap.lengthUs;
            }
            shorter += gap.count;
        }
        return gaps.isEmpty() ? Long.MAX_VALUE : gaps.firstKey();
    }

    boolean endsWith(final long gapUs)
    {
        return null != current && current.lengthUs == gapUs;
    }

    /** Rejects a user's interval that is too long for most gaps, and notes one that is much too short. */
    void check(final Interval given, final MarketRow first, final FileReport report)
    {
        if (0 == total)
        {
            return;
        }
        // A last row with a live price may come sooner, so the last gap does not count.
        final long tooClose = gaps.headMap(given.minGapUs()).values().stream()
            .mapToLong((gap) -> gap == current ? gap.count - 1 : gap.count).sum();
        final Gap regular = gaps.get(lengthUs());
        // A holiday or a change of the clocks shortens single candles, but never most.
        final boolean isUsuallyShort =
            0 == given.months() && regular.lengthUs < given.lengthUs() && 2 * regular.count > Math.max(2, total);
        if (2 * tooClose >= total || isUsuallyShort)
        {
            throw first.source().failure(regular.firstLine, "is only " + FileReport.length(regular.lengthUs) +
                " before the next candle, which is too close for --interval " + given.name());
        }
        // Skip gaps that occur in runs, because report() adds a separate note for those.
        if (regular.lengthUs >= MIN_NOTED_RATIO * given.lengthUs() && 0 == regular.countInRuns)
        {
            report.note(first.line(), total + 1, "about " + FileReport.length(regular.lengthUs) +
                " apart, where each is played within --interval " + given.name());
        }
    }

    /**
     * Notes the candles whose interval is not the one that the report names.
     *
     * @param candleUs the shortest regular candle.
     * @param length the interval's name.
     */
    void report(final long candleUs, final String length, final FileReport report)
    {
        // Sort by line, because a note keeps the first line number that it is given.
        for (final Gap gap : gaps.values().stream().sorted(Comparator.comparingLong((it) -> it.firstLine)).toList())
        {
            if (gap.lengthUs < candleUs)
            {
                report.note(gap.firstLine, gap.count, "less than " + length + " before the next, and so shorter");
            }
            else if (gap.lengthUs > candleUs && gap.countInRuns > 0)
            {
                report.note(gap.firstRunLine, gap.countInRuns, "at intervals of " + FileReport.length(gap.lengthUs) +
                    ", where each is played within " + length);
            }
        }
    }
}
