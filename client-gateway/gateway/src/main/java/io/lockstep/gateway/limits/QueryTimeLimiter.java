package io.lockstep.gateway.limits;

import io.lockstep.gateway.error.ApiErrors;
import org.agrona.concurrent.NanoClock;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/**
 * Limits the CPU time that each client's queries use on the read model's thread, with a token bucket. Short queries are
 * free. Queries that grow with the account, such as a page out of a million open orders, are charged. Confined to the
 * read model's thread.
 */
public final class QueryTimeLimiter
{
    static final long FREE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** A client may use 1/SHARE of the thread's time. */
    static final long SHARE = 100;
    static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final TokenBucketTable debts = new TokenBucketTable();
    private final NanoClock clock;
    private final NanoClock threadClock;

    /** Measures thread CPU time, so that clients are not charged for GC pauses or preemption. */
    public QueryTimeLimiter()
    {
        this(System::nanoTime, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }

    QueryTimeLimiter(final NanoClock clock, final NanoClock threadClock)
    {
        this.clock = clock;
        this.threadClock = threadClock;
    }

    /** Runs a query and charges its CPU time. Throws HTTP 429 while the client is over its share. */
    public void run(final long clientId, final Runnable query)
    {
        final long nowNs = clock.nanoTime();
        final long debtNs = debts.debtNs(clientId, nowNs);
        if (debtNs > BURST_NS * SHARE)
        {
            throw ApiErrors.tooMuchReadTime(SHARE, TimeUnit.NANOSECONDS.toSeconds(debtNs - BURST_NS * SHARE) + 1);
        }
        final long beginNs = threadClock.nanoTime();
        try
        {
            query.run();
        }
        finally
        {
            final long excessNs = threadClock.nanoTime() - beginNs - FREE_NS;
            if (excessNs > 0)
            {
                debts.add(clientId, nowNs, excessNs * SHARE);
            }
        }
    }
}
