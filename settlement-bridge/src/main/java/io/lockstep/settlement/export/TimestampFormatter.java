package io.lockstep.settlement.export;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats timestamps for regulatory records: UTC, with microseconds. */
public final class TimestampFormatter
{
    private static final long SECOND_NS = 1_000_000_000;
    private static final DateTimeFormatter FORMAT =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private TimestampFormatter()
    {
    }

    public static String text(final long epochNs)
    {
        return FORMAT.format(Instant.ofEpochSecond(epochNs / SECOND_NS, epochNs % SECOND_NS));
    }
}
