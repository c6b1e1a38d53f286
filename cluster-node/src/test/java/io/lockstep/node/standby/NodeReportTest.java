package io.lockstep.node.standby;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeReportTest
{
    @ParameterizedTest
    @CsvSource({ "-1, false", "0, true" })
    void shouldCountANodeOnlyOnceItsServiceKnowsATerm(final long termId, final boolean counts)
    {
        final NodeReport report = NodeReport.parse(0, """
            {"ready":true,"role":"LEADER","leadershipTermId":%d,"commitPosition":0,"eventPosition":0,\
            "snapshotLogPosition":-1}""".formatted(termId), 0, 1);

        assertEquals(counts, report.isReady());
        assertEquals(counts, null != NodeReport.leader(List.of(report)));
    }

    /** See {@link ReportParser} for the notation. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        one term                              | 1 | F4/4@1 L4/4@1 F4/4@1
        an election                           |   | E4/4@1 F4/4@1
        a deposed leader and its successor    | 1 | L4/4@1 L5/5@1
        a deposed leader and a later follower |   | L4/4@1 F5/5@1
        a node that a wipe left out           | 0 | L0/0@1 F0/0@1 E9/9@1
        that node, and only the leader        | 0 | L0/0@1 E9/9@1
        a node that a restore left out        | 0 | L2/2@1* F2/2@1* E9/9@1
        """)
    void shouldFindTheLeader(final String name, final Integer leaderId, final String poll)
    {
        final NodeReport leader = NodeReport.leader(ReportParser.parse(poll, 1));

        assertEquals(leaderId, null == leader ? null : leader.nodeId(), name);
    }
}
