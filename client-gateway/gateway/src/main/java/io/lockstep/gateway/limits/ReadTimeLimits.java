package io.lockstep.gateway.limits;

import io.lockstep.gateway.ApiErrors;
import org.agrona.concurrent.NanoClock;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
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

    private static final int MAX_CLIENTS = 4_096;

    /** When each client's debt is paid off. */
    private final Map<Long, Long> paidAtNs = new HashMap<>();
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
        final long debtNs = Math.max(0, paidAtNs.getOrDefault(clientId, nowNs) - nowNs);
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
                if (paidAtNs.size() >= MAX_CLIENTS)
                {
                    paidAtNs.values().removeIf((timeNs) -> timeNs - nowNs <= 0);
                }
                paidAtNs.put(clientId, nowNs + debtNs + excessNs * SHARE);
            }
        }
    }
}
