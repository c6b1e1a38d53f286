package io.lockstep.benchmarks.compare;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RoundValuesTest
{
    /** The ranks are those of the published tables of the sign test. */
    @ParameterizedTest
    @CsvSource({"2, 1, 2", "6, 1, 6", "8, 1, 8", "9, 2, 8", "20, 6, 15", "100, 40, 61", "2000, 956, 1045"})
    void shouldGiveTheIntervalOfTheMedian(final int count, final int low, final int high)
    {
        final double[] ranks = new double[count];
        Arrays.setAll(ranks, (index) -> count - index);
        assertEquals("(" + low + ".00–" + high + ".00)", new RoundValues(ranks).withInterval().split(" ")[1]);
    }

    @ParameterizedTest
    @CsvSource({
        "1.04 1.04 1.04 1.04 1.04, 3, false",
        "1.10 1.00 1.20 1.05 1.12, 4, true",
        "1.30 1.25 1.08 1.35 1.28, 1, true",
        "1.60 0.95 1.40 1.05 1.45, 1, false",
        "1.60 0.95 1.40 1.05 1.45, 3, true",
        "9.00 1.00 0.90 1.10 1.00, 3, false",
        "0.70 0.70 0.70 0.70 0.70, 1, false"})
    void shouldFindASteadyLossAndANoisyOneWithMoreRounds(final String ratios, final int copies, final boolean expected)
    {
        final List<String> rounds = List.of(String.join(" ", Collections.nCopies(copies, ratios)).split(" "));
        final double[] ones = new double[rounds.size()];
        Arrays.fill(ones, 1);
        assertEquals(expected, RoundValues.of(rounds).isClearlyAbove(new RoundValues(ones)));
    }
}
