package io.lockstep.gateway.limits;

import io.lockstep.gateway.ApiErrors;
import org.agrona.concurrent.NanoClock;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket for the processor time that each client's queries take of the read model's thread. Most queries are
 * short and free. Those that grow with an account, such as a page out of a million open orders, are not. Only the read
 * model's thread calls it.
 */
public final class ReadTimeLimits
{
    static final long FREE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** A client earns a nanosecond of the thread in this many. */
    static final long SHARE = 100;
    static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final DebtTable debts = new DebtTable();
    private final NanoClock clock;
    private final NanoClock threadClock;

    /** Limits by the processor time of the calling thread, which leaves out pauses that are not the client's doing. */
    public ReadTimeLimits()
    {
        this(System::nanoTime, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }

    ReadTimeLimits(final NanoClock clock, final NanoClock threadClock)
    {
        this.clock = clock;
        this.threadClock = threadClock;
    }

    /**
     * Run a query, or throw 429 while the client has used more than its share.
     *
     * @param clientId that asks.
     * @param query    to run.
     */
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
