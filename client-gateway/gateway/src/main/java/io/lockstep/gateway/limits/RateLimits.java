package io.lockstep.gateway.limits;

/**
 * The gateway's configured rate limits. {@link #NONE} disables a limit.
 *
 * @param weightPerMinute request weight per IP address.
 * @param ordersPerTenSeconds new orders per account.
 * @param ordersPerDay new orders per account.
 * @param fillsPerSecond fills per account, as {@link FillRateLimiter} counts them.
 */
public record RateLimits(long weightPerMinute, long ordersPerTenSeconds, long ordersPerDay, long fillsPerSecond)
{
    public static final long NONE = 0;
    public static final RateLimits UNLIMITED = new RateLimits(NONE, NONE, NONE, NONE);
}
