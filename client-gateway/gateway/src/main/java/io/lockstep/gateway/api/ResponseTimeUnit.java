package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiErrors;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The unit of the timestamps in a response, chosen by the header {@code X-MBX-TIME-UNIT}. */
enum ResponseTimeUnit
{
    MILLISECOND(TimeUnit.MILLISECONDS), MICROSECOND(TimeUnit.MICROSECONDS);

    private final TimeUnit unit;

    ResponseTimeUnit(final TimeUnit unit)
    {
        this.unit = unit;
    }

    /** Parses the header, ignoring case. An absent header (null) means milliseconds. */
    static ResponseTimeUnit of(final String header)
    {
        if (null == header)
        {
            return MILLISECOND;
        }
        final String name = header.trim().toUpperCase(Locale.ROOT);
        for (final ResponseTimeUnit unit : values())
        {
            if (unit.name().equals(name))
            {
                return unit;
            }
        }
        throw ApiErrors.badRequest(
            -1194, "Invalid value for time unit; expected either MICROSECOND or MILLISECOND.",
            "X-MBX-TIME-UNIT: must be MICROSECOND or MILLISECOND");
    }

    long of(final long timeNs)
    {
        return unit.convert(timeNs, TimeUnit.NANOSECONDS);
    }
}
