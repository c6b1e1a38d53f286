package io.lockstep.market.file;

import java.time.LocalDate;
import java.util.concurrent.TimeUnit;

/** What holds for every time zone, for files that do not name theirs. */
final class TimeZones
{
    static final long MAX_OFFSET_US = TimeUnit.HOURS.toMicros(14);
    /** Every offset is a multiple of this, even Nepal's 5:45. */
    static final long STEP_US = TimeUnit.MINUTES.toMicros(15);

    private TimeZones()
    {
    }

    /** The day that begins at this time in some zone. */
    static LocalDate nearestDay(final long timeUs)
    {
        return LocalDate.ofEpochDay(Math.floorDiv(timeUs + MAX_OFFSET_US, TimeUnit.DAYS.toMicros(1)));
    }
}
