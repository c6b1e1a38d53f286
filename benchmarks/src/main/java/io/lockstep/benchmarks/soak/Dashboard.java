package io.lockstep.benchmarks.soak;

import io.lockstep.benchmarks.plot.Plot;
import io.lockstep.benchmarks.plot.Unit;
import io.lockstep.json.JsonNodes;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The title and panels of a Grafana dashboard, read from its JSON file. */
record Dashboard(String title, List<Panel> panels)
{
    private static final Pattern LABEL = Pattern.compile("\\{\\{\\s*(\\w+)\\s*}}");

    /**
     * @param unit Grafana's name of the unit.
     * @param targets pairs of legend format and PromQL expression.
     */
    record Panel(String title, String unit, List<Map.Entry<String, String>> targets)
    {
        /** Runs the panel's queries, and returns the data to plot. */
        Plot.Panel fill(final PrometheusClient figures) throws IOException, InterruptedException
        {
            final List<Plot.Line> lines = new ArrayList<>();
            for (final Map.Entry<String, String> target : targets)
            {
                for (final PrometheusClient.Series series : figures.ask(target.getValue()))
                {
                    lines.add(Plot.Line.upTo(
                        figures.minutes(), legend(target.getKey(), series.labels()), series.values()));
                }
            }
            return new Plot.Panel(title,
                Plot.Axis.upTo(figures.minutes(), (minutes) -> Unit.NUMBER.text(minutes) + " min"),
                Plot.Axis.above(lines, unitOf(unit)), lines);
        }
    }

    static Dashboard read(final Path file) throws IOException
    {
        final JsonNode dashboard = JsonNodes.read(file);
        final List<Panel> panels = new ArrayList<>();
        for (final JsonNode panel : dashboard.path("panels"))
        {
            final List<Map.Entry<String, String>> targets = new ArrayList<>();
            panel.path("targets").forEach((target) -> targets.add(
                Map.entry(JsonNodes.text(target.path("legendFormat")), JsonNodes.text(target.path("expr")))));
            panels.add(new Panel(
                JsonNodes.text(panel.path("title")), JsonNodes.text(panel.at("/fieldConfig/defaults/unit")), targets));
        }
        return new Dashboard(JsonNodes.text(dashboard.path("title")), panels);
    }

    static String legend(final String pattern, final Map<String, String> labels)
    {
        return LABEL.matcher(pattern).replaceAll(
            (match) -> Matcher.quoteReplacement(labels.getOrDefault(match.group(1), "")));
    }

    private static Unit unitOf(final String unit)
    {
        return switch (unit)
        {
            case "short" -> Unit.NUMBER;
            case "ops", "reqps" -> Unit.RATE;
            case "bytes", "Bps" -> Unit.BYTES;
            case "s" -> Unit.SECONDS;
            case "ns" -> Unit.NANOSECONDS;
            case "percentunit" -> Unit.SHARE;
            default -> throw new IllegalArgumentException("unsupported Grafana unit: " + unit);
        };
    }
}
