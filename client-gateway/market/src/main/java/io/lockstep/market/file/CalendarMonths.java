package io.lockstep.market.file;

import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Recognises candles of a month, a quarter or a year, whose lengths follow the calendar. */
final class CalendarMonths
{
    private static final long DAY_US = TimeUnit.DAYS.toMicros(1);
    private static final double MEAN_MONTH_US = 30.44 * DAY_US;
    private static final long MAX_DEVIATION_US = 3 * DAY_US;

    private CalendarMonths()
    {
    }

    /** The number of months that the gaps between the times suggest; 0 if they suggest none. */
    static long inGaps(final List<Long> times)
    {
        // A last row with a live price comes sooner, and a missing candle doubles a gap.
        final long[] gaps = IntStream.range(1, times.size()).mapToLong((i) -> times.get(i) - times.get(i - 1))
            .filter((gap) -> gap >= shortestUs(1)).sorted().toArray();
        if (2 * gaps.length < Math.max(1, times.size()))
        {
            return 0;
        }
        final long months = Math.round(gaps[0] / MEAN_MONTH_US);
        return Math.abs(gaps[0] - months * MEAN_MONTH_US) <= MAX_DEVIATION_US ? months : 0;
    }

    /** As {@link #inGaps}, but 0 for candles of 28 or 30 days, whose starts drift through the month. */
    static long betweenStarts(final List<Long> starts)
    {
        final long sameDays = IntStream.range(1, starts.size()).filter((i) ->
            TimeZones.nearestDay(starts.get(i)).getDayOfMonth() ==
            TimeZones.nearestDay(starts.get(i - 1)).getDayOfMonth()).count();
        return 2 * sameDays >= starts.size() ? inGaps(starts) : 0;
    }

    /** No candle of so many months is shorter, even in a February or where daylight saving time begins. */
    static long shortestUs(final long months)
    {
        return (long)(months * MEAN_MONTH_US) - MAX_DEVIATION_US;
    }

    /** @param months negative to go back. */
    static long plus(final long timeUs, final long months)
    {
        final LocalDate day = TimeZones.nearestDay(timeUs);
        return timeUs + (day.plusMonths(months).toEpochDay() - day.toEpochDay()) * DAY_US;
    }
}
