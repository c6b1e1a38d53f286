package io.lockstep.benchmarks.load;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HeldRateSearchTest
{
    private final List<Long> holds = new ArrayList<>();

    private long search(final long firstRate, final long probeLimit, final long holdLimit)
    {
        return new HeldRateSearch(HeldRateSearch.FACTOR, 30, (rate, isHold) ->
            isHold ? holds.add(rate) && rate <= holdLimit : rate <= probeLimit).search(firstRate);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 1_000, 23_000, 10_000_000})
    void shouldHoldOnceWithinATenthOfTheLimit(final long firstRate)
    {
        final long held = search(firstRate, 23_000, 23_000);

        assertTrue(held <= 23_000 && held * 1.1 >= 23_000, "held " + held);
        assertEquals(List.of(held), holds);
    }

    @Test
    void shouldNameOnlyARateThatWasHeld()
    {
        assertEquals(11_560, search(1_000, 16_000, 12_000));
        assertEquals(List.of(16_000L, 13_600L, 11_560L), holds);
    }

    @Test
    void shouldNameNoRateIfNoneIsHeld()
    {
        assertEquals(MaxRateSearch.NONE, search(1_000, 0, 0));
        assertEquals(List.of(), holds);
        assertEquals(MaxRateSearch.NONE, search(1_000, 16_000, 0));
    }

    @Test
    void shouldRepeatAProbeThatFails()
    {
        final Set<Long> warmRates = new HashSet<>();

        assertEquals(16_000, new HeldRateSearch(2, 30, (rate, isHold) -> !warmRates.add(rate) && rate <= 16_000)
            .search(1_000));
    }
}
