package io.lockstep.node;

import io.aeron.cluster.ElectionState;
import org.agrona.collections.MutableLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;

class JoinStallDetectorTest
{
    /** A step is a state and its seconds. A plus sign is progress. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1  | FOLLOWER_CATCHUP_AWAIT 89                                      | false
        1  | FOLLOWER_CATCHUP_AWAIT 90                                      | true
        1  | INIT 90                                                        | true
        1  | FOLLOWER_LOG_REPLICATION 45, CANVASS 5, FOLLOWER_READY 45      | true
        1  | FOLLOWER_REPLAY 89, +, FOLLOWER_REPLAY 89                      | false
        1  | FOLLOWER_REPLAY 89, CLOSED 1, FOLLOWER_REPLAY 89               | false
        1  | CANVASS 900, FOLLOWER_BALLOT 900, LEADER_READY 900, CLOSED 900 | false
        60 | FOLLOWER_LOG_AWAIT 179                                         | false
        60 | FOLLOWER_LOG_AWAIT 180                                         | true
        """)
    void shouldTimeOutOnlyAJoinWithoutProgress(final int leaderTimeoutS, final String steps, final boolean isStalled)
    {
        final MutableLong progress = new MutableLong();
        final JoinStallDetector detector = new JoinStallDetector(Duration.ofSeconds(leaderTimeoutS), progress::get);
        boolean hasTimedOut = false;
        for (final String step : steps.split(", "))
        {
            if ("+".equals(step))
            {
                progress.increment();
                continue;
            }
            final String[] words = step.split(" ");
            for (int second = 0; second < Integer.parseInt(words[1]); second++)
            {
                hasTimedOut |= detector.onSample(ElectionState.valueOf(words[0]), 1_000);
            }
        }

        assertEquals(isStalled, hasTimedOut);
    }
}
