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

    /** A month may begin on a late business day, and a day has 23 hours where daylight saving time begins. */
    long minGapUs()
    {
        if (months > 0)
        {
            return CalendarMonths.shortestUs(months) - CalendarMonths.MAX_SHIFT_DAYS * DAY_US;
        }
        return lengthUs >= DAY_US ? lengthUs - HOUR_US : lengthUs;
    }
}
