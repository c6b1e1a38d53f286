package io.lockstep.deploy.parts;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeTuningTest
{
    @ParameterizedTest
    @CsvSource({
        "false, true,   4, backoff, auto, false",
        "false, true,   5, backoff,    0, false",
        "false, false,  2, backoff,    0, false",
        "true,  true,  15, backoff,    0, false",
        "true,  true,  16, yield,      0, false",
        "true,  false,  2, yield,      0, false",
        "true,  false, 27, yield,      0, false",
        "true,  true,  28, spin,       0, true"})
    void shouldKeepThreadsAwakeOnlyWhereTheyHaveCores(
        final boolean isLowLatency,
        final boolean hasStores,
        final int cores,
        final String idle,
        final String groupCommit,
        final boolean isDedicated)
    {
        final NodeTuning tuning = NodeTuning.of(isLowLatency, hasStores, cores);
        assertEquals(idle, tuning.idle());
        assertEquals(groupCommit, tuning.groupCommit());
        assertEquals(isDedicated, tuning.moreKeys().contains("threading=dedicated"));
        assertEquals(isLowLatency, !tuning.cost().isEmpty());
    }
}
