package io.lockstep.gateway.limits;

import io.lockstep.gateway.json.JsonWriter;

/**
 * A rate limit in Binance's terms, and how much of it is used.
 *
 * @param limit {@link RateLimits#NONE} for no limit.
 */
public record RateUsage(String type, String interval, int intervalNum, long limit, long count)
{
    public static RateUsage ofWeight(final long limit, final long count)
    {
        return new RateUsage("REQUEST_WEIGHT", "MINUTE", 1, limit, count);
    }

    public static RateUsage ofOrdersInTenSeconds(final long limit, final long count)
    {
        return new RateUsage("ORDERS", "SECOND", 10, limit, count);
    }

    public static RateUsage ofOrdersInDay(final long limit, final long count)
    {
        return new RateUsage("ORDERS", "DAY", 1, limit, count);
    }

    /** Picks the stricter limit, which is the one that a client must observe. */
    public RateUsage or(final long otherLimit, final long otherCount)
    {
        final boolean isOther = RateLimits.NONE != otherLimit && (RateLimits.NONE == limit || otherLimit < limit);
        return isOther ? new RateUsage(type, interval, intervalNum, otherLimit, otherCount) : this;
    }

    /** Writes an object, or nothing if there is no limit. */
    public void write(final JsonWriter json, final boolean hasCount)
    {
        if (RateLimits.NONE != limit)
        {
            json.beginObject().field("rateLimitType", type)
                .field("interval", interval)
                .field("intervalNum", intervalNum)
                .field("limit", limit);
            if (hasCount)
            {
                json.field("count", count);
            }
            json.endObject();
        }
    }
}
