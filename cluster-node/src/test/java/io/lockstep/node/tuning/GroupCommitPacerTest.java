package io.lockstep.node.tuning;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static io.lockstep.node.tuning.GroupCommitPacer.ROUNDS_PER_INTERVAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GroupCommitPacerTest
{
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_INTERVAL_NS = 10 * MS;
    private static final int MANY_ROUNDS = 200;
    private static final double TOLERANCE_NS = MS / 100.0;

    private long nowNs;
    private long position;
    private final GroupCommitPacer pacer = new GroupCommitPacer(MAX_INTERVAL_NS, () -> nowNs);

    @Test
    void shouldFollowTheDurationOfRoundsUpToItsLimit()
    {
        runRounds(MANY_ROUNDS, MS);
        assertEquals(ROUNDS_PER_INTERVAL * MS, pacer.intervalNs(), TOLERANCE_NS);
        runRounds(MANY_ROUNDS, 50 * MS);
        assertEquals(MAX_INTERVAL_NS, pacer.intervalNs());
        runRounds(MANY_ROUNDS, MS / 2);
        assertEquals(ROUNDS_PER_INTERVAL * MS / 2.0, pacer.intervalNs(), TOLERANCE_NS);
    }

    @Test
    void shouldHardlyNoticeOneStall()
    {
        runRounds(MANY_ROUNDS, MS);
        runRounds(1, 5_000 * MS);
        assertTrue(pacer.intervalNs() < 2 * ROUNDS_PER_INTERVAL * MS, pacer.intervalNs() + " ns");
    }

    @Test
    void shouldTimeRoundsThatOverlap()
    {
        for (int i = 0; i < 2 * MANY_ROUNDS; i++)
        {
            position++;
            pacer.onPositions(position + 2, position);
            assertTrue(pacer.isConsumerBusy());
            nowNs += MS;
        }
        assertEquals(ROUNDS_PER_INTERVAL * 2 * MS, pacer.intervalNs(), TOLERANCE_NS);
    }

    @Test
    void shouldForgetTheRoundOfALostLeadership()
    {
        pacer.onPositions(100, 0);
        pacer.onPositions(-1, 0);
        assertFalse(pacer.isConsumerBusy());
        nowNs += 5_000 * MS;
        pacer.onPositions(-1, 100);
        assertEquals(0, pacer.intervalNs());
    }

    private void runRounds(final int count, final long roundNs)
    {
        for (int i = 0; i < count; i++)
        {
            pacer.onPositions(position + 1, position);
            assertTrue(pacer.isConsumerBusy());
            nowNs += roundNs;
            position++;
            pacer.onPositions(position, position);
            assertFalse(pacer.isConsumerBusy());
            // The time between rounds must not count.
            nowNs += 7 * MS;
        }
    }
}
