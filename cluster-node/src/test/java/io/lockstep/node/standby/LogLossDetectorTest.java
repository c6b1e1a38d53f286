package io.lockstep.node.standby;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LogLossDetectorTest
{
    private static final long COPIED_POSITION = 100;

    /** Semicolons separate the polls of three nodes; see {@link ReportParser}. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a fail-over                               | false | L4/4@200 F4/4@150; L5/5@300 F5/5@200
        a deposed leader                          | false | L5/5@300; L4/4@200
        beside a follower whose service lags      | false | L5/5@300; L4/4@200 F5/4@300
        beside a follower that was asked earlier  | false | L5/5@300; L4/4@200 F4/4@200?
        after a new leader whose service lags     | false | L4/4@200; L5/4@300; L4/4@200
        as the first to answer                    | false | L4/4@50; L5/5@300
        as the first, with a lagging follower     | false | L4/4@50 F5/4@300
        a leader that was asked before the copy   | false | L4/4@50? F4/4@50 F4/4@50
        beside a node of another restore          | false | L5/5@300; L4/4@200 F1/1@50*
        wiped, except for one node                | true  | L5/5@200; L0/0@300 F0/0@300 E5/5@200
        wiped, in the same term                   | true  | L0/0@200; L0/0@150
        wiped, in a later term                    | true  | L0/0@200; L1/1@150
        wiped, in an earlier term                 | true  | L5/5@200; L0/0@300 F0/0@300
        wiped while the standby was down          | true  | L0/0@50 F0/0@50
        """)
    void shouldFindALossOnlyWhereEntriesAreLost(final String name, final boolean isLost, final String polls)
    {
        final LogLossDetector detector = new LogLossDetector(3, COPIED_POSITION, 0);
        String loss = null;
        long nowNs = 0;
        for (final String poll : polls.split("; "))
        {
            final List<NodeReport> reports = ReportParser.parse(poll, ++nowNs);
            final NodeReport leader = NodeReport.leader(reports);
            if (null == loss && null != leader)
            {
                loss = detector.check(leader, reports);
            }
        }

        assertEquals(isLost, null != loss, name + ": " + loss);
    }
}
