package io.lockstep.market.file;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** The time range of one symbol's rows in one text. It checks their order. Single-threaded. */
final class Segment
{
    private static final long DEFAULT_CANDLE_US = TimeUnit.MINUTES.toMicros(1);

    private final FileFormat format;
    private final MarketRow first;
    private MarketRow last;
    private long minGapUs = Long.MAX_VALUE;
    private long maxLengthUs;

    Segment(final FileFormat format, final MarketRow first)
    {
        this.format = format;
        this.first = first;
    }

    static Instant instant(final long timeUs)
    {
        return Instant.EPOCH.plus(timeUs, ChronoUnit.MICROS);
    }

    void add(final MarketRow row)
    {
        if (null != last)
        {
            final long gapUs = row.timeUs() - last.timeUs();
            if (gapUs < 0)
            {
                throw row.failure("time " + instant(row.timeUs()) + " is before " + instant(last.timeUs()) +
                    " of line " + last.line() + "; sort the rows by time, oldest first");
            }
            if (0 == gapUs && hasCandles())
            {
                throw row.failure("line " + last.line() + " already has the candle of " + instant(row.timeUs()));
            }
            minGapUs = Math.min(minGapUs, gapUs);
        }
        maxLengthUs = Math.max(maxLengthUs, row.lengthUs());
        last = row;
    }

    void requireAfter(final Segment previous)
    {
        if (first.timeUs() < previous.endUs() || first.timeUs() == previous.first.timeUs())
        {
            throw first.failure(first.symbol() + " at " + instant(first.timeUs()) + " overlaps " +
                previous.first.fileName() + ", which ends at " + instant(previous.endUs()));
        }
    }

    FileFormat format()
    {
        return format;
    }

    MarketRow first()
    {
        return first;
    }

    long lastLine()
    {
        return last.line();
    }

    long endUs()
    {
        return last.timeUs() + candleUs();
    }

    /** The length of each candle, from the close times or the smallest gap; 0 for trades. */
    long candleUs()
    {
        if (!hasCandles())
        {
            return 0;
        }
        if (maxLengthUs > 0)
        {
            return Math.min(maxLengthUs, minGapUs);
        }
        return Long.MAX_VALUE == minGapUs ? DEFAULT_CANDLE_US : minGapUs;
    }

    private boolean hasCandles()
    {
        return format.layout().hasCandles();
    }
}
