package io.lockstep.benchmarks.settlement;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TradeLatencyTrackerTest
{
    private final TradeLatencyTracker ages = new TradeLatencyTracker(100);

    @Test
    void shouldCountFromWhenATradeWasDueToTheFirstLookThatFindsIt()
    {
        ages.made(10, 1_000);
        ages.made(13, 2_000);
        ages.made(16, 3_000);

        ages.stored(9, 4_000);
        assertEquals(3, ages.missing());
        ages.stored(15, 5_000);
        assertEquals(1, ages.missing());
        assertEquals(3_000, ages.at(50), 3);
        assertEquals(4_000, ages.at(100), 4);

        ages.stored(16, 10_000);
        assertEquals(0, ages.missing());
        assertEquals(7_000, ages.at(100), 7);
    }

    @Test
    void shouldCountEachTradeOnce()
    {
        ages.made(1, 0);
        ages.stored(1, 1_000);
        ages.stored(1, 9_000);
        assertEquals(1_000, ages.at(100), 1);
    }
}
