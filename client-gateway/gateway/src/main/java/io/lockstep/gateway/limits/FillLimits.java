package io.lockstep.gateway.limits;

import io.lockstep.gateway.ApiErrors;
import org.agrona.concurrent.EpochClock;

import java.util.concurrent.TimeUnit;

/**
 * A token bucket for the fills of each account's very large orders. An order is one command, so all other users wait
 * for its fills. Their number is known only afterwards: the order is applied, and the next ones meet the limit.
 * Thread-safe.
 */
public final class FillLimits
{
    /** As many as one iceberg has parts. */
    static final int FREE_FILLS = 100;
    static final long BURST_NS = TimeUnit.SECONDS.toNanos(40);

    private final DebtTable debts = new DebtTable();
    private final long fillsPerSecond;
    private final EpochClock clock;

    /** With {@link RateLimits#NONE} nothing is rejected. */
    public FillLimits(final long fillsPerSecond, final EpochClock clock)
    {
        this.fillsPerSecond = fillsPerSecond;
        this.clock = clock;
    }

    /** Throws 429 while the account has used more than its share. */
    public synchronized void require(final long accountId)
    {
        final long excessNs = debts.debtNs(accountId, nowNs()) - BURST_NS;
        if (excessNs > 0)
        {
            throw ApiErrors.tooManyFills(fillsPerSecond, FREE_FILLS, TimeUnit.NANOSECONDS.toSeconds(excessNs) + 1);
        }
    }

    /** Counts the fills of one command. */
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
