package io.lockstep.client;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeSelectorTest
{
    private static final long TIMEOUT_S = 30;
    private static final long OUTAGE_S = 600;

    private final NodeSelector selector =
        new NodeSelector(new String[]{ "a", "b", "c" }, new int[]{ 0, 1, 2 }, SECONDS.toNanos(1), 0);

    @ParameterizedTest
    @CsvSource({ "UNREACHABLE, true", "STOPPED, true", "BEHIND, false" })
    void shouldGiveTheNodesTheWholeTimeoutAfterAnOutage(final NodeFailureReason reason, final boolean hasLeader)
    {
        assertFalse(haltsInRound(0, reason, hasLeader));
        assertFalse(haltsInRound(OUTAGE_S, reason, hasLeader));

        assertFalse(haltsInRound(OUTAGE_S, NodeFailureReason.BEHIND, true));
        assertFalse(haltsInRound(OUTAGE_S + TIMEOUT_S - 1, NodeFailureReason.BEHIND, true));
        assertTrue(haltsInRound(OUTAGE_S + TIMEOUT_S, NodeFailureReason.BEHIND, true));
    }

    private boolean haltsInRound(final long timeS, final NodeFailureReason reason, final boolean hasLeader)
    {
        final long nowNs = SECONDS.toNanos(timeS);
        boolean halts = false;
        for (int node = 0; node < 3; node++)
        {
            selector.onFailure(reason, "");
            halts |= selector.shouldHalt(nowNs, SECONDS.toNanos(TIMEOUT_S), () -> hasLeader);
            selector.next(nowNs);
        }
        return halts;
    }
}
