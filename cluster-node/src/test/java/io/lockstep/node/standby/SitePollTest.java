package io.lockstep.node.standby;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SitePollTest
{
    @ParameterizedTest
    @CsvSource({ "-1, false", "0, true" })
    void shouldCountANodeOnlyOnceItsServiceKnowsATerm(final long termId, final boolean counts)
    {
        final NodeReport report = NodeReport.parse(0, """
            {"ready":true,"role":"LEADER","leadershipTermId":%d,"commitPosition":0,"eventPosition":0,\
            "snapshotLogPosition":-1}""".formatted(termId), 0, 1, null);

        assertEquals(counts, report.isReady());
        assertEquals(counts, null != new SitePoll(1, 0, List.of(report)).leader());
    }

    /** See {@link ReportParser} for the notation. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        one term                              | 1 | true  | F4/4@1 L4/4@1 F4/4@1
        an election                           |   | false | E4/4@1 F4/4@1
        a leader whose service lags           |   | false | L5/4@1 F5/5@1 L4/4@1
        a follower whose service lags         | 0 | true  | L5/5@1 F5/4@1
        a follower in an election             | 0 | false | L5/5@1 E5/5@1
        a deposed leader and its successor    | 1 | false | L4/4@1 L5/5@1
        a deposed leader and a later follower |   | false | L4/4@1 F5/5@1
        a node that a wipe left out           | 0 | true  | L0/0@1 F0/0@1 E9/9@1
        that node, and only the leader        | 0 | false | L0/0@1 E9/9@1
        a leader that a wipe left out         | 1 | true  | L9/9@1 L0/0@1 F0/0@1
        that leader, in the same term         | 1 | true  | L0/0@1>0 L0/0@1>1 F0/0@1>1
        that leader, and only a follower      | 0 | false | L0/0@1>0 - F0/0@1>1
        that leader, in an earlier release    | 0 | false | L0/0@1 L0/0@1 F0/0@1
        a leader that a restore left out      | 1 | true  | L2/2@1 L2/2@1* F2/2@1*
        a follower that has lost its term     | 0 | true  | L4/4@1 F-1/-1@1
        two leaders, of which one commits     | 1 | false | L9/9@1 L0/0@1+
        a rolling upgrade                     | 0 | true  | L4/4@1 F4/4@1>0
        """)
    void shouldFindTheLeader(final String name, final Integer leaderId, final boolean isConfirmed, final String nodes)
    {
        final SitePoll poll = ReportParser.parse(nodes, 1);
        final NodeReport leader = poll.leader();

        assertEquals(leaderId, null == leader ? null : leader.nodeId(), name);
        assertEquals(isConfirmed, poll.confirms(leader), name);
    }

    @ParameterizedTest
    @CsvSource({"L5/5@1, true", "L5/5@2, false", "L4/4@1, false", "F5/5@1, false"})
    void shouldCountOnlyCommitsOfOneTermAndRole(final String before, final boolean expected)
    {
        final NodeReport previous = NodeReport.parse(0, ReportParser.status(before), 0, 0, null);

        assertEquals(expected, NodeReport.parse(0, ReportParser.status("L5/5@2"), 1, 1, previous).isCommitting());
    }

    @Test
    void shouldOfferNoStrayNodeAsASource()
    {
        final SitePoll poll = ReportParser.parse("F9/9@1 L0/0@1 F0/0@1", 1);

        assertEquals(List.of(1, 2), poll.nodesOf(poll.leader()).stream().map(NodeReport::nodeId).toList());
    }
}
