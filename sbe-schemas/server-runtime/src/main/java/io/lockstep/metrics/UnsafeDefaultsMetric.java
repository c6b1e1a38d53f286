package io.lockstep.metrics;

import io.lockstep.settings.ChangedDefault;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The gauge with which each process reports the {@link ChangedDefault}s that it can see. Stateless. */
public final class UnsafeDefaultsMetric
{
    private static final Metric GAUGE = new Metric("lockstep_unsafe_default", Metric.Type.GAUGE,
        "1 while an earlier release's unsafe default is in force; see docs/operating/defaults.md.",
        List.of("name", "value"));
    private static final Pattern SAMPLE =
        Pattern.compile("(?m)^" + GAUGE.name() + "\\{name=\"([^\"]+)\",value=\"([^\"]*)\"} ([01])$");

    private UnsafeDefaultsMetric()
    {
    }

    public static List<Metric> all()
    {
        return List.of(GAUGE);
    }

    public static void add(final Scrape scrape, final ChangedDefault change, final boolean isOld)
    {
        add(scrape, change, isOld, isOld ? change.oldValue() : change.newValue());
    }

    public static void add(final Scrape scrape, final ChangedDefault change, final boolean isOld, final String value)
    {
        scrape.add(GAUGE, isOld, change.key(), value);
    }

    /** The values in force by name; empty if the page lacks the metric, as that of release 0.7.0 does. */
    public static Optional<Map<String, String>> parse(final String page)
    {
        final Map<String, String> inForce = new LinkedHashMap<>();
        SAMPLE.matcher(page).results().filter((sample) -> "1".equals(sample.group(3)))
            .forEach((sample) -> inForce.put(sample.group(1), sample.group(2)));
        return SAMPLE.matcher(page).find() ? Optional.of(inForce) : Optional.empty();
    }
}
