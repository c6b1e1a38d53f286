package io.lockstep.service.status;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ServiceCountersTest
{
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    /** A node that started in the middle of a minute must show the places that the others show. */
    @Test
    void shouldCompareNodesAtTheSamePlaces()
    {
        final ServiceCounters early = new ServiceCounters();
        final ServiceCounters late = new ServiceCounters();
        early.onTick(10 * MINUTE_NS, 1, 101);
        early.onTick(10 * MINUTE_NS + 1, 2, 102);
        late.onTick(10 * MINUTE_NS + 2, 3, 103);
        assertEquals(0, late.comparedEventSeq());
        for (final ServiceCounters counters : new ServiceCounters[]{early, late})
        {
            counters.onTick(11 * MINUTE_NS + 5, 4, 104);
            counters.onTick(11 * MINUTE_NS + 6, 5, 105);
            assertEquals(4, counters.comparedEventSeq());
            assertEquals(104, counters.comparedChainHash());
            assertEquals(11 * MINUTE_NS + 6, counters.tickTimeNs());
        }
    }
}
