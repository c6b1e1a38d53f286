package io.lockstep.market.file;

import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Finds the start of each candle in a file that stamps its candles at their ends. Immutable. */
final class EndTimeConverter
{
    private static final long MINUTE_US = TimeUnit.MINUTES.toMicros(1);
    private static final long HOUR_US = TimeUnit.HOURS.toMicros(1);
    private static final long DAY_US = TimeUnit.DAYS.toMicros(1);
    private static final int WEEK_DAYS = 7;
    /** The last microsecond, millisecond or second of a candle stands for its end. */
    private static final long[] LAST_UNITS_US = {1, 1_000, 1_000_000};

    private final long candleUs;
    private final boolean isDeclared;
    /** Every boundary between two candles is a multiple of this, in any time zone. */
    private final long gridUs;
    /** The length of a candle in calendar months; 0 if the candles do not follow the calendar. */
    private final long months;
    /**
     * A time within this many last days of a month is treated as the month's end, because any of them may be its last
     * business day.
     */
    private final int lastDays;

    private EndTimeConverter(final long candleUs, final boolean isDeclared, final long months, final int lastDays)
    {
        this.candleUs = candleUs;
        this.isDeclared = isDeclared;
        this.months = months;
        this.lastDays = lastDays;
        gridUs = 0 != candleUs % MINUTE_US ? candleUs :
            BigInteger.valueOf(candleUs).gcd(BigInteger.valueOf(TimeZones.STEP_US)).longValue();
    }

    /**
     * Returns null if the times are the candles' starts.
     *
     * @param sample the times of the oldest candles.
     * @param isDeclared whether the header or the user says that the times are ends.
     * @param given the user's interval; null if there is none.
     */
    static EndTimeConverter detect(
        final List<Long> sample, final long candleUs, final boolean isDeclared, final Interval given)
    {
        final EndTimeConverter fixed = new EndTimeConverter(candleUs, isDeclared, 0, 0);
        if (null == given ? CalendarMonths.areDrifting(sample) : 0 == given.months())
        {
            return fixed.fits(sample) ? fixed : null;
        }
        if (isDeclared && null != given && !CalendarMonths.keepTheirDay(sample) &&
            isUsual(sample, (timeUs) -> beginsMonth(CalendarMonths.toMonthEnd(timeUs, WEEK_DAYS))))
        {
            // The times are known to end months, so any number of holidays may follow them.
            return new EndTimeConverter(candleUs, true, given.months(), WEEK_DAYS);
        }
        final long businessMonths = null == given ? CalendarMonths.betweenBusinessDays(sample) :
            CalendarMonths.areAroundTurns(sample) ? given.months() : 0;
        if (businessMonths > 0 && (fixed.fits(sample) || CalendarMonths.areLastBusinessDays(sample)))
        {
            return new EndTimeConverter(candleUs, isDeclared, businessMonths, CalendarMonths.MAX_SHIFT_DAYS);
        }
        if (businessMonths > 0 && CalendarMonths.areClosingHours(sample))
        {
            // Treat the times as declared ends, because most of them would individually be taken for starts.
            return new EndTimeConverter(candleUs, true, businessMonths, CalendarMonths.MAX_SHIFT_DAYS);
        }
        final long months = null == given ? CalendarMonths.inGaps(sample) : given.months();
        final EndTimeConverter monthly = new EndTimeConverter(candleUs, isDeclared, months, 0);
        final boolean isMonthly = months > 0 && isUsual(sample, (timeUs) -> beginsMonth(monthly.endUs(timeUs)));
        final EndTimeConverter converter = isMonthly || null != given ? monthly : fixed;
        return converter.fits(sample) ? converter : null;
    }

    private boolean fits(final List<Long> sample)
    {
        return isDeclared || isUsual(sample, (timeUs) -> endUs(timeUs) != timeUs);
    }

    private static boolean isUsual(final List<Long> sample, final Predicate<Long> test)
    {
        return 2 * sample.stream().filter(test).count() > sample.size();
    }

    private static boolean beginsMonth(final long timeUs)
    {
        return 1 == TimeZones.nearestDay(timeUs).getDayOfMonth();
    }

    long months()
    {
        return months;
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

    /**
     * Whether a time is a candle's start although the file gives ends. That happens if rows from another source were
     * appended.
     */
    private boolean isStart(final long timeUs)
    {
        return !isDeclared && 0 == timeUs % gridUs && endUs(timeUs) == timeUs;
    }

    private long startUs(final long endUs)
    {
        return months > 0 ? CalendarMonths.plus(endUs, -months) : endUs - candleUs;
    }

    private long endUs(final long timeUs)
    {
        return CalendarMonths.toMonthEnd(boundaryUs(timeUs), lastDays);
    }

    private long boundaryUs(final long timeUs)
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
        return months > 0 && 0 == timeUs % DAY_US && beginsMonth(timeUs + DAY_US) ? timeUs + DAY_US : timeUs;
    }
}
