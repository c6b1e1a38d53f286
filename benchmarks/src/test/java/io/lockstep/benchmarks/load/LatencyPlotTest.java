package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.xml.parsers.DocumentBuilderFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LatencyPlotTest
{
    private static final double TOLERANCE = 0.2;

    @TempDir
    Path folder;

    /** Reads the picture as people do: a point is right when it is where the labels of both axes meet. */
    @Test
    void shouldDrawEachPercentileAtItsLatency() throws Exception
    {
        final Histogram histogram = new Histogram(3);
        record(histogram, 1, 9_000);
        record(histogram, 10, 900);
        record(histogram, 100, 90);
        record(histogram, 1_000, 9);
        record(histogram, 10_000, 1);
        final LatencyPlot plot = new LatencyPlot("");
        plot.add("report", histogram);

        final Document svg = written(plot);
        final Map<String, Element> labels = texts(svg);
        final List<double[]> points = points(svg);
        final Map<String, String> latencyMsByPercentile = Map.of(
            "50 %", "1", "90 %", "1", "99 %", "10", "99.9 %", "100", "99.99 %", "1000", "max", "10000");
        latencyMsByPercentile.forEach((percentile, latencyMs) ->
        {
            final double x = Double.parseDouble(labels.get(percentile).getAttribute("x"));
            final double y = Double.parseDouble(labels.get(latencyMs).getAttribute("y"));
            assertTrue(
                points.stream().anyMatch((point) ->
                    Math.abs(point[0] - x) < TOLERANCE && Math.abs(point[1] - y) < TOLERANCE),
                () -> percentile + " is not at " + latencyMs + " ms: " + x + "," + y);
            assertTrue(
                "50 %".equals(percentile) || points.stream().allMatch((point) ->
                    point[0] < x + TOLERANCE || point[1] < y - TOLERANCE),
                () -> "no rise right after " + percentile);
        });
        assertEquals(labels.get("50 %").getAttribute("x"), String.valueOf(points.get(0)[0]));
        assertEquals(labels.get("max").getAttribute("x"), String.valueOf(points.getLast()[0]));
    }

    @Test
    void shouldDrawWhatWasMeasuredAndKeepTextAsText() throws Exception
    {
        final Histogram histogram = new Histogram(3);
        record(histogram, 1, 1);
        final LatencyPlot plot = new LatencyPlot("<b>1000</b> & \"more\"");
        plot.add("report", histogram);
        plot.add("trade", new Histogram(3));
        plot.add("row", histogram);

        final Document svg = written(plot);
        assertEquals(2, svg.getElementsByTagName("polyline").getLength());
        final Map<String, Element> texts = texts(svg);
        assertTrue(texts.keySet().containsAll(List.of("report", "row", "<b>1000</b> & \"more\"")), texts::toString);
        assertTrue(!texts.containsKey("trade"), texts::toString);
    }

    @Test
    void shouldLeaveGapsInEachLineThatMayCoverAnother() throws Exception
    {
        final Histogram histogram = new Histogram(3);
        record(histogram, 1, 1);
        final LatencyPlot plot = new LatencyPlot("");
        List.of("report", "record", "trade row", "all rows").forEach((name) -> plot.add(name, histogram));

        final NodeList lines = written(plot).getElementsByTagName("polyline");
        for (int i = 1; i < lines.getLength(); i++)
        {
            assertNotEquals("none", ((Element)lines.item(i)).getAttribute("stroke-dasharray"), "line " + i);
        }
    }

    @Test
    void shouldWriteTheFileAnew() throws Exception
    {
        final Path file = folder.resolve("plot.svg");
        Files.writeString(file, "x".repeat(100_000));
        final LatencyPlot plot = new LatencyPlot("nothing measured");
        plot.write(file);
        assertEquals(plot.toString(), Files.readString(file));
    }

    private static void record(final Histogram histogram, final long latencyMs, final long count)
    {
        histogram.recordValueWithCount(TimeUnit.MILLISECONDS.toNanos(latencyMs), count);
    }

    private Document written(final LatencyPlot plot) throws Exception
    {
        final Path file = folder.resolve("plot.svg");
        plot.write(file);
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
    }

    private static Map<String, Element> texts(final Document svg)
    {
        final Map<String, Element> texts = new LinkedHashMap<>();
        final NodeList elements = svg.getElementsByTagName("text");
        for (int i = 0; i < elements.getLength(); i++)
        {
            texts.put(elements.item(i).getTextContent(), (Element)elements.item(i));
        }
        return texts;
    }

    private static List<double[]> points(final Document svg)
    {
        final Element line = (Element)svg.getElementsByTagName("polyline").item(0);
        return Arrays.stream(line.getAttribute("points").split(" "))
            .map((point) -> Arrays.stream(point.split(",")).mapToDouble(Double::parseDouble).toArray())
            .toList();
    }
}
