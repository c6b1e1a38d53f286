package io.lockstep.node.standby;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LagTrackerTest
{
    /** The polls are at times 1, 2 and 3, and the copy keeps up. See {@link ReportParser} for the notation. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a confirmed leader            | 2 | 2 | L4/4@100 F4/4@100; L4/4@100 F4/4@100
        an old report of its follower | 1 | 1 | L4/4@100 F4/4@100; L4/4@100 F4/4@100?
        a lone leader that commits    | 2 | 2 | L4/4@100; L4/4@200+; L4/4@300+
        one that commits no more      | 1 | 1 | L4/4@100 F4/4@100; L4/4@100
        one that commits old entries  | 1 | 1 | L4/4@100 F4/4@100; L4/4@100^; L4/4@200+^
        one that was out of reach     | 0 | 0 | L4/4@100; L4/4@200
        one that reports no tick      | 1 | 2 | L4/4@100~ F4/4@100~; L4/4@100~; L4/4@200+~
        the same, confirmed again     | 3 | 3 | L4/4@100~; L4/4@200+~; L4/4@300+~ F4/4@300~
        """)
    void shouldBeUpToDateOnlyWithALeaderThatHasAQuorum(
        final String name, final long completeNs, final long heldNs, final String polls)
    {
        final LagTracker lag = new LagTracker(0);
        long nowNs = 0;
        for (final String text : polls.split("; "))
        {
            final SitePoll poll = ReportParser.parse(text, ++nowNs);
            lag.onPoll(poll);
            lag.onCopied(poll.leader().commitPosition());
        }

        assertEquals(completeNs, lag.completeAtNs(), name);
        assertTrue(lag.holds(heldNs - 1), "the copy of the events waits for this");
        assertFalse(lag.holds(heldNs), name);
    }
}
