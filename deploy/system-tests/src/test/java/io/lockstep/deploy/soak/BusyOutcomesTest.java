package io.lockstep.deploy.soak;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class BusyOutcomesTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | node 0 was elected again, because node 1 fell behind or failed during the election
        true  | node 1 lags by 96 bytes of the log; try again when it has caught up
        true  | node 2 is not ready: election is running; all nodes must be ready
        true  | an election is running; try again
        false | there is no new leader after 30 s; the log of the node with data gives the reason
        false | no node took the file move-leader-to-1; run the command on the host of a running node
        false | node 1 is down or does not answer on port 20106; all nodes must be ready
        """)
    void shouldRepeatOnlyAMoveThatMetASlowNode(final boolean isLost, final String lastLine)
    {
        assertEquals(isLost, BusyOutcomes.isLostMove(lastLine));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | void_reason=less than 99 % of the rate was sent
        false | void_reason=1 never answered; less than 99 % of the rate was sent
        false | void_reason=less than 99 % of the rate was sent; the bridge did not catch up
        false | void_reason=no order was accepted
        """)
    void shouldAcceptOnlyALoadWithNoOtherFault(final boolean isLate, final String lastLine)
    {
        assertEquals(isLate, BusyOutcomes.isLateLoad(lastLine));
    }
}
