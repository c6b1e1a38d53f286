package io.lockstep.node.standby;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class HandoverTrackerTest
{
    /** Three nodes are polled once a second, and the promotion starts after the first poll. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        before the next poll        | false | -
        a lost site                 | true  | -; -
        a lost first poll           | false | L4/4@1; -
        a minority in an election   | true  | -; E4/4@1
        a majority in an election   | false | -; E4/4@1 E4/4@1
        only the leader             | false | -; L4/4@1
        a leader that misses polls  | false | -; L4/4@1; -; -; -
        a leader that has gone away | true  | -; L4/4@1; -; -; -; -
        """)
    void shouldGiveUpOnlyIfNoLeaderIsToBeExpected(final String name, final boolean expected, final String polls)
    {
        assertEquals(expected, isOver(polls, false), name);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        an open cluster             | false | L4/4@1+
        a closed cluster            | true  | L4/4@1+; L4/4@2!+
        one that then misses a poll | true  | L4/4@2!+; -
        a deposed leader after that | true  | L5/5@2! F5/5@2; - L4/4@1
        one that is opened again    | false | L4/4@2!+; L4/4@3+
        a closed stale leader       | false | L9/9@1! L0/0@1 F0/0@1; L9/9@1!
        """)
    void shouldWaitForADivergedClusterOnlyUntilItIsClosed(final String name, final boolean expected, final String polls)
    {
        assertEquals(expected, isOver(polls, true), name);
        assertFalse(isOver(polls, false), name);
    }

    private static boolean isOver(final String polls, final boolean isDiverged)
    {
        final HandoverTracker handover = new HandoverTracker(1);
        long nowNs = 0;
        for (final String poll : polls.split("; "))
        {
            handover.onPoll(ReportParser.parse(poll, nowNs));
            nowNs += TimeUnit.SECONDS.toNanos(1);
        }
        return handover.isOver(isDiverged);
    }
}
