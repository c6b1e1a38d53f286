package io.lockstep.aeronpatch;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OrderedNominationDelayTest
{
    private static final int DRAWS = 1_000;

    private final AtomicLong electionCount = new AtomicLong(1);

    private double draw(final int memberId)
    {
        return new OrderedNominationDelay(memberId, electionCount::get).nextDouble();
    }

    @Test
    void shouldLetLowerMembersGoFirst()
    {
        assertEquals(0, draw(0));
        assertEquals(0.1, draw(1));
        assertEquals(0.2, draw(2));
        assertTrue(draw(Integer.MAX_VALUE) < 1, "Aeron's longest wait");
    }

    @Test
    void shouldLetAPreferredMemberGoFirstInOneElection()
    {
        final OrderedNominationDelay other = new OrderedNominationDelay(0, electionCount::get);
        final OrderedNominationDelay preferred = new OrderedNominationDelay(2, electionCount::get);
        other.prefer(2);
        preferred.prefer(2);
        electionCount.incrementAndGet();
        assertTrue(preferred.nextDouble() < other.nextDouble());
        electionCount.incrementAndGet();
        assertTrue(other.nextDouble() < preferred.nextDouble());
    }

    @Test
    void shouldWaitForMemberZeroOnlyInTheFirstElectionOfANewCluster()
    {
        assertEquals(0.1, new OrderedNominationDelay(1, electionCount::get).withoutLog(false).nextDouble());
        final OrderedNominationDelay order = new OrderedNominationDelay(1, electionCount::get).withoutLog(true);
        assertTrue(order.nextDouble() > 1);
        electionCount.incrementAndGet();
        assertEquals(0.1, order.nextDouble());
    }

    @Test
    void shouldLeaveItToChanceWhenTheFirstWasNotElected()
    {
        final OrderedNominationDelay order = new OrderedNominationDelay(0, electionCount::get);
        assertEquals(0, order.nextDouble());
        assertTrue(
            IntStream.range(0, DRAWS).mapToDouble((i) -> order.nextDouble()).anyMatch((wait) -> wait > 0.5),
            "others can go first");
    }

    @Test
    void shouldKeepTheOrderInElectionsThatFollowAtOnce()
    {
        final OrderedNominationDelay order = new OrderedNominationDelay(1, electionCount::get);
        for (int election = 0; election < DRAWS; election++)
        {
            assertEquals(0.1, order.nextDouble());
            electionCount.incrementAndGet();
        }
    }
}
