package io.lockstep.settlement;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SettlementAckAgeTrackerTest
{
    private final SettlementAckAgeTracker age = new SettlementAckAgeTracker();

    @Test
    void shouldTellTheAgeOfWhatWasAcknowledged()
    {
        age.received(10, 1_000);
        age.received(20, 2_000);
        age.received(20, 2_000);
        age.received(30, 3_000);
        assertEquals(SettlementAckAgeTracker.UNKNOWN, age.ageMs(9_000), "nothing was acknowledged");
        age.acknowledged(9);
        assertEquals(SettlementAckAgeTracker.UNKNOWN, age.ageMs(9_000), "it came before the first time that is known");
        age.acknowledged(20);
        assertEquals(7_000, age.ageMs(9_000));
        age.acknowledged(29);
        assertEquals(7_000, age.ageMs(9_000));
        age.acknowledged(30);
        assertEquals(0, age.ageMs(2_500), "the nodes' clock is ahead");
    }

    @Test
    void shouldNoteNoMoreThanAnHourWhileAStoreIsDown()
    {
        for (int second = 1; second <= 100_000; second++)
        {
            age.received(second, second * 1_000L);
        }
        age.acknowledged(100_000);
        assertEquals(100_000_000 - 3_600_000, age.ageMs(100_000_000));
        age.received(100_001, 100_001_000);
        age.acknowledged(100_001);
        assertEquals(0, age.ageMs(100_001_000), "right again with the next one");
    }
}
