package io.lockstep.market.file;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The value of {@code --interval}.
 *
 * @param months the length of a candle in calendar months; 0 for a fixed length.
 * @param lengthUs the fixed length, or 28 days for each month.
 */
public record Interval(String name, long months, long lengthUs)
{
    private static final long HOUR_US = TimeUnit.HOURS.toMicros(1);
    private static final long DAY_US = TimeUnit.DAYS.toMicros(1);
    private static final Map<Character, Long> UNITS_US = Map.of(
        's', TimeUnit.SECONDS.toMicros(1), 'm', TimeUnit.MINUTES.toMicros(1), 'h', HOUR_US, 'd', DAY_US,
        'w', 7 * DAY_US, 'M', 28 * DAY_US);

    /** Reads Binance's notation, as in 15m or 3M. Returns null for any other text. */
    public static Interval parse(final String text)
    {
        if (!text.matches("[1-9]\\d{0,2}[smhdwM]"))
        {
            return null;
        }
        final long count = Long.parseLong(text.substring(0, text.length() - 1));
        final char unit = text.charAt(text.length() - 1);
        return new Interval(text, 'M' == unit ? count : 0, count * UNITS_US.get(unit));
    }

    /** Whether a length divides a minute, or is whole minutes that divide a day, or is whole days. */
    static boolean isRound(final long lengthUs)
    {
        final long minuteUs = UNITS_US.get('m');
        return 0 == minuteUs % lengthUs || 0 == lengthUs % minuteUs && 0 == DAY_US % lengthUs || 0 == lengthUs % DAY_US;
    }

    long endUs(final long startUs)
    {
        return months > 0 ? CalendarMonths.plus(startUs, months) : startUs + lengthUs;
    }

    /** How long after the first day of its month or week a candle starts; 0 unless holidays can explain it. */
    long delayUs(final long startUs)
    {
        final int days = months > 0 ? TimeZones.nearestDay(startUs).getDayOfMonth() - 1 :
            0 == lengthUs % UNITS_US.get('w') ? TimeZones.nearestDay(startUs).getDayOfWeek().getValue() - 1 : 0;
        return days <= CalendarMonths.MAX_SHIFT_DAYS ? days * DAY_US : 0;
    }

    /** A month or a week may begin on a late business day, and daylight saving time takes an hour from a candle. */
    long minGapUs()
    {
        if (months > 0 || 0 == lengthUs % UNITS_US.get('w'))
        {
            return (months > 0 ? CalendarMonths.shortestUs(months) : lengthUs) - CalendarMonths.MAX_SHIFT_DAYS * DAY_US;
        }
        return lengthUs > HOUR_US ? lengthUs - HOUR_US : lengthUs;
    }
}
