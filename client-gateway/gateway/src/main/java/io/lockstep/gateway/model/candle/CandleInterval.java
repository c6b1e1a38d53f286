package io.lockstep.gateway.model.candle;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;

/**
 * A candle length. Months are calendar months, and weeks begin on Monday. All other intervals are aligned to the epoch.
 */
public enum CandleInterval
{
    SECOND_1("1s", TimeUnit.SECONDS, 1),
    MINUTE_1("1m", TimeUnit.MINUTES, 1),
    MINUTE_3("3m", TimeUnit.MINUTES, 3),
    MINUTE_5("5m", TimeUnit.MINUTES, 5),
    MINUTE_15("15m", TimeUnit.MINUTES, 15),
    MINUTE_30("30m", TimeUnit.MINUTES, 30),
    HOUR_1("1h", TimeUnit.HOURS, 1),
    HOUR_2("2h", TimeUnit.HOURS, 2),
    HOUR_4("4h", TimeUnit.HOURS, 4),
    HOUR_6("6h", TimeUnit.HOURS, 6),
    HOUR_8("8h", TimeUnit.HOURS, 8),
    HOUR_12("12h", TimeUnit.HOURS, 12),
    DAY_1("1d", TimeUnit.DAYS, 1),
    DAY_3("3d", TimeUnit.DAYS, 3),
    WEEK_1("1w", TimeUnit.DAYS, 7),
    MONTH_1("1M", TimeUnit.DAYS, 0);

    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    /** The first Monday after the epoch. */
    private static final long MONDAY_MS = 4 * DAY_MS;

    private final String code;
    private final long lengthMs;

    CandleInterval(final String code, final TimeUnit unit, final int count)
    {
        this.code = code;
        this.lengthMs = unit.toMillis(count);
    }

    /** Returns the interval with a Binance API code such as 15m, or null. 1m is a minute and 1M a month. */
    public static CandleInterval of(final String code)
    {
        for (final CandleInterval interval : values())
        {
            if (interval.code.equals(code))
            {
                return interval;
            }
        }
        return null;
    }

    /** The Binance API code, such as 15m. */
    public String code()
    {
        return code;
    }

    /**
     * Returns the open time of the candle that contains a time. {@code offsetMs} is the time zone's offset from UTC.
     */
    public long beginOf(final long timeMs, final long offsetMs)
    {
        final long localMs = timeMs + offsetMs;
        if (MONTH_1 == this)
        {
            return monthOf(localMs).toEpochDay() * DAY_MS - offsetMs;
        }
        return timeMs - Math.floorMod(WEEK_1 == this ? localMs - MONDAY_MS : localMs, lengthMs);
    }

    /**
     * Returns the open time {@code count} candles after the one that opens at {@code beginMs}; a negative count goes
     * back.
     */
    public long shift(final long beginMs, final long count, final long offsetMs)
    {
        return MONTH_1 == this ?
            monthOf(beginMs + offsetMs).plusMonths(count).toEpochDay() * DAY_MS - offsetMs :
            beginMs + count * lengthMs;
    }

    /** Whether candles of this interval can be merged exactly from epoch-aligned candles of length {@code partMs}. */
    boolean isMadeOf(final long partMs, final long offsetMs)
    {
        return 0 == offsetMs % partMs && 0 == (MONTH_1 == this ? DAY_MS : lengthMs) % partMs;
    }

    private static LocalDate monthOf(final long localMs)
    {
        return LocalDate.ofInstant(Instant.ofEpochMilli(localMs), ZoneOffset.UTC).withDayOfMonth(1);
    }
}
