package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RatePlotTest
{
    @ParameterizedTest
    @CsvSource({"1, 2", "3, 3"})
    void shouldDrawAVisibleLineThroughEachRate(final int rates, final int points)
    {
        final RatePlot plot = new RatePlot();
        for (int i = 1; i <= rates; i++)
        {
            final Histogram latenciesNs = new Histogram(3);
            latenciesNs.recordValue(i * 5_000_000L);
            plot.add(i * 1_000L, latenciesNs);
        }
        plot.add(1_000_000, new Histogram(3));

        assertEquals(List.of(points, points, 2, 2),
            Pattern.compile("points=\"([^\"]+)\"").matcher(plot.draw("test", 1_000, 600)).results()
            .map((line) -> line.group(1).split(" ").length).toList());
    }
}
