package io.lockstep.benchmarks.plot;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/** Draws line charts as the panels of one SVG image, in two columns. Single-threaded. */
public final class Plot
{
    private static final int COLUMNS = 2;
    private static final int HEADER = 26;
    private static final int LEFT = 62;
    private static final int RIGHT = 230;
    private static final int TOP = 44;
    private static final int BOTTOM = 36;
    private static final int GRID_LINES = 4;
    private static final int LEGEND_STEP = 14;
    private static final int LEGEND_ROWS = 12;
    private static final int LEGEND_LETTERS = 34;
    private static final String[] COLOURS = {"#1b6ca8", "#c25b12", "#3f8f3f", "#8a4fa3", "#7f6b1d", "#c2397a"};
    /** Dash patterns distinguish lines that overlap or share a colour, and help colour-blind readers. */
    private static final String[] DASHES = {"none", "7 4", "2 3", "12 10"};

    /** A linear axis from its first label to its last. */
    public record Axis(NavigableMap<Double, String> labels)
    {
        /** An axis from 0 to {@code end}, with evenly spaced labels. */
        public static Axis upTo(final double end, final DoubleFunction<String> label)
        {
            final NavigableMap<Double, String> labels = new TreeMap<>();
            IntStream.rangeClosed(0, GRID_LINES).mapToDouble((i) -> end * i / GRID_LINES)
                .forEach((value) -> labels.put(value, label.apply(value)));
            return new Axis(labels);
        }

        /** An axis from 0 to a round number above the lines. */
        public static Axis above(final List<Line> lines, final Unit unit)
        {
            return upTo(unit.roundUp(lines.stream().flatMapToDouble((line) -> Arrays.stream(line.y()))
                .filter(Double::isFinite).reduce(0, Math::max)), unit::text);
        }

        private double share(final double value)
        {
            return labels.size() < 2 ? 0.5 :
                Math.max(0, (value - labels.firstKey()) / (labels.lastKey() - labels.firstKey()));
        }
    }

    /** A named series of points. A {@code y} of NaN marks a gap. */
    public record Line(String name, double[] x, double[] y)
    {
        /** Spaces the values evenly from 0 to {@code end}. */
        public static Line upTo(final double end, final String name, final double[] y)
        {
            return new Line(name,
                IntStream.range(0, y.length).mapToDouble((i) -> end * i / Math.max(1, y.length - 1)).toArray(), y);
        }
    }

    /** One chart. */
    public record Panel(String title, Axis x, Axis y, List<Line> lines)
    {
    }

    private final SvgWriter svg;
    private final int width;
    private final int height;
    private int left;
    private int top;

    private Plot(final String title, final List<Panel> panels)
    {
        final boolean isSingle = panels.size() < 2;
        width = isSingle ? 590 : 268;
        height = isSingle ? 290 : 150;
        final int imageWidth = (isSingle ? 1 : COLUMNS) * (LEFT + width + RIGHT);
        final int rows = (panels.size() + COLUMNS - 1) / COLUMNS;
        svg = new SvgWriter(imageWidth, HEADER + rows * (TOP + height + BOTTOM), 11);
        svg.text(isSingle ? LEFT + width / 2.0 : imageWidth / 2.0, 14, "middle", title);
        for (int i = 0; i < panels.size(); i++)
        {
            left = i % COLUMNS * (LEFT + width + RIGHT) + LEFT;
            top = HEADER + i / COLUMNS * (TOP + height + BOTTOM) + TOP;
            panel(panels.get(i));
        }
    }

    /** Returns the SVG. The panels go from left to right, row by row. */
    public static String draw(final String title, final List<Panel> panels)
    {
        return new Plot(title, panels).svg.finish();
    }

    private void panel(final Panel panel)
    {
        svg.text(left + width / 2.0, top - 14, "middle", panel.title());
        panel.y().labels().forEach((value, label) ->
        {
            final double y = y(panel, value);
            svg.element("line", "x1", left, "y1", y, "x2", left + width, "y2", y, "stroke", "#ddd");
            svg.text(left - 6, y, "end", label);
        });
        panel.x().labels().forEach((value, label) ->
        {
            final double x = x(panel, value);
            svg.element("line", "x1", x, "y1", top, "x2", x, "y2", top + height, "stroke", "#ddd");
            svg.text(x, top + height + 14, "middle", label);
        });
        IntStream.range(0, panel.lines().size()).forEach((row) -> line(panel, row));
    }

    private void line(final Panel panel, final int row)
    {
        final Line line = panel.lines().get(row);
        final String colour = COLOURS[row % COLOURS.length];
        final String dashes = DASHES[(row + row / COLOURS.length) % DASHES.length];
        final StringBuilder points = new StringBuilder();
        for (int i = 0; i <= line.y().length; i++)
        {
            if (i < line.y().length && Double.isFinite(line.y()[i]))
            {
                points.append(SvgWriter.decimal(x(panel, line.x()[i]))).append(',')
                    .append(SvgWriter.decimal(y(panel, line.y()[i]))).append(' ');
            }
            else if (!points.isEmpty())
            {
                svg.element("polyline", "points", points.toString().trim(),
                    "fill", "none", "stroke", colour, "stroke-width", 1.5, "stroke-dasharray", dashes);
                points.setLength(0);
            }
        }
        if (row < LEGEND_ROWS)
        {
            final int x = left + width + 8;
            final int y = top + row * LEGEND_STEP;
            final String name = line.name();
            svg.element("line", "x1", x, "y1", y, "x2", x + 18, "y2", y,
                "stroke", colour, "stroke-width", 2, "stroke-dasharray", dashes);
            svg.text(x + 22, y, "start", row == LEGEND_ROWS - 1 && row < panel.lines().size() - 1 ?
                "and " + (panel.lines().size() - row) + " more" :
                name.length() <= LEGEND_LETTERS ? name : name.substring(0, LEGEND_LETTERS - 1) + '…');
        }
    }

    private double x(final Panel panel, final double value)
    {
        return left + width * panel.x().share(value);
    }

    private double y(final Panel panel, final double value)
    {
        return top + height * (1 - panel.y().share(value));
    }
}
