package io.lockstep.benchmarks.settlement;

import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import java.lang.management.ManagementFactory;

/** The rows or records that a sink has sent to its store, in so many requests and bytes. */
record StoreTraffic(long rows, long requests, long bytes)
{
    static final StoreTraffic NONE = new StoreTraffic(0, 0, 0);

    StoreTraffic plus(final StoreTraffic other)
    {
        return new StoreTraffic(rows + other.rows, requests + other.requests, bytes + other.bytes);
    }

    StoreTraffic minus(final StoreTraffic other)
    {
        return new StoreTraffic(rows - other.rows, requests - other.requests, bytes - other.bytes);
    }

    /** The totals of this process's open Kafka producers, by their own metrics. */
    static StoreTraffic ofKafkaProducers()
    {
        final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        StoreTraffic sum = NONE;
        try
        {
            for (final ObjectName name : server.queryNames(
                new ObjectName("kafka.producer:type=producer-metrics,*"), null))
            {
                sum = sum.plus(new StoreTraffic(
                    ((Number)server.getAttribute(name, "record-send-total")).longValue(),
                    ((Number)server.getAttribute(name, "request-total")).longValue(),
                    ((Number)server.getAttribute(name, "outgoing-byte-total")).longValue()));
            }
        }
        catch (final JMException ex)
        {
            throw new IllegalStateException("cannot read the producers' metrics", ex);
        }
        return sum;
    }
}
