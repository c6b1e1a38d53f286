package io.lockstep.market.file;

import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Finds the start of each candle in a file that stamps its candles at their ends. Immutable. */
final class EndTimeConverter
{
    private static final long MINUTE_US = TimeUnit.MINUTES.toMicros(1);
    private static final long HOUR_US = TimeUnit.HOURS.toMicros(1);
    private static final long DAY_US = TimeUnit.DAYS.toMicros(1);
    /** The last microsecond, millisecond or second of a candle stands for its end. */
    private static final long[] LAST_UNITS_US = {1, 1_000, 1_000_000};
    private static final long ZONE_STEP_US = 15 * MINUTE_US;
    private static final long MAX_ZONE_OFFSET_US = 14 * HOUR_US;
    private static final double MEAN_MONTH_DAYS = 30.44;
    private static final double MAX_MONTH_DEVIATION_DAYS = 3;

    private final long candleUs;
    private final boolean isDeclared;
    /** Every boundary between two candles is a multiple of this, in any time zone. */
    private final long gridUs;
    /** The length of a candle in calendar months; 0 if the candles do not follow the calendar. */
    private final long months;

    private EndTimeConverter(final long candleUs, final boolean isDeclared, final long months)
    {
        this.candleUs = candleUs;
        this.isDeclared = isDeclared;
        this.months = months;
        gridUs = 0 != candleUs % MINUTE_US ? candleUs :
            BigInteger.valueOf(candleUs).gcd(BigInteger.valueOf(ZONE_STEP_US)).longValue();
    }

    /**
     * Returns null if the times are the candles' starts.
     *
     * @param sample the times of the oldest candles.
     * @param isDeclared whether the header or the user says that the times are ends.
     */
    static EndTimeConverter detect(final List<Long> sample, final long candleUs, final boolean isDeclared)
    {
        final double days = (double)candleUs / DAY_US;
        final long months = Math.round(days / MEAN_MONTH_DAYS);
        final EndTimeConverter monthly = new EndTimeConverter(candleUs, isDeclared, months);
        final boolean isMonthly = months > 0 && Math.abs(days - months * MEAN_MONTH_DAYS) <= MAX_MONTH_DEVIATION_DAYS &&
            isUsual(sample, (timeUs) -> 1 == nearestDay(monthly.endUs(timeUs)).getDayOfMonth());
        final EndTimeConverter converter = isMonthly ? monthly : new EndTimeConverter(candleUs, isDeclared, 0);
        return isDeclared || isUsual(sample, (timeUs) -> converter.endUs(timeUs) != timeUs) ? converter : null;
    }

    private static boolean isUsual(final List<Long> sample, final Predicate<Long> test)
    {
        return 2 * sample.stream().filter(test).count() > sample.size();
    }

    /** The day that begins at this time in some zone. */
    private static LocalDate nearestDay(final long timeUs)
    {
        return LocalDate.ofEpochDay(Math.floorDiv(timeUs + MAX_ZONE_OFFSET_US, DAY_US));
    }

    /** @param previous the candle before, with the file's time; null if there is none. */
    MarketRow toStart(final MarketRow row, final MarketRow previous)
    {
        if (isStart(row.timeUs()))
        {
            return row;
        }
        final long startUs = startUs(endUs(row.timeUs()));
        if (null == previous)
        {
            return row.withTime(startUs);
        }
        if (isStart(previous.timeUs()))
        {
            return row.withTime(Math.max(startUs, previous.timeUs() + 1));
        }
        // A day has 25 hours where daylight saving time ends.
        final long slackUs = candleUs >= DAY_US - HOUR_US ? HOUR_US : 0;
        final long previousEndUs = Math.min(endUs(previous.timeUs()), row.timeUs() - 1);
        return row.withTime(startUs - slackUs <= previousEndUs ? previousEndUs : startUs);
    }

    /** Rows from another source may have been appended. */
    private boolean isStart(final long timeUs)
    {
        return !isDeclared && 0 == timeUs % gridUs && endUs(timeUs) == timeUs;
    }

    private long startUs(final long endUs)
    {
        final LocalDate day = nearestDay(endUs);
        return 0 == months || 1 != day.getDayOfMonth() ? endUs - candleUs :
            endUs - (day.toEpochDay() - day.minusMonths(months).toEpochDay()) * DAY_US;
    }

    private long endUs(final long timeUs)
    {
        for (final long unitUs : LAST_UNITS_US)
        {
            if (unitUs < gridUs && 0 == (timeUs + unitUs) % gridUs)
            {
                return timeUs + unitUs;
            }
        }
        if (candleUs >= HOUR_US && 0 == (timeUs + MINUTE_US) % HOUR_US)
        {
            return timeUs + MINUTE_US;
        }
        // pandas labels a month with its last day.
        return months > 0 && 0 == timeUs % DAY_US && 1 == nearestDay(timeUs + DAY_US).getDayOfMonth() ?
            timeUs + DAY_US : timeUs;
    }
}
