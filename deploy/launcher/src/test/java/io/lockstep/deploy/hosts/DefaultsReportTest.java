package io.lockstep.deploy.hosts;

import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import io.lockstep.metrics.UnsafeDefaultsMetric;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.settings.ChangedDefault;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DefaultsReportTest
{
    private static final String IDS =
        "  execution.ids=event (gateway, gateway2): two reports can share an execution id";
    private static final String UNCHECKED =
        "  not checked: node1, bridge (not started yet, of an earlier release, or " +
        "metrics.readers excludes this machine)";

    private final DefaultsReport report = new DefaultsReport(
        List.of(process("kafka", Map.of()), process("node0", Map.of("eventSeq", 5L, "featureLevel", 8L)),
        process("node1", Map.of()), process("gateway", Map.of("ready", true)),
        process("gateway2", Map.of("ready", true)), process("bridge", Map.of("ready", true))),
        DefaultsReportTest::metrics);

    @Test
    void shouldNameTheLevelEachUnsafeDefaultAndTheProcessesThatDoNotSay()
    {
        assertEquals(
            List.of("", "feature level: 8; the latest is " + FeatureLevel.LATEST,
            "unsafe defaults in force (see docs/operating/defaults.md):",
            "  feature.level=8 (node0): " + ChangedDefault.FEATURE_LEVEL.risk(), IDS, UNCHECKED),
            lines(report::print));
    }

    @Test
    void shouldNameAllButTheLevelBeforeARaise()
    {
        assertEquals(
            List.of("Unsafe defaults that remain at any level (see docs/operating/defaults.md):", IDS, UNCHECKED),
            lines(report::printRemaining));
    }

    private static SystemStatus.Entry process(final String name, final Map<String, Object> page)
    {
        return new SystemStatus.Entry(name, "", 1, 1, "", page, true);
    }

    private static String metrics(final SystemStatus.Entry process)
    {
        final Scrape scrape = new Scrape(new MetricList().addAll(UnsafeDefaultsMetric.all()));
        if (process.name().startsWith("node"))
        {
            UnsafeDefaultsMetric.add(scrape, ChangedDefault.FEATURE_LEVEL, true, "8");
        }
        if (process.name().startsWith("gateway"))
        {
            UnsafeDefaultsMetric.add(scrape, ChangedDefault.EXECUTION_IDS, true);
            UnsafeDefaultsMetric.add(scrape, ChangedDefault.FILL_LIMIT, false);
        }
        return scrape.text();
    }

    private static List<String> lines(final Consumer<PrintWriter> printer)
    {
        final StringWriter text = new StringWriter();
        printer.accept(new PrintWriter(text));
        return text.toString().lines().toList();
    }
}
