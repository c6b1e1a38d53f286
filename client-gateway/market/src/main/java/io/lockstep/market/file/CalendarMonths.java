package io.lockstep.market.file;

import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Recognises candles of a month, a quarter or a year, whose lengths follow the calendar. */
final class CalendarMonths
{
    /** A weekend and a holiday put a month's first or last business day this far from the turn of the month. */
    static final int MAX_SHIFT_DAYS = 4;

    private static final long DAY_US = TimeUnit.DAYS.toMicros(1);
    private static final double MEAN_MONTH_US = 30.44 * DAY_US;
    private static final long MAX_DEVIATION_US = 3 * DAY_US;
    /**
     * Equal gaps within this range of days are a fixed interval, and not calendar months. The range ends at 90, because
     * business quarters often have 91 days each.
     */
    private static final int MIN_FIXED_DAYS = 20;
    private static final int MAX_FIXED_DAYS = 90;

    private CalendarMonths()
    {
    }

    /** The number of months that the gaps between the times suggest; 0 if they suggest none. */
    static long inGaps(final List<Long> times)
    {
        // Ignore the last row, which comes early if it holds a live price. Use the shortest gap, because a missing
        // candle doubles a gap.
        final int count = times.size() > 3 ? times.size() - 1 : times.size();
        final long[] gaps = IntStream.range(1, count).mapToLong((i) -> times.get(i) - times.get(i - 1))
            .filter((gap) -> gap >= shortestUs(1)).sorted().toArray();
        if (2 * gaps.length < Math.max(1, count))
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
        final long months = betweenBusinessDays(starts);
        return 0 == months && 2 * sameDays >= starts.size() ? inGaps(starts) : months;
    }

    /** As {@link #inGaps}, but 0 unless most times lie around the turn of a month. */
    static long betweenBusinessDays(final List<Long> times)
    {
        final List<LocalDate> days = daysNearTurns(times);
        final long stepDays = stepDays(days);
        final boolean isFixed = stepDays >= MIN_FIXED_DAYS && stepDays <= MAX_FIXED_DAYS &&
            (areDrifting(times) || !days.stream().allMatch(CalendarMonths::mayEndMonth));
        if (isFixed || !areAroundTurns(times))
        {
            return 0;
        }
        return inGaps(days.stream().map((day) -> (day.toEpochDay() + daysToTurn(day)) * DAY_US).toList());
    }

    /**
     * Whether most times lie around the turn of a month. Times that all share one day of the month, such as the 28th,
     * count only if each could be its month's last business day.
     */
    static boolean areAroundTurns(final List<Long> times)
    {
        final List<LocalDate> days = daysNearTurns(times);
        return 2 * days.size() > times.size() && (days.stream().allMatch(CalendarMonths::mayEndMonth) ||
            days.stream().map(LocalDate::getDayOfMonth).distinct().count() > 1);
    }

    /** Whether more times share one day of the month than holidays would explain. */
    static boolean keepTheirDay(final List<Long> times)
    {
        return times.size() > 2 &&
            1 == times.stream().map((timeUs) -> TimeZones.nearestDay(timeUs).getDayOfMonth()).distinct().count();
    }

    /**
     * Whether the day can be its month's last business day: at most a weekend and one holiday follow it in that month.
     */
    private static boolean mayEndMonth(final LocalDate day)
    {
        return daysToTurn(day) > 0 && day.datesUntil(day.plusDays(daysToTurn(day))).skip(1)
            .filter(CalendarMonths::isWeekdayBeforeTurn).count() <= 1;
    }

    /** Whether the times advance by 28 or 30 days, and are not all the first, or all the last, days of months. */
    static boolean areDrifting(final List<Long> times)
    {
        final List<LocalDate> days = times.stream().map(TimeZones::nearestDay).toList();
        final long stepDays = stepDays(days);
        return stepDays > 0 && (28 == stepDays || 0 == stepDays % 30) &&
            days.stream().anyMatch((day) -> 0 != daysToTurn(day)) &&
            times.stream().anyMatch((timeUs) -> 1 != daysToTurn(utcDay(timeUs)));
    }

    private static LocalDate utcDay(final long timeUs)
    {
        return LocalDate.ofEpochDay(Math.floorDiv(timeUs, DAY_US));
    }

    private static long stepDays(final List<LocalDate> days)
    {
        return days.stream().map((day) -> BigInteger.valueOf(day.toEpochDay() - days.get(0).toEpochDay()))
            .reduce(BigInteger.ZERO, BigInteger::gcd).longValue();
    }

    /** Whether each time around the turn of a month is a weekday before it. */
    static boolean areLastBusinessDays(final List<Long> times)
    {
        return daysNearTurns(times).stream().allMatch(CalendarMonths::isWeekdayBeforeTurn);
    }

    /**
     * As {@link #areLastBusinessDays}, for times late in the day. A month in Hong Kong also starts late on a last day,
     * at 16:00 UTC. To rule that out, at least one time must lie on the Friday before a month that ends on a weekend.
     */
    static boolean areClosingHours(final List<Long> times)
    {
        final List<LocalDate> days =
            times.stream().map(CalendarMonths::utcDay).filter((day) -> daysToTurn(day) >= -MAX_SHIFT_DAYS).toList();
        return days.stream().allMatch(CalendarMonths::isWeekdayBeforeTurn) && days.stream().anyMatch(
            (day) -> DayOfWeek.FRIDAY == day.getDayOfWeek() && (2 == daysToTurn(day) || 3 == daysToTurn(day)));
    }

    private static boolean isWeekdayBeforeTurn(final LocalDate day)
    {
        return daysToTurn(day) > 0 && day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) <= 0;
    }

    /** Moves a time in the last days of a month to the first day of the next month. */
    static long toMonthEnd(final long timeUs, final int lastDays)
    {
        final LocalDate day = TimeZones.nearestDay(timeUs);
        final int daysLeft = day.lengthOfMonth() - day.getDayOfMonth() + 1;
        return daysLeft <= lastDays ? timeUs + daysLeft * DAY_US : timeUs;
    }

    private static List<LocalDate> daysNearTurns(final List<Long> times)
    {
        return times.stream().map(TimeZones::nearestDay).filter((day) -> daysToTurn(day) >= -MAX_SHIFT_DAYS).toList();
    }

    /**
     * The days until the first of a month: positive in a month's last days, which count towards the next month, and
     * otherwise zero or negative.
     */
    private static long daysToTurn(final LocalDate day)
    {
        return day.plusDays(MAX_SHIFT_DAYS).withDayOfMonth(1).toEpochDay() - day.toEpochDay();
    }

    /**
     * A candle lasts until the next one starts, even if that start is delayed to a business day. If the next candle is
     * missing, the candle has its calendar length.
     */
    static long lengthUs(final long startUs, final long months, final long gapUs)
    {
        final long lengthUs = plus(startUs, months) - startUs;
        return gapUs <= lengthUs + MAX_SHIFT_DAYS * DAY_US ? gapUs : lengthUs;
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
