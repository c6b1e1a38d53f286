package io.lockstep.gateway.store;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TradeIdGapsTest
{
    /** Trades 1 to 5, then 200 to 203, then from 1,000 on. No trade lies between the first two restores. */
    private final TradeIdGaps gaps = new TradeIdGaps(
        List.of(new TradeIdGaps.Gap(5, 100), new TradeIdGaps.Gap(99, 200), new TradeIdGaps.Gap(203, 1_000)));

    @ParameterizedTest
    @CsvSource({
        "1, 1, 1, 1", "5, 5, 5, 5", "6, 5, 5, 200", "99, 5, 5, 200", "100, 5, 5, 200", "199, 5, 5, 200",
        "200, 6, 200, 200", "203, 9, 203, 203", "204, 9, 203, 1000", "1000, 10, 1000, 1000", "1001, 11, 1001, 1001"})
    void shouldCountOnlyTheIdsThatWereGivenOut(final long id, final long ordinal, final long floor, final long ceiling)
    {
        assertEquals(List.of(ordinal, floor, ceiling), List.of(gaps.ordinalOf(id), gaps.floor(id), gaps.ceiling(id)));
    }
}
