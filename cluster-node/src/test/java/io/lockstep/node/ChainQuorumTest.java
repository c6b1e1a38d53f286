package io.lockstep.node;

import io.aeron.cluster.ElectionState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ChainQuorumTest
{
    /**
     * A step is "joined:POSITION" for the end of an election, "ELECTION_STATE:POSITION", "old:PEER", or "PEER=POSITION"
     * and "PEER!POSITION" for equal and other hashes.
     */
    @ParameterizedTest
    @CsvSource({
        "1, '',                                 true",
        "3, joined:64,                          false",
        "3, 1=96,                               false",
        "3, joined:64 1=64,                     true",
        // The replay went on after that checkpoint.
        "3, 1=32 joined:64,                     false",
        // A later election needs no new confirmation.
        "3, joined:64 1=64 joined:128,          true",
        "3, joined:64 1=64 CANVASS:64 LEADER_REPLAY:96 joined:128, true",
        // A catch-up does, and no comparison during it counts.
        "3, joined:64 1=64 FOLLOWER_CATCHUP:64, false",
        "3, joined:64 1=64 FOLLOWER_CATCHUP:64 1=96 joined:128, false",
        "3, joined:64 1=64 FOLLOWER_CATCHUP:64 joined:128 2=128, true",
        "3, joined:64 1=64 FOLLOWER_LOG_REPLICATION:64 CANVASS:64 LEADER_REPLAY:96 joined:128, false",
        "3, joined:64 1=64 1!96,                false",
        // The peer that agreed may be gone.
        "3, joined:64 1=64 2!96,                false",
        "3, joined:64 1=64 2!96 1=96,           true",
        "3, joined:64 2!96 1=96 2!128,          true",
        // A peer was rebuilt, and differs again.
        "3, joined:64 2!96 1=96 2=128 2!160,    false",
        "3, joined:64 old:1,                    true",
        "3, old:1,                              false",
        "3, joined:64 old:1 1!96,               false",
        // An earlier release must answer anew after a catch-up, and does not outvote a peer that differs.
        "3, joined:64 old:2 FOLLOWER_CATCHUP:64 joined:128, false",
        "3, joined:64 old:2 FOLLOWER_CATCHUP:64 joined:128 old:2, true",
        "3, joined:64 old:2 1!96 old:2,         false",
        "3, joined:64 1!96 old:1,               true",
        "5, joined:64 1=64,                     false",
        "5, joined:64 1=64 4=96,                true"})
    void shouldBeConfirmedOnlyByAMajorityAfterTheLastDoubt(
        final int nodeCount, final String steps, final boolean isConfirmed)
    {
        final ChainQuorum quorum = new ChainQuorum(nodeCount);
        final long[] counters = new long[2];
        final CatchUpTracker tracker = new CatchUpTracker(() -> counters[0], () -> counters[1], quorum);
        for (final String step : steps.isEmpty() ? new String[0] : steps.split(" "))
        {
            final String[] parts = step.split("[:=!]");
            final long number = Long.parseLong(parts[1]);
            if ("old".equals(parts[0]))
            {
                quorum.onIncomparable((int)number);
            }
            else if (step.contains(":"))
            {
                counters[0] = ElectionState.valueOf(parts[0].replace("joined", "CLOSED")).code();
                counters[1] = number;
                tracker.run();
            }
            else
            {
                assertEquals(step.contains("="), quorum.compare(Integer.parseInt(parts[0]),
                    new TreeMap<>(Map.of(number, 7L)), Map.of(number, step.contains("=") ? 7L : 8L)));
            }
        }
        assertEquals(isConfirmed, quorum.isConfirmed());
    }
}
