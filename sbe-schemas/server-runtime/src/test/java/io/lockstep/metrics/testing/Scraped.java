package io.lockstep.metrics.testing;

import io.lockstep.metrics.MetricList;
import io.lockstep.settings.testing.ManualTable;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The parsed values of a Prometheus scrape, by name and labels. */
public final class Scraped
{
    private static final Path PAGE = Path.of("docs", "reference", "metrics.md");

    private final TreeMap<String, Double> values = new TreeMap<>();
    private final Set<String> names = new TreeSet<>();

    private Scraped(final String text)
    {
        for (final String line : text.split("\n"))
        {
            if (line.startsWith("# TYPE "))
            {
                names.add(line.split(" ")[2]);
            }
            else if (!line.startsWith("#"))
            {
                final int blank = line.lastIndexOf(' ');
                values.put(line.substring(0, blank), Double.valueOf(line.substring(blank + 1)));
            }
        }
    }

    /**
     * Read the metrics of a process.
     *
     * @param url of them.
     * @return the values.
     * @throws IOException          when the process does not answer.
     * @throws InterruptedException when the thread is interrupted.
     */
    public static Scraped from(final String url) throws IOException, InterruptedException
    {
        final HttpResponse<String> response = HttpClient.newHttpClient().send(
            HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
        if (200 != response.statusCode())
        {
            throw new AssertionError(url + " answers " + response.statusCode() + ": " + response.body());
        }
        return new Scraped(response.body());
    }

    /**
     * Look at one value.
     *
     * @param series name of the metric, with its labels in braces.
     * @return the value; an error when there is none.
     */
    public double value(final String series)
    {
        final Double value = values.get(series);
        if (null == value)
        {
            throw new AssertionError("no " + series + " in " + values);
        }
        return value;
    }

    /**
     * Find declared metrics without a value.
     *
     * @param declared by the process.
     * @return their names.
     */
    public Set<String> missing(final MetricList declared)
    {
        final Set<String> missing = new TreeSet<>();
        declared.all().forEach((metric) -> missing.add(metric.name()));
        missing.removeAll(names);
        return missing;
    }

    /**
     * Fail unless the manual's page of metrics shows these.
     *
     * @param process  whose table it is.
     * @param declared by the process.
     * @throws IOException when the page cannot be read or written.
     */
    public static void assertOnPage(final String process, final MetricList declared) throws IOException
    {
        ManualTable.assertShows(PAGE, "metrics of " + process, declared.markdown());
    }
}
