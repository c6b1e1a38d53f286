package io.lockstep.metrics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The metrics of a process, each declared once. Declare all in a static initialiser; after that any thread may read.
 */
public final class MetricList
{
    private static final int HELP_WIDTH = 100;
    private static final String HELP_INDENT = "    ";

    private final Map<String, Metric> byName = new LinkedHashMap<>();

    /** Declares a counter. Its name must end in {@code _total}. */
    public Metric counter(final String name, final String help, final String... labels)
    {
        return add(new Metric(name, Metric.Type.COUNTER, help, List.of(labels)));
    }

    /** Declares a gauge. Its name should include the unit. */
    public Metric gauge(final String name, final String help, final String... labels)
    {
        return add(new Metric(name, Metric.Type.GAUGE, help, List.of(labels)));
    }

    /** Declares a histogram. Its name should include the unit. */
    public Metric histogram(final String name, final String help, final String... labels)
    {
        return add(new Metric(name, Metric.Type.HISTOGRAM, help, List.of(labels)));
    }

    Metric add(final Metric metric)
    {
        if (null != byName.put(metric.name(), metric))
        {
            throw new IllegalStateException("declared twice: " + metric.name());
        }
        return metric;
    }

    public MetricList addAll(final List<Metric> others)
    {
        others.forEach(this::add);
        return this;
    }

    /** Returns all metrics in declaration order. */
    public List<Metric> all()
    {
        return Collections.unmodifiableList(new ArrayList<>(byName.values()));
    }

    /** Returns the text of {@code --metrics}: every metric with its type, labels and description. */
    public String help()
    {
        final StringBuilder text = new StringBuilder();
        for (final Metric metric : byName.values())
        {
            text.append(metric.name()).append(labels(metric)).append(" (").append(type(metric)).append(')');
            int column = HELP_WIDTH;
            for (final String word : metric.help().split(" "))
            {
                final boolean isNewLine = column + 1 + word.length() > HELP_WIDTH;
                column = (isNewLine ? HELP_INDENT.length() : column + 1) + word.length();
                text.append(isNewLine ? "\n" + HELP_INDENT : " ").append(word);
            }
            text.append('\n');
        }
        return text.toString();
    }

    /** Returns the content of {@link #help} as a Markdown table. */
    public String markdown()
    {
        final StringBuilder text = new StringBuilder("| metric | type | description |\n|---|---|---|\n");
        for (final Metric metric : byName.values())
        {
            text.append("| `").append(metric.name()).append(labels(metric)).append("` | ").append(type(metric))
                .append(" | ").append(metric.help().replace("|", "\\|").replace("<", "&lt;")).append(" |\n");
        }
        return text.toString();
    }

    private static String labels(final Metric metric)
    {
        return metric.labels().isEmpty() ? "" : '{' + String.join(",", metric.labels()) + '}';
    }

    private static String type(final Metric metric)
    {
        return metric.type().name().toLowerCase(Locale.ROOT);
    }
}
