package io.lockstep.market.file;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One symbol's rows in one text, oldest first and without duplicates. Single-threaded. */
final class Segment
{
    private static final long DEFAULT_CANDLE_US = TimeUnit.MINUTES.toMicros(1);
    private static final long MIN_MONTH_US = Interval.parse("1M").minGapUs();
    private static final long MIN_MONTH_END_GAP_US = TimeUnit.DAYS.toMicros(21);
    private static final double PRICE_TOLERANCE = 0.001;
    private static final double VOLUME_TOLERANCE = 0.05;
    private static final int MAX_SAMPLED_TIMES = 1_000;

    private final boolean hasCandles;
    private final boolean isDeclaredEnd;
    private final boolean isDeclaredStart;
    /** The user's interval; null if there is none. */
    private final Interval given;
    /** The user's time zone; null if there is none. */
    private final ZoneId zone;
    private CandleIntervals intervals = new CandleIntervals();
    private RowStatistics statistics = new RowStatistics();
    private MarketRow first;
    /** Of the oldest candles. Null once all rows are added. */
    private List<Long> times = new ArrayList<>();
    /** Null unless the file's times are the candles' ends. */
    private EndTimeConverter endTimes;
    /** Null once all rows are added, because a segment is kept for each file. */
    private RepeatDetector repeats = new RepeatDetector();
    private Supplier<RowStream> origin;
    private MarketRow last;
    private long maxLengthUs;
    /** The length of a candle in calendar months; 0 if the candles do not follow the calendar. */
    private long months;

    Segment(final ColumnLayout layout, final ReadOptions options, final MarketRow first)
    {
        hasCandles = layout.hasCandles();
        isDeclaredEnd = layout.hasEndTimes();
        isDeclaredStart = options.hasStartTimes();
        given = options.interval();
        zone = options.timeZone();
        this.first = first;
    }

    static Instant instant(final long timeUs)
    {
        return Instant.EPOCH.plus(timeUs, ChronoUnit.MICROS);
    }

    /** Whether a row may be added without breaking the order. */
    boolean isNext(final MarketRow row)
    {
        return null == last || row.timeUs() >= last.timeUs();
    }

    void add(final MarketRow row, final FileReport report)
    {
        if (!isDuplicate(row))
        {
            if (repeats.isUncertain())
            {
                report.note(row.line(), "compared for a repeated id with only the last " + RepeatDetector.MAX_TRADES +
                    " trades of the same time");
            }
            if (hasCandles && null != last)
            {
                intervals.add(row.timeUs() - last.timeUs(), last.line());
            }
            if (null != given && row.lengthUs() > 0 && row.timeUs() + row.lengthUs() != given.endUs(row.timeUs()))
            {
                // This is no fault, because a day's candle may close with its trading session.
                report.note(row.line(), "with a close time that --interval " + given.name() + " overrides");
            }
            if (hasCandles && times.size() < MAX_SAMPLED_TIMES)
            {
                times.add(row.timeUs());
            }
            maxLengthUs = Math.max(maxLengthUs, row.lengthUs());
            if (null != last)
            {
                // Count the previous row only now, when it is certain that no later row replaces it.
                statistics.add(last);
            }
            last = row;
        }
        else if (!hasCandles || row.hasValuesOf(last))
        {
            report.skip(row.line(), hasCandles ? "repeating a candle" : "repeating a trade and its id");
        }
        else if (completes(row, last))
        {
            skipUnfinished(last, row, report);
            maxLengthUs = Math.max(maxLengthUs, row.lengthUs());
            first = first == last ? row : first;
            last = row;
        }
        else if (completes(last, row))
        {
            skipUnfinished(row, row, report);
        }
        else if (isNear(row, last))
        {
            // CryptoDataDownload's files have such a pair where two downloads were joined.
            report.skip(row.line(), "repeating a candle with nearly the same values");
        }
        else
        {
            report.skipBadRow(row.line(), conflict());
        }
    }

    private void skipUnfinished(final MarketRow unfinished, final MarketRow added, final FileReport report)
    {
        if (!isNear(added, last))
        {
            report.requireSkipping(
                added.line(), conflict(), "the unfinished one, " + unfinished.source().place(unfinished.line()));
        }
        report.skip(unfinished.line(), "with an unfinished candle that another row completes");
    }

    /**
     * Whether a is a later version of candle b. If all values differ only slightly, including the open, then a larger
     * volume may be due to rounding, and does not count.
     */
    private static boolean completes(final MarketRow a, final MarketRow b)
    {
        return a.completes(b) && (a.open().equals(b.open()) || !isNear(a, b) || !isNear(b, a));
    }

    private String conflict()
    {
        return last.source().place(last.line()) + " already has the candle of " + instant(last.timeUs()) +
            ", with other values";
    }

    private static boolean isNear(final MarketRow a, final MarketRow b)
    {
        return isNear(a.open(), b.open(), PRICE_TOLERANCE) && isNear(a.high(), b.high(), PRICE_TOLERANCE) &&
            isNear(a.low(), b.low(), PRICE_TOLERANCE) && isNear(a.close(), b.close(), PRICE_TOLERANCE) &&
            isNear(a.quantity(), b.quantity(), VOLUME_TOLERANCE);
    }

    private static boolean isNear(final BigDecimal a, final BigDecimal b, final double tolerance)
    {
        return a.subtract(b).abs().doubleValue() <= tolerance * b.doubleValue();
    }

    private boolean isDuplicate(final MarketRow row)
    {
        return hasCandles ? null != last && last.timeUs() == row.timeUs() : repeats.isRepeat(row);
    }

    void requireAfter(final Segment previous, final Consumer<String> report)
    {
        if (first.timeUs() < previous.earliestEndUs() || first.timeUs() == previous.first.timeUs())
        {
            throw first.failure(first.symbol() + " at " + instant(first.timeUs()) + " overlaps " +
                previous.first.source().name() + ", which ends at " + instant(previous.endUs()));
        }
        if (first.timeUs() < previous.endUs())
        {
            report.accept(previous.first.source().name() + ": the last candle of " + first.symbol() + " lasts only " +
                FileReport.length(first.timeUs() - previous.last.timeUs()) + ", until " + first.source().name() +
                " begins");
        }
    }

    /** The last candle is a short one if it starts after a holiday, or if the clocks change during it. */
    private long earliestEndUs()
    {
        final long startUs = last.timeUs();
        if (null == given)
        {
            // A file's last month may be incomplete.
            return Math.min(endUs(), startUs + candleUs());
        }
        if (months > 0)
        {
            return given.endUs(startUs - given.delayUs(startUs)) - TimeUnit.HOURS.toMicros(1);
        }
        // If the gaps are exactly one interval, as with weeks that always start on a Thursday, no holiday has delayed
        // the start.
        final long delayUs = intervals.endsWith(given.lengthUs()) ? 0 : given.delayUs(startUs);
        final long skippedS = null == zone ? 0 : zone.getRules().getOffset(instant(endUs())).getTotalSeconds() -
            zone.getRules().getOffset(instant(startUs)).getTotalSeconds();
        return Math.max(startUs + given.minGapUs(),
            endUs() - delayUs - TimeUnit.SECONDS.toMicros(Math.max(0, skippedS)));
    }

    /** @param rows opens the rows that were added, in the same order. Those of other symbols may be among them. */
    void readFrom(final Supplier<RowStream> rows)
    {
        statistics.add(last);
        origin = rows;
        repeats = null;
        endTimes = hasCandles && 0 == maxLengthUs && !isDeclaredStart ?
            EndTimeConverter.detect(times, candleUs(), isDeclaredEnd, given) : null;
        months = null != given ? given.months() :
            hasEndTimes() ? endTimes.months() : CalendarMonths.areDrifting(times) ? 0 : monthsFromStarts();
        times = null;
        if (hasEndTimes())
        {
            moveToStarts();
        }
    }

    private long monthsFromStarts()
    {
        final long inGaps = CalendarMonths.betweenStarts(times);
        return 0 == maxLengthUs || inGaps > 0 && maxLengthUs >= CalendarMonths.shortestUs(inGaps) ? inGaps :
            CalendarMonths.betweenStarts(List.of(first.timeUs(), first.timeUs() + first.lengthUs()));
    }

    /** A candle's start is known only once the gaps have shown its length, so this takes another pass. */
    private void moveToStarts()
    {
        statistics = new RowStatistics();
        final CandleIntervals betweenStarts = new CandleIntervals();
        try (RowStream rows = open())
        {
            first = rows.next();
            for (MarketRow row = first; null != row; row = rows.next())
            {
                statistics.add(row);
                if (row != first)
                {
                    betweenStarts.add(row.timeUs() - last.timeUs(), last.line());
                }
                last = row;
            }
        }
        // Use the gaps between the starts: holidays can shorten the gap between two last business days, but not the
        // month.
        if (null != given && 1 == months && intervals.lengthUs() >= MIN_MONTH_END_GAP_US)
        {
            intervals = betweenStarts;
        }
    }

    boolean hasEndTimes()
    {
        return null != endTimes;
    }

    /** Whether the candles are so long, or on average so far apart, that days and months can be confused. */
    boolean mayBeMonths()
    {
        final long meanGapUs = (last.timeUs() - first.timeUs()) / Math.max(1, statistics.count() - 1);
        return hasCandles && (months > 0 || Math.max(candleUs(), meanGapUs) >= MIN_MONTH_US);
    }

    boolean hasUnusualInterval()
    {
        return hasCandles && null == given && 0 == months && !Interval.isRound(candleUs());
    }

    void reportIntervals(final FileReport report)
    {
        if (null != given)
        {
            intervals.check(given, first, report);
        }
        intervals.report(months > 0 ? CalendarMonths.shortestUs(months) : candleUs(),
            null == given ? interval() : "--interval " + given.name(), report);
    }

    /** Names the length of a candle. */
    String interval()
    {
        return months > 0 ? FileReport.plural(months, "month") : FileReport.length(candleUs());
    }

    /** Reads the rows again, each with the length of a candle, or less if the next begins sooner. */
    RowStream open()
    {
        final RowStream rows = origin.get();
        final long candleUs = candleUs();
        final long lastLine = last.line();
        return new RowStream()
        {
            private final RepeatDetector detector = new RepeatDetector();
            private MarketRow previous;
            private MarketRow ahead;
            /** The first candle after those of the previous time. */
            private MarketRow pending;

            @Override
            public MarketRow next()
            {
                final MarketRow row = null == ahead ? read() : ahead;
                ahead = hasCandles ? read() : null;
                if (null == row)
                {
                    return null;
                }
                final long gapUs = null == ahead ? Long.MAX_VALUE : ahead.timeUs() - row.timeUs();
                return row.withLength(
                    months > 0 ? CalendarMonths.lengthUs(row.timeUs(), months, gapUs) : Math.min(candleUs, gapUs));
            }

            private MarketRow read()
            {
                if (null != previous && previous.line() == lastLine)
                {
                    return null;
                }
                MarketRow row = null == pending ? readOfSymbol() : pending;
                while (hasCandles && row.line() != lastLine)
                {
                    pending = readOfSymbol();
                    if (pending.timeUs() != row.timeUs())
                    {
                        break;
                    }
                    row = completes(pending, row) ? pending : row;
                }
                final MarketRow started = hasEndTimes() ? endTimes.toStart(row, previous) : row;
                previous = row;
                return started;
            }

            private MarketRow readOfSymbol()
            {
                MarketRow row;
                do
                {
                    row = rows.next();
                    if (null == row)
                    {
                        throw first.failure("the file has changed since it was checked");
                    }
                }
                while (!row.symbol().equals(first.symbol()) || !hasCandles && detector.isRepeat(row));
                return row;
            }

            @Override
            public void close()
            {
                rows.close();
            }
        };
    }

    MarketRow first()
    {
        return first;
    }

    RowStatistics statistics()
    {
        return statistics;
    }

    long endUs()
    {
        return months > 0 ? CalendarMonths.plus(last.timeUs(), months) : last.timeUs() + candleUs();
    }

    /** The length of each candle, or of the shortest month, as given or as the times show; 0 for trades. */
    private long candleUs()
    {
        if (!hasCandles)
        {
            return 0;
        }
        if (null != given)
        {
            return given.lengthUs();
        }
        final long gapUs = intervals.lengthUs();
        if (maxLengthUs > 0)
        {
            return Math.min(maxLengthUs, gapUs);
        }
        return Long.MAX_VALUE == gapUs ? DEFAULT_CANDLE_US : gapUs;
    }
}
