package io.lockstep.gateway.fix;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Converts UTCTimestamp values. */
final class UtcTimestamps
{
    static final long MALFORMED = Long.MIN_VALUE;

    private static final String LONGEST = "00000000-00:00:00.000000000";
    private static final int SECONDS_LENGTH = 17;
    private static final int MICROS_LENGTH = 24;
    private static final int MICROS_PER_SECOND = 1_000_000;
    private static final int LEAP_SECOND = 60;

    private UtcTimestamps()
    {
    }

    /** Takes 0, 3, 6 or 9 decimals. Returns epoch microseconds, or {@link #MALFORMED}. */
    static long parseUs(final String text)
    {
        final int decimals = text.length() - SECONDS_LENGTH - 1;
        if (-1 != decimals && 3 != decimals && 6 != decimals && 9 != decimals)
        {
            return MALFORMED;
        }
        for (int i = 0; i < text.length(); i++)
        {
            final char c = text.charAt(i);
            if ('0' == LONGEST.charAt(i) ? c < '0' || c > '9' : c != LONGEST.charAt(i))
            {
                return MALFORMED;
            }
        }
        final int micros = -1 == decimals ? 0 :
            3 == decimals ? number(text, 18, 21) * 1_000 : number(text, 18, MICROS_LENGTH);
        final int second = number(text, 15, SECONDS_LENGTH);
        try
        {
            return LocalDateTime.of(
                number(text, 0, 4), number(text, 4, 6), number(text, 6, 8), number(text, 9, 11), number(text, 12, 14),
                LEAP_SECOND == second ? second - 1 : second).toEpochSecond(ZoneOffset.UTC) * MICROS_PER_SECOND + micros;
        }
        catch (final DateTimeException ex)
        {
            return MALFORMED;
        }
    }

    /** FIX 4.4 allows milliseconds at most; Binance always sends microseconds. */
    static void append(final StringBuilder text, final long epochUs, final FixProfile profile)
    {
        final LocalDateTime time =
            LocalDateTime.ofEpochSecond(Math.floorDiv(epochUs, MICROS_PER_SECOND), 0, ZoneOffset.UTC);
        final int micros = Math.floorMod(epochUs, MICROS_PER_SECOND);
        digits(text, time.getYear() * 10_000 + time.getMonthValue() * 100 + time.getDayOfMonth(), 10_000_000);
        digits(text.append('-'), time.getHour(), 10);
        digits(text.append(':'), time.getMinute(), 10);
        digits(text.append(':'), time.getSecond(), 10);
        digits(text.append('.'), micros / 1_000, 100);
        if (FixProfile.BINANCE == profile)
        {
            digits(text, micros % 1_000, 100);
        }
    }

    private static void digits(final StringBuilder text, final int value, final int firstPlace)
    {
        for (int place = firstPlace; place > 0; place /= 10)
        {
            text.append((char)('0' + value / place % 10));
        }
    }

    private static int number(final String text, final int begin, final int end)
    {
        return Integer.parseInt(text, begin, end, 10);
    }
}
