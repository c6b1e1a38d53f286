package io.lockstep.gateway.limits;

import io.lockstep.gateway.error.ApiErrors;
import org.agrona.concurrent.EpochClock;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Limits the unfilled new orders of each account per 10 seconds and per UTC day. Thread-safe. */
public final class AccountOrderLimiter
{
    private final Map<Long, Usage> usages = new ConcurrentHashMap<>();
    private final RateLimits limits;
    private final EpochClock clock;

    /** The counters of one account, guarded by this object's monitor. */
    private static final class Usage
    {
        private final FixedWindowCounter tenSeconds = new FixedWindowCounter(TimeUnit.SECONDS.toMillis(10));
        private final FixedWindowCounter day = new FixedWindowCounter(TimeUnit.DAYS.toMillis(1));
    }

    /** An account's new orders in the current 10-second window and the current UTC day. */
    public record Counts(long inTenSeconds, long inDay)
    {
    }

    public AccountOrderLimiter(final RateLimits limits, final EpochClock clock)
    {
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * Counts new orders and returns the totals; with 0 orders it only reads the totals. Throws HTTP 429, and counts
     * none, if the orders would exceed a limit.
     *
     * @param filledOrders the orders that have had their first fill since the last call. They are subtracted from the
     *     counts first.
     */
    public Counts use(final long accountId, final int orders, final long filledOrders)
    {
        final long nowMs = clock.time();
        final Usage usage = usages.computeIfAbsent(accountId, (key) -> new Usage());
        synchronized (usage)
        {
            usage.tenSeconds.add(nowMs, -filledOrders);
            usage.day.add(nowMs, -filledOrders);
            require(usage.tenSeconds, limits.ordersPerTenSeconds(), orders, "10 SECOND", nowMs);
            require(usage.day, limits.ordersPerDay(), orders, "1 DAY", nowMs);
            return new Counts(usage.tenSeconds.add(nowMs, orders), usage.day.add(nowMs, orders));
        }
    }

    private static void require(
        final FixedWindowCounter window, final long limit, final int orders, final String span, final long nowMs)
    {
        if (RateLimits.NONE != limit && orders > 0 && window.count(nowMs) + orders > limit)
        {
            throw ApiErrors.tooManyOrders(limit, span, window.secondsLeft(nowMs));
        }
    }
}
