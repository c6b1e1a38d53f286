package io.lockstep.gateway.limits;

import io.lockstep.gateway.error.ApiException;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class QueryTimeLimiterTest
{
    private static final long LONG_NS = QueryTimeLimiter.FREE_NS + QueryTimeLimiter.BURST_NS / 2 + 1;

    private long nowNs;
    private long threadNs;
    private final QueryTimeLimiter limits = new QueryTimeLimiter(() -> nowNs, () -> threadNs);

    @Test
    void shouldNeverLimitShortQueries()
    {
        for (int i = 0; i < 10_000; i++)
        {
            limits.run(1, () -> threadNs += QueryTimeLimiter.FREE_NS);
        }

        assertEquals(10_000 * QueryTimeLimiter.FREE_NS, threadNs);
    }

    @Test
    void shouldRejectOnlyTheClientThatHasUsedItsShareUntilItHasWaited()
    {
        limits.run(1, () -> threadNs += LONG_NS);
        assertThrows(IllegalStateException.class, () -> limits.run(1, () ->
        {
            threadNs += 2 * LONG_NS;
            throw new IllegalStateException("a query that fails has used the thread too");
        }));
        threadNs = 0;

        final ApiException reject = assertThrows(ApiException.class, () -> limits.run(1, () -> threadNs += 1));
        limits.run(2, () -> threadNs += 10);
        nowNs += TimeUnit.SECONDS.toNanos(reject.retryAfterSeconds() - 1);
        assertThrows(ApiException.class, () -> limits.run(1, () -> threadNs += 1));
        nowNs += TimeUnit.SECONDS.toNanos(1);
        limits.run(1, () -> threadNs += 100);

        assertEquals(429, reject.httpStatus());
        assertEquals(110, threadNs);
    }
}
