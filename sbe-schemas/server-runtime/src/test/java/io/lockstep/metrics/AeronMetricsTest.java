package io.lockstep.metrics;

import io.aeron.AeronCounters;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.Locale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AeronMetricsTest
{
    private final CountersManager counters = new CountersManager(
        new UnsafeBuffer(ByteBuffer.allocateDirect(256 * 1024)),
        new UnsafeBuffer(ByteBuffer.allocateDirect(64 * 1024)));

    /** Each metric must show the counter that its name promises. */
    @Test
    void shouldBearAeronsOwnNames() throws ReflectiveOperationException
    {
        final MetricList list = new MetricList().addAll(AeronMetrics.ofCluster());
        int value = 100;
        for (final Metric metric : list.all())
        {
            final Field typeId = AeronCounters.class.getField(metric.name().toUpperCase(Locale.ROOT) + "_TYPE_ID");
            counters.setCounterValue(counters.allocate(metric.name(), typeId.getInt(null)), value++);
        }
        final Scrape scrape = new Scrape(list);
        AeronMetrics.add(counters, scrape);
        value = 100;
        for (final Metric metric : list.all())
        {
            assertTrue(scrape.text().contains("\n" + metric.name() + ' ' + value++ + '\n'), metric.name());
        }
    }

    @Test
    void shouldLeaveOutWhatTheProcessHasNotDeclared()
    {
        counters.allocate("of a node whose media driver is shared", AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID);
        final Scrape scrape = new Scrape(new MetricList().addAll(AeronMetrics.ofDriver()));
        AeronMetrics.add(counters, scrape);
        assertEquals("", scrape.text());
    }
}
