package io.lockstep.metrics;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ScrapeTest
{
    private final MetricList list = new MetricList();

    @Test
    void shouldWriteWhatPrometheusReads()
    {
        final Metric refusals = list.counter("refusals_total", "Refused \\ commands.", "code", "by");
        final Metric free = list.gauge("free_bytes", "Free.");
        list.gauge("nothing", "Has no value.");
        final String text = new Scrape(list)
            .add(free, 1e20)
            .add(refusals, 3, "BUSY", "a \"b\"\\\n")
            .add(refusals, 4, "STALE", "")
            .text();
        assertEquals("""
            # HELP refusals_total Refused \\\\ commands.
            # TYPE refusals_total counter
            refusals_total{code="BUSY",by="a \\"b\\"\\\\\\n"} 3
            refusals_total{code="STALE",by=""} 4
            # HELP free_bytes Free.
            # TYPE free_bytes gauge
            free_bytes 1.0E20
            """, text);
    }

    @Test
    void shouldCountDurationsUpToEachBound()
    {
        final Metric metric = list.histogram("wait_seconds", "Waiting.", "of");
        final Histogram histogram = new Histogram();
        histogram.record(50_000);
        histogram.record(50_001);
        histogram.record(-5);
        histogram.record(60_000_000_000L);
        final String text = new Scrape(list).add(metric, histogram, "orders").text();
        assertTrue(text.contains("wait_seconds_bucket{of=\"orders\",le=\"5.0E-5\"} 2\n"), text);
        assertTrue(text.contains("wait_seconds_bucket{of=\"orders\",le=\"1.0E-4\"} 3\n"), text);
        assertTrue(text.contains("wait_seconds_bucket{of=\"orders\",le=\"10\"} 3\n"), text);
        assertTrue(text.contains("wait_seconds_bucket{of=\"orders\",le=\"+Inf\"} 4\n"), text);
        assertTrue(text.contains("wait_seconds_count{of=\"orders\"} 4\n"), text);
        assertTrue(text.contains("wait_seconds_sum{of=\"orders\"} 60.000100001\n"), text);
    }

    @Test
    void shouldRefuseWhatWasNotDeclared()
    {
        final Metric foreign = new MetricList().gauge("foreign", "Of another process.");
        final Metric labelled = list.gauge("labelled", "Has a label.", "of");
        final Scrape scrape = new Scrape(list);
        assertThrows(IllegalArgumentException.class, () -> scrape.add(foreign, 1));
        assertThrows(IllegalArgumentException.class, () -> scrape.add(labelled, 1));
        assertThrows(IllegalStateException.class, () -> list.gauge("labelled", "Again."));
    }
}
