package io.lockstep.node.standby;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LagTrackerTest
{
    /** The copy holds all that is reported. See {@link ReportParser} for the notation. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a confirmed leader         | true  | L4/4@100 F4/4@100; L4/4@100 F4/4@100
        a lone leader that commits | true  | L4/4@100; L4/4@200+
        one that commits no more   | false | L4/4@100 F4/4@100; L4/4@100
        one that was out of reach  | false | L4/4@100+; L4/4@200
        """)
    void shouldBeUpToDateOnlyWithALeaderThatHasAQuorum(final String name, final boolean expected, final String polls)
    {
        final LagTracker lag = new LagTracker(0);
        long nowNs = 0;
        for (final String text : polls.split("; "))
        {
            final SitePoll poll = ReportParser.parse(text, ++nowNs);
            lag.onLeaderReport(poll.leader(), poll.hasQuorum(poll.leader()));
            lag.onCopied(poll.leader().commitPosition());
        }

        assertEquals(expected, lag.holds(nowNs - 1), name);
    }
}
