package io.lockstep.deploy.checker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class RunCountersTest
{
    @Test
    void shouldMissEachKindOfRequestAndOutcomeUntilItHasHappened()
    {
        final RunCounters tally = new RunCounters();
        final Request request = new Story().request(Protocol.KAFKA, RequestKind.DEPOSIT, false, 0);
        tally.onAnswer(request, ActionResult.rejected("UNKNOWN_ACCOUNT"));
        assertTrue(tally.missing(true).containsAll(List.of("DEPOSIT over KAFKA", "sbe resends", "copies")));

        tally.onAnswer(request, Story.success(false));
        tally.add(RunCounters.Note.COPIES, 1);
        assertFalse(tally.missing(true).contains("DEPOSIT over KAFKA"));
        assertFalse(tally.missing(true).contains("copies"));
        assertTrue(tally.missing(true).containsAll(List.of("DEPOSIT over SBE", "sbe resends")));
        assertFalse(tally.missing(false).contains("sbe resends"));
    }
}
