package io.lockstep.market.file;

import java.util.NavigableMap;
import java.util.TreeMap;

/** Finds the length of a file's candles from the gaps between their times, in bounded memory. Single-threaded. */
final class CandleIntervals
{
    private static final int MAX_GAPS = 1_000;
    /** So many equal gaps in a row are an interval of their own, and no pause in trading. */
    private static final int MIN_RUN = 10;
    private static final double MAX_STRAY_SHARE = 0.1;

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
     * The shortest gap, unless it is a stray one, as where daylight saving time begins or the last row is a live price.
     * Returns {@link Long#MAX_VALUE} if there is no gap.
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

    /**
     * Notes the candles whose interval is not the one that the report names.
     *
     * @param candleUs the shortest regular candle.
     * @param length the interval's name.
     */
    void report(final long candleUs, final String length, final FileReport report)
    {
        for (final Gap gap : gaps.values())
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
