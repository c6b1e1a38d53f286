package io.lockstep.gateway.limits;

/**
 * How much may be asked for. Immutable.
 *
 * @param weightPerMinute     request weight of one address; {@link #NONE} for any.
 * @param ordersPerTenSeconds new orders of one account; {@link #NONE} for any.
 * @param ordersPerDay        new orders of one account; {@link #NONE} for any.
 * @param fillsPerSecond      of one account, as {@link FillLimits} counts them; {@link #NONE} for any.
 */
public record RateLimits(long weightPerMinute, long ordersPerTenSeconds, long ordersPerDay, long fillsPerSecond)
{
    /** No limit. */
    public static final long NONE = 0;
    /** Nobody is held to anything. */
    public static final RateLimits UNLIMITED = new RateLimits(NONE, NONE, NONE, NONE);
}
