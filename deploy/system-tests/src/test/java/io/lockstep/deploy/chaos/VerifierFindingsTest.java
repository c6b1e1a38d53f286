package io.lockstep.deploy.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class VerifierFindingsTest
{
    private static final String ALL = "ok    all: 30 checks, 4003 events, 900 ms (nodes 1, kafka 2, cql 3)";

    @Test
    void shouldFindNoneWhereTheVerifierFoundNone()
    {
        final VerifierFindings damage = VerifierFindings.in(List.of(
            "ok    kafka engine.outputs: 8007 checked, 0 repeats",
            "ok    kafka balance.events: 9000 checked, 0 repeats, all that is retained", ALL));
        assertTrue(damage.isNone());
        assertEquals("4003 events, lost 0, doubled 0, rows that differ 0", damage.toString());
    }

    @Test
    void shouldAddUpWhatIsLostDoubledAndDifferent()
    {
        final VerifierFindings damage = VerifierFindings.in(List.of(
            "FAIL  kafka engine.outputs: 8007 checked, 3 repeats, 12 missing, 1 wrong: event 20 where 8 should be",
            "ok    kafka balance.events: 9000 checked, 2 repeats, all that is retained",
            "FAIL  cql orders: 900 checked, 4 wrong: order 7 is NEW", ALL));
        assertFalse(damage.isNone());
        assertEquals("4003 events, lost 12, doubled 5, rows that differ 5", damage.toString());
    }

    @Test
    void shouldNotTakeSilenceForSuccess()
    {
        assertFalse(VerifierFindings.in(List.of()).isNone());
        assertFalse(VerifierFindings.in(List.of("FAIL  verify: java.lang.IllegalStateException")).isNone());
    }

    @Test
    void shouldTellAStoreThatCouldNotBeReadFromOneThatIsWrong()
    {
        assertTrue(VerifierFindings.isUnread(
            List.of("FAIL  cql readable: 0 checked, 1 wrong: no session with the store")));
        assertFalse(VerifierFindings.isUnread(List.of("FAIL  cql orders: 900 checked, 4 wrong: order 7 is NEW", ALL)));
    }
}
