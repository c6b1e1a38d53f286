package io.lockstep.node.standby;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SilenceDetectorTest
{
    /** Three nodes are polled once a second, and the promotion starts after the first poll. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        before the next poll        | false | none
        a lost site                 | true  | none; none
        a lost first poll           | false | L4/4@1; none
        a minority in an election   | true  | none; E4/4@1
        a majority in an election   | false | none; E4/4@1 E4/4@1
        only the leader             | false | none; L4/4@1
        a leader that misses polls  | false | none; L4/4@1; none; none; none
        a leader that has gone away | true  | none; L4/4@1; none; none; none; none
        """)
    void shouldGiveUpOnlyIfNoLeaderIsToBeExpected(final String name, final boolean expected, final String polls)
    {
        final SilenceDetector detector = new SilenceDetector(3, 1);
        boolean isSilent = false;
        long nowNs = 0;
        for (final String poll : polls.split("; "))
        {
            isSilent |= detector.isSilent(nowNs, "none".equals(poll) ? List.of() : ReportParser.parse(poll, nowNs));
            nowNs += TimeUnit.SECONDS.toNanos(1);
        }

        assertEquals(expected, isSilent, name);
    }
}
