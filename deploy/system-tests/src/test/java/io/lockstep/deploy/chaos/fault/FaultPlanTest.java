package io.lockstep.deploy.chaos.fault;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FaultPlanTest
{
    @Test
    void shouldTakeTheCheckedClientsThroughEveryKindOfOutageEvenInAShortRun()
    {
        assertTrue(FaultPlan.of(FaultPlan.Column.CLIENTS, true).numbers().keySet().containsAll(List.of(
            ChaosFault.LEADER_CUT_OFF, ChaosFault.LEADER_UNHEARD, ChaosFault.FOLLOWER_LAGS, ChaosFault.DISK_FULL,
            ChaosFault.POWER_CUT)));
    }

    @ParameterizedTest
    @CsvSource({"CLIENTS, false, 22", "CLIENTS, true, 13", "INSTALLED, false, 200", "INSTALLED, true, 4"})
    void shouldHaveAsManyFaultsAsTheManualSays(final FaultPlan.Column preset, final boolean isShort, final int count)
    {
        assertEquals(count, FaultPlan.of(preset, isShort).numbers().values().stream().reduce(0, Integer::sum));
    }

    @ParameterizedTest
    @CsvSource({"false, 200", "true, 4"})
    void shouldHaveAsManyDiskFaultsAsTheManualSays(final boolean isShort, final int count)
    {
        assertEquals(count, FaultPlan.ofDisks(isShort).numbers().values().stream().reduce(0, Integer::sum));
    }

    @Test
    void shouldSelectFaultsByNameInAnyCase()
    {
        assertEquals(Map.of(ChaosFault.LEADER_HOST_LOST, 5), FaultPlan.only(Map.of("Leader-Host-Lost", 5)).numbers());
    }

    @ParameterizedTest
    @CsvSource({"kafka-killed, 1, 'upgraded, not kafka-killed'", "power-cut, 0, 'power-cut must be at least 1, not 0'"})
    void shouldRejectAnUnknownFaultAndAZeroCount(final String name, final int count, final String end)
    {
        final String message =
            assertThrows(IllegalArgumentException.class, () -> FaultPlan.only(Map.of(name, count))).getMessage();
        assertTrue(message.endsWith(end), message);
    }
}
