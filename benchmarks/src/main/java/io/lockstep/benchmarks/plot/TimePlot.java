package io.lockstep.benchmarks.plot;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Plots time series as one SVG, in panels arranged in two columns. Stateless. */
public final class TimePlot
{
    private static final int PANEL_WIDTH = 560;
    private static final int PANEL_HEIGHT = 230;
    private static final int PLOT_HEIGHT = 150;
    private static final int LEFT = 62;
    private static final int RIGHT = 230;
    private static final int TOP = 44;
    private static final int HEADER = 26;
    private static final int COLUMNS = 2;
    private static final int GRID_LINES = 4;
    private static final int LEGEND_STEP = 14;
    private static final int LEGEND_ROWS = 12;
    private static final int LEGEND_LETTERS = 34;
    private static final String GRID_COLOUR = "#ddd";
    private static final String[] COLOURS = {"#1b6ca8", "#c25b12", "#3f8f3f", "#8a4fa3", "#7f6b1d", "#c2397a"};
    /** Dash patterns distinguish lines once the colours repeat. */
    private static final String[] DASHES = {"none", "6 3", "2 2"};
    private static final double[] STEPS = {1, 2, 4, 6, 8, 10};

    private TimePlot()
    {
    }

    /** One chart, whose lines share a unit and a y axis. */
    public record Panel(String title, Unit unit, List<Line> lines)
    {
    }

    /** A named series. The values are evenly spaced in time; NaN marks a gap. */
    public record Line(String name, double[] values)
    {
    }

    /** The unit of a panel's values, which decides how they are formatted. */
    public enum Unit
    {
        /** A plain number. */
        NUMBER,
        /** A count per second. */
        RATE,
        /** Bytes. */
        BYTES,
        /** Seconds. */
        SECONDS,
        /** Nanoseconds. */
        NANOSECONDS,
        /** A fraction of 1, shown as a percentage. */
        SHARE;

        /** Formats a value with its unit, and with at most two decimals. */
        public String text(final double value)
        {
            return switch (this)
            {
                case BYTES -> scaled(value, 1024, "B", "KB", "MB", "GB", "TB");
                case SECONDS -> value != 0 && Math.abs(value) < 1 ? number(value * 1e3) + " ms" : number(value) + " s";
                case NANOSECONDS -> SECONDS.text(value / 1e9);
                case SHARE -> number(value * 100) + " %";
                case RATE -> scaled(value, 1000, "/s", "k/s", "M/s");
                default -> scaled(value, 1000, "", "k", "M", "G");
            };
        }

        /** Rounds up to a round number for the end of an axis. */
        private double roundUp(final double value)
        {
            if (0 == value)
            {
                return 1;
            }
            if (BYTES == this)
            {
                return Math.pow(2, Math.ceil(Math.log(value) / Math.log(2)));
            }
            final double power = Math.pow(10, Math.floor(Math.log10(value)));
            return Arrays.stream(STEPS).map((step) -> step * power).filter((end) -> value <= end).min().orElse(value);
        }

        private static String scaled(final double value, final double step, final String... units)
        {
            int power = 0;
            double rest = value;
            while (power < units.length - 1 && Math.abs(rest) >= step)
            {
                rest /= step;
                power++;
            }
            return (number(rest) + ' ' + units[power]).trim();
        }

        private static String number(final double value)
        {
            final String text = String.format(Locale.ROOT, Math.abs(value) < 10 ? "%.2f" : "%.0f", value);
            return text.contains(".") ? text.replaceAll("\\.?0+$", "") : text;
        }
    }

    /**
     * Returns the SVG.
     *
     * @param minutes time span of the values.
     * @param panels from left to right, row by row.
     */
    public static String draw(final String title, final double minutes, final List<Panel> panels)
    {
        final int rows = (panels.size() + COLUMNS - 1) / COLUMNS;
        final SvgWriter svg = new SvgWriter(COLUMNS * PANEL_WIDTH, HEADER + rows * PANEL_HEIGHT, 11);
        svg.text(COLUMNS * PANEL_WIDTH / 2.0, 14, "middle", title);
        for (int i = 0; i < panels.size(); i++)
        {
            new Drawing(svg, i % COLUMNS * PANEL_WIDTH + LEFT, HEADER + i / COLUMNS * PANEL_HEIGHT + TOP, panels.get(i))
                .draw(minutes);
        }
        return svg.finish();
    }

    private record Drawing(SvgWriter svg, int left, int top, Panel panel)
    {
        private static final int WIDTH = PANEL_WIDTH - LEFT - RIGHT;

        private void draw(final double minutes)
        {
            final double highest = highest();
            svg.text(left + WIDTH / 2.0, top - 14, "middle", panel.title());
            for (int i = 0; i <= GRID_LINES; i++)
            {
                final double y = top + PLOT_HEIGHT * (1 - (double)i / GRID_LINES);
                svg.element("line", "x1", left, "y1", y, "x2", left + WIDTH, "y2", y, "stroke", GRID_COLOUR);
                svg.text(left - 6, y, "end", panel.unit().text(highest * i / GRID_LINES));
            }
            for (int i = 0; i <= GRID_LINES; i++)
            {
                svg.text(left + (double)WIDTH * i / GRID_LINES, top + PLOT_HEIGHT + 14, "middle",
                    Unit.number(minutes * i / GRID_LINES) + (GRID_LINES == i ? " min" : ""));
            }
            for (int i = 0; i < panel.lines().size(); i++)
            {
                line(panel.lines().get(i), highest, i);
            }
        }

        private double highest()
        {
            double highest = 0;
            for (final Line line : panel.lines())
            {
                for (final double value : line.values())
                {
                    highest = Double.isFinite(value) ? Math.max(highest, value) : highest;
                }
            }
            return panel.unit().roundUp(highest);
        }

        private void line(final Line line, final double highest, final int row)
        {
            final String colour = COLOURS[row % COLOURS.length];
            final String dashes = DASHES[row / COLOURS.length % DASHES.length];
            final StringBuilder path = new StringBuilder();
            boolean isGap = true;
            for (int i = 0; i < line.values().length; i++)
            {
                final double value = line.values()[i];
                if (Double.isFinite(value))
                {
                    path.append(isGap ? 'M' : 'L')
                        .append(SvgWriter.decimal(left + (double)WIDTH * i / Math.max(1, line.values().length - 1)))
                        .append(' ').append(SvgWriter.decimal(top + PLOT_HEIGHT * (1 - Math.max(0, value) / highest)));
                }
                isGap = !Double.isFinite(value);
            }
            svg.element("path", "d", path, "fill", "none", "stroke", colour, "stroke-width", 1.5,
                "stroke-dasharray", dashes);
            if (row < LEGEND_ROWS)
            {
                final int x = left + WIDTH + 8;
                final int y = top + row * LEGEND_STEP;
                svg.element("line", "x1", x, "y1", y, "x2", x + 18, "y2", y,
                    "stroke", colour, "stroke-width", 2, "stroke-dasharray", dashes);
                svg.text(x + 22, y, "start", row == LEGEND_ROWS - 1 && row < panel.lines().size() - 1 ?
                    "and " + (panel.lines().size() - row) + " more" : shortened(line.name()));
            }
        }

        private static String shortened(final String name)
        {
            return name.length() <= LEGEND_LETTERS ? name : name.substring(0, LEGEND_LETTERS - 1) + '…';
        }
    }
}
