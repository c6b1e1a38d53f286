package io.lockstep.gateway.api;

/**
 * The range from {@code startTime} to {@code endTime}, both inclusive. An end in milliseconds includes that whole
 * millisecond.
 *
 * @param startNs since the epoch; {@link #NO_START} if absent.
 * @param endNs since the epoch; {@code Long.MAX_VALUE} if absent.
 */
public record TimeRange(long startNs, long endNs)
{
    static final long NO_START = -1;

    /** Reads both parameters, in milliseconds or microseconds. */
    public static TimeRange of(final Params params)
    {
        return new TimeRange(params.optionalTimeNs("startTime", NO_START), params.optionalEndTimeNs("endTime"));
    }

    /** A query with a start returns the oldest entries; one without returns the newest. */
    public boolean hasStart()
    {
        return NO_START != startNs;
    }

    /** Whether either parameter was sent. */
    public boolean isLimited()
    {
        return hasStart() || Long.MAX_VALUE != endNs;
    }
}
