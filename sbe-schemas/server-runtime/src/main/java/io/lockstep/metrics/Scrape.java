package io.lockstep.metrics;

import io.lockstep.restore.DurableFiles;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * One snapshot of all metric values, in Prometheus text format 0.0.4. Label values are passed in the order of the
 * metric's labels. Single-threaded.
 */
public final class Scrape
{
    /** Content type of {@link #text}. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final Map<Metric, StringBuilder> samples = new LinkedHashMap<>();

    /** Adding a metric that is not in {@code declared} throws. */
    public Scrape(final MetricList declared)
    {
        declared.all().forEach((metric) -> samples.put(metric, new StringBuilder()));
    }

    boolean declares(final Metric metric)
    {
        return samples.containsKey(metric);
    }

    public Scrape add(final Metric metric, final long value, final String... labelValues)
    {
        return line(metric, "", null, Long.toString(value), labelValues);
    }

    public Scrape add(final Metric metric, final double value, final String... labelValues)
    {
        return line(metric, "", null, number(value), labelValues);
    }

    /** Adds a boolean as 1 or 0. */
    public Scrape add(final Metric metric, final boolean value, final String... labelValues)
    {
        return add(metric, value ? 1 : 0, labelValues);
    }

    /** Adds a histogram's buckets, count and sum, in seconds. */
    public Scrape add(final Metric metric, final Histogram histogram, final String... labelValues)
    {
        long count = 0;
        for (int bucket = 0; bucket < Histogram.boundCount(); bucket++)
        {
            count += histogram.count(bucket);
            line(metric, "_bucket", number(Histogram.boundSeconds(bucket)), Long.toString(count), labelValues);
        }
        count += histogram.count(Histogram.boundCount());
        line(metric, "_bucket", "+Inf", Long.toString(count), labelValues);
        return addSummary(metric, count, histogram.sumSeconds(), labelValues);
    }

    Scrape addSummary(final Metric metric, final long count, final double sum, final String... labelValues)
    {
        line(metric, "_count", null, Long.toString(count), labelValues);
        return line(metric, "_sum", null, number(sum), labelValues);
    }

    private Scrape line(
        final Metric metric, final String suffix, final String bound, final String value, final String... labelValues)
    {
        final StringBuilder text = samples.get(metric);
        if (null == text)
        {
            throw new IllegalArgumentException("not declared by this process: " + metric.name());
        }
        if (labelValues.length != metric.labels().size())
        {
            throw new IllegalArgumentException(metric.name() + " has the labels " + metric.labels());
        }
        text.append(metric.name()).append(suffix);
        char before = '{';
        for (int i = 0; i < labelValues.length; i++)
        {
            text.append(before).append(metric.labels().get(i)).append("=\"").append(escape(labelValues[i])).append('"');
            before = ',';
        }
        if (null != bound)
        {
            text.append(before).append("le=\"").append(bound).append('"');
            before = ',';
        }
        text.append('{' == before ? " " : "} ").append(value).append('\n');
        return this;
    }

    private static String number(final double value)
    {
        final boolean isWhole = value == Math.rint(value) && Math.abs(value) < 1e15;
        return isWhole ? Long.toString((long)value) : Double.toString(value);
    }

    private static String escape(final String text)
    {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    /** Returns the response body. Metrics without a value are omitted. */
    public String text()
    {
        final StringBuilder text = new StringBuilder(16 * 1024);
        samples.forEach((metric, lines) ->
        {
            if (!lines.isEmpty())
            {
                text.append("# HELP ").append(metric.name()).append(' ')
                    .append(metric.help().replace("\\", "\\\\").replace("\n", "\\n"))
                    .append("\n# TYPE ").append(metric.name()).append(' ')
                    .append(metric.type().name().toLowerCase(Locale.ROOT)).append('\n').append(lines);
            }
        });
        return text.toString();
    }

    /** Atomically replaces a file with the text, for a collector that reads files. */
    public void write(final Path file)
    {
        DurableFiles.writeWithoutFsync(file, text().getBytes(StandardCharsets.UTF_8));
    }
}
