package io.lockstep.deploy.parts;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeTuningTest
{
    @ParameterizedTest
    @CsvSource({
        "false, true,  28,      , false",
        "true,  true,  15,      , false",
        "true,  true,  16, yield, false",
        "true,  false,  2, yield, false",
        "true,  false, 27, yield, false",
        "true,  true,  28, spin,  true"})
    void shouldKeepThreadsAwakeOnlyWhereTheyHaveCores(
        final boolean isLowLatency,
        final boolean hasStores,
        final int cores,
        final String idle,
        final boolean isDedicated)
    {
        final NodeTuning tuning = NodeTuning.of(isLowLatency, hasStores, cores);
        assertEquals(idle, tuning.settings().get("idle"));
        assertEquals(isDedicated, "dedicated".equals(tuning.settings().get("threading")));
        assertEquals(isLowLatency, !tuning.cost().isEmpty());
    }
}
