package io.lockstep.benchmarks.compare;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes line charts as side-by-side panels of one SVG image. */
final class SvgPlot
{
    private static final int PANEL_WIDTH = 330;
    private static final int HEIGHT = 360;
    private static final int LEFT = 50;
    private static final int TOP = 60;
    private static final int PLOT_WIDTH = 260;
    private static final int PLOT_HEIGHT = 210;
    private static final int GRID_LINES = 4;
    private static final int LEGEND_STEP = 14;
    private static final String[] COLOURS = {"#1b6ca8", "#c25b12", "#3f8f3f", "#8a4fa3"};

    private final StringBuilder body = new StringBuilder();
    private final String title;
    private int panels;

    /**
     * One line of a panel.
     *
     * @param points values by x-axis label, from left to right.
     */
    record Line(String name, Map<String, Double> points, boolean isDashed)
    {
    }

    SvgPlot(final String title)
    {
        this.title = title;
    }

    /** Adds a panel. Each pair of consecutive lines shares a colour. */
    void add(final String panelTitle, final List<Line> lines)
    {
        final int left = panels++ * PANEL_WIDTH + LEFT;
        final double highest = nice(lines.stream()
            .flatMap((line) -> line.points().values().stream()).mapToDouble(Double::doubleValue).max().orElse(1));
        text(left + PLOT_WIDTH / 2, TOP - 12, "middle", panelTitle);
        for (int grid = 0; grid <= GRID_LINES; grid++)
        {
            final double y = TOP + PLOT_HEIGHT - (double)PLOT_HEIGHT * grid / GRID_LINES;
            body.append(String.format(Locale.ROOT,
                "<line x1=\"%d\" y1=\"%.1f\" x2=\"%d\" y2=\"%.1f\" stroke=\"#ddd\"/>%n",
                left, y, left + PLOT_WIDTH, y));
            text(left - 6, (int)y + 4, "end", String.format(Locale.ROOT, "%.0f", highest * grid / GRID_LINES));
        }
        if (!lines.isEmpty())
        {
            int label = 0;
            for (final String name : lines.get(0).points().keySet())
            {
                text((int)x(left, label++, lines.get(0).points().size()), TOP + PLOT_HEIGHT + 16, "middle", name);
            }
        }
        for (int i = 0; i < lines.size(); i++)
        {
            line(left, highest, lines.get(i), COLOURS[i / 2 % COLOURS.length], i);
        }
    }

    private void line(final int left, final double highest, final Line line, final String colour, final int row)
    {
        final String dashes = line.isDashed() ? " stroke-dasharray=\"5 4\"" : "";
        body.append("<polyline fill=\"none\" stroke-width=\"2\" stroke=\"").append(colour).append('"').append(dashes)
            .append(" points=\"");
        int point = 0;
        for (final double value : line.points().values())
        {
            body.append(String.format(Locale.ROOT, "%.1f,%.1f ", x(left, point++, line.points().size()),
                TOP + PLOT_HEIGHT - PLOT_HEIGHT * value / highest));
        }
        body.append("\"/>\n");
        final int y = TOP + PLOT_HEIGHT + 34 + row * LEGEND_STEP;
        body.append(String.format(Locale.ROOT,
            "<line x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\" stroke-width=\"2\" stroke=\"%s\"%s/>%n",
            left, y, left + 24, y, colour, dashes));
        text(left + 30, y + 4, "start", line.name());
    }

    private static double x(final int left, final int point, final int count)
    {
        return left + PLOT_WIDTH * (point + 0.5) / count;
    }

    /** Rounds up to a round axis maximum. */
    private static double nice(final double value)
    {
        final double power = Math.pow(10, Math.floor(Math.log10(value)));
        for (final double step : new double[]{1, 2, 4, 6, 8})
        {
            if (value <= step * power)
            {
                return step * power;
            }
        }
        return 10 * power;
    }

    private void text(final int x, final int y, final String anchor, final String text)
    {
        body.append("<text x=\"").append(x).append("\" y=\"").append(y).append("\" text-anchor=\"").append(anchor)
            .append("\">").append(text).append("</text>\n");
    }

    @Override
    public String toString()
    {
        final int width = Math.max(1, panels) * PANEL_WIDTH;
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + width + "\" height=\"" + HEIGHT +
            "\" viewBox=\"0 0 " + width + " " + HEIGHT + "\" font-family=\"sans-serif\" font-size=\"11\">\n" +
            "<rect width=\"100%\" height=\"100%\" fill=\"white\"/>\n" +
            "<text x=\"" + width / 2 + "\" y=\"22\" text-anchor=\"middle\" font-size=\"13\">" + title + "</text>\n" +
            body + "</svg>\n";
    }
}
