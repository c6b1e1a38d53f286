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
}
