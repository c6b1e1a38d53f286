package io.lockstep.gateway.limits;

import io.lockstep.gateway.error.ApiErrors;
import org.agrona.concurrent.EpochClock;

import java.util.concurrent.TimeUnit;

/**
 * Limits the fills of each account's very large orders with a token bucket. An order is one command, so all other users
 * wait while it is matched. The fill count is known only after matching, so an order that exceeds the limit still
 * executes, and the account's later orders are rejected. Thread-safe.
 */
public final class FillRateLimiter
{
    /** Fills per command that are not charged; equals the maximum number of slices of one iceberg order. */
    static final int FREE_FILLS = 100;
    static final long BURST_NS = TimeUnit.SECONDS.toNanos(40);

    private final TokenBucketTable debts = new TokenBucketTable();
    private final long fillsPerSecond;
    private final EpochClock clock;

    /** A limit of {@link RateLimits#NONE} disables the limiter. */
    public FillRateLimiter(final long fillsPerSecond, final EpochClock clock)
    {
        this.fillsPerSecond = fillsPerSecond;
        this.clock = clock;
    }

    /** Throws HTTP 429 while the account is over its fill limit. */
    public synchronized void require(final long accountId)
    {
        final long excessNs = debts.debtNs(accountId, nowNs()) - BURST_NS;
        if (excessNs > 0)
        {
            throw ApiErrors.tooManyFills(fillsPerSecond, FREE_FILLS, TimeUnit.NANOSECONDS.toSeconds(excessNs) + 1);
        }
    }

    /** Charges the fills of one command. */
    public void charge(final long accountId, final int fills)
    {
        if (fills > FREE_FILLS && RateLimits.NONE != fillsPerSecond)
        {
            synchronized (this)
            {
                debts.add(accountId, nowNs(), TimeUnit.SECONDS.toNanos(fills - FREE_FILLS) / fillsPerSecond);
            }
        }
    }

    private long nowNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(clock.time());
    }
}
