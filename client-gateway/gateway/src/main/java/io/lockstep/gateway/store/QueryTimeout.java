package io.lockstep.gateway.store;

import io.lockstep.gateway.error.ApiErrors;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/** The timeout of one history query, which may span many CQL requests. */
final class QueryTimeout
{
    private static final long SECONDS = 10;

    private final NanoClock clock;
    private final long beginNs;
    private final String advice;

    QueryTimeout(final NanoClock clock)
    {
        this(clock, "send startTime and endTime, or a smaller limit");
    }

    /** @param advice what the client can do instead. */
    QueryTimeout(final NanoClock clock, final String advice)
    {
        this.advice = advice;
        this.clock = clock;
        this.beginNs = clock.nanoTime();
    }

    void check()
    {
        if (clock.nanoTime() - beginNs > TimeUnit.SECONDS.toNanos(SECONDS))
        {
            throw ApiErrors.tooFarBack("looking this up took more than " + SECONDS + " s; " + advice);
        }
    }
}
