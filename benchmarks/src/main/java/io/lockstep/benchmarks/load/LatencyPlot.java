package io.lockstep.benchmarks.load;

import io.lockstep.benchmarks.plot.SvgWriter;
import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Plots latency by percentile as an SVG. Both axes are logarithmic: the percentiles 90, 99, 99.9 and 99.99 are evenly
 * spaced. Single-threaded.
 */
public final class LatencyPlot
{
    private static final String TITLE = "Latency from when an order was due, ms";
    private static final int WIDTH = 680;
    private static final int HEIGHT = 420;
    private static final int LEFT = 60;
    private static final int RIGHT = 650;
    private static final int TOP = 60;
    private static final int BOTTOM = 350;
    private static final int FONT_SIZE = 12;
    private static final int LEGEND_WIDTH = 110;
    private static final String GRID_COLOUR = "#ddd";
    private static final String[] COLOURS = {"#1b6ca8", "#c25b12", "#3f8f3f"};
    /** Dash patterns distinguish lines that overlap, and help colour-blind readers. */
    private static final String[] DASHES = {"none", "7 4", "2 3"};

    private static final double[] TICKS = {50, 90, 99, 99.9, 99.99};
    private static final double FIRST_NINES = nines(TICKS[0]);
    private static final int LAST_NINES = 4;
    /** The 100th percentile is at infinity on this axis, so the maximum is drawn where 99.999 would be. */
    private static final int MAX_NINES = LAST_NINES + 1;
    private static final int POINTS_PER_NINE = 20;
    private static final int MILLI_NS_POWER = 6;

    private final Map<String, Histogram> lines = new LinkedHashMap<>();
    private final String subtitle;

    public LatencyPlot(final String subtitle)
    {
        this.subtitle = subtitle;
    }

    /** Adds a line, unless the histogram is empty. */
    public void add(final String name, final Histogram latenciesNs)
    {
        if (latenciesNs.getTotalCount() > 0)
        {
            lines.put(name, latenciesNs);
        }
    }

    public void write(final Path file) throws IOException
    {
        Files.writeString(file, toString());
    }

    @Override
    public String toString()
    {
        final double lowest = lines.values().stream()
            .mapToDouble((line) -> power(line.getValueAtPercentile(TICKS[0]))).min().orElse(MILLI_NS_POWER);
        final double highest = lines.values().stream()
            .mapToDouble((line) -> power(line.getMaxValue())).max().orElse(MILLI_NS_POWER);
        final int bottomPower = (int)Math.floor(lowest);
        final SvgWriter svg = new SvgWriter(WIDTH, HEIGHT, FONT_SIZE);
        new Drawing(svg, bottomPower, Math.max(bottomPower + 1, (int)Math.ceil(highest))).draw(subtitle, lines);
        return svg.finish();
    }

    private static double power(final long latencyNs)
    {
        return Math.log10(Math.max(1, latencyNs));
    }

    private static double nines(final double percentile)
    {
        return 2 - Math.log10(100 - percentile);
    }

    /** Draws the axes and lines. The y axis runs from 10^bottomPower to 10^topPower nanoseconds. */
    private record Drawing(SvgWriter svg, int bottomPower, int topPower)
    {
        private void draw(final String subtitle, final Map<String, Histogram> lines)
        {
            svg.text((LEFT + RIGHT) / 2.0, 20, "middle", TITLE);
            svg.text((LEFT + RIGHT) / 2.0, 38, "middle", subtitle);
            percentileAxis();
            latencyAxis();
            int row = 0;
            for (final Map.Entry<String, Histogram> line : lines.entrySet())
            {
                line(line.getKey(), line.getValue(), row++);
            }
        }

        private void percentileAxis()
        {
            for (final double tick : TICKS)
            {
                percentileTick(x(nines(tick)), BigDecimal.valueOf(tick).stripTrailingZeros().toPlainString() + " %");
            }
            percentileTick(x(MAX_NINES), "max");
        }

        private void percentileTick(final double x, final String label)
        {
            svg.element("line", "x1", x, "y1", TOP, "x2", x, "y2", BOTTOM, "stroke", GRID_COLOUR);
            svg.text(x, BOTTOM + 16, "middle", label);
        }

        private void latencyAxis()
        {
            for (int power = bottomPower; power <= topPower; power++)
            {
                final double y = y(power);
                svg.element("line", "x1", LEFT, "y1", y, "x2", RIGHT, "y2", y, "stroke", GRID_COLOUR);
                svg.text(LEFT - 8, y, "end",
                    BigDecimal.ONE.scaleByPowerOfTen(power - MILLI_NS_POWER).toPlainString());
            }
        }

        private void line(final String name, final Histogram latenciesNs, final int row)
        {
            final StringBuilder points = new StringBuilder();
            point(points, FIRST_NINES, latenciesNs.getValueAtPercentile(TICKS[0]));
            for (int i = (int)Math.ceil(FIRST_NINES * POINTS_PER_NINE); i <= LAST_NINES * POINTS_PER_NINE; i++)
            {
                final double nines = (double)i / POINTS_PER_NINE;
                point(points, nines, latenciesNs.getValueAtPercentile(100 - 100 * Math.pow(10, -nines)));
            }
            point(points, MAX_NINES, latenciesNs.getMaxValue());

            final String colour = COLOURS[row % COLOURS.length];
            final String dashes = DASHES[row % DASHES.length];
            svg.element("polyline", "points", points.toString().trim(),
                "fill", "none", "stroke", colour, "stroke-width", 2, "stroke-dasharray", dashes);
            final int x = LEFT + row * LEGEND_WIDTH;
            final int y = BOTTOM + 45;
            svg.element("line", "x1", x, "y1", y, "x2", x + 28, "y2", y,
                "stroke", colour, "stroke-width", 2, "stroke-dasharray", dashes);
            svg.text(x + 34, y, "start", name);
        }

        private void point(final StringBuilder points, final double nines, final long latencyNs)
        {
            points.append(SvgWriter.decimal(x(nines))).append(',').append(SvgWriter.decimal(y(power(latencyNs))))
                .append(' ');
        }

        private static double x(final double nines)
        {
            return LEFT + (RIGHT - LEFT) * (nines - FIRST_NINES) / (MAX_NINES - FIRST_NINES);
        }

        private double y(final double power)
        {
            return BOTTOM - (BOTTOM - TOP) * (power - bottomPower) / (topPower - bottomPower);
        }
    }
}
