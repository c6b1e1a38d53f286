package io.lockstep.deploy.checker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class RunCountersTest
{
    @Test
    void shouldMissEachKindOfRequestAndFaultUntilItHasHappened()
    {
        final RunCounters tally = new RunCounters();
        final Request request = new Story().request(Protocol.KAFKA, RequestKind.DEPOSIT, false, 0);
        tally.onAnswer(request, ActionResult.rejected("UNKNOWN_ACCOUNT"));
        assertTrue(tally.missing().containsAll(List.of("DEPOSIT over KAFKA", "leader killed", "copies")));

        tally.onAnswer(request, Story.success(false));
        tally.add(Fault.LEADER_KILLED, 1);
        assertFalse(tally.missing().contains("DEPOSIT over KAFKA"));
        assertFalse(tally.missing().contains("leader killed"));
        assertTrue(tally.missing().containsAll(List.of("DEPOSIT over SBE", "gateway killed")));
    }
}
