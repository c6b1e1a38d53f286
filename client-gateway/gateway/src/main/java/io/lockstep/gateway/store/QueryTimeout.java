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

    QueryTimeout(final NanoClock clock)
    {
        this.clock = clock;
        this.beginNs = clock.nanoTime();
    }

    void check()
    {
        if (clock.nanoTime() - beginNs > TimeUnit.SECONDS.toNanos(SECONDS))
        {
            throw ApiErrors.tooFarBack("looking this up took more than " + SECONDS +
                " s; send startTime and endTime, or a smaller limit");
        }
    }
}
