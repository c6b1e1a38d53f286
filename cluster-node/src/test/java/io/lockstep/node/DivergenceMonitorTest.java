package io.lockstep.node;

import io.lockstep.service.status.ServiceStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A node stops only if a majority agrees on another hash. It counts every difference that it sees. */
class DivergenceMonitorTest
{
    @ParameterizedTest
    @CsvSource({
        "7, 7, 0, 1024, 0",
        "8, 8, 1, 0, 1",
        "7, 8, 0, 0, 1",
        "8, 9, 0, 0, 1",
        "8, , 0, 0, 1",
        "7, , 0, 0, 0",
        ", , 0, 0, 0"})
    void shouldStopTheOddNodeOnly(
        final Long first, final Long second, final int stops, final long agreed, final int differences)
    {
        final ServiceStatus status = new ServiceStatus();
        status.chainMarks().onEvents(1024, 7);
        final AtomicInteger stopCount = new AtomicInteger();
        final DivergenceMonitor watch = new DivergenceMonitor(configuration(), status, new DivergenceMonitor.Listener()
        {
            @Override
            public long joinedPosition()
            {
                return 0;
            }

            @Override
            public void onPeerPosition(final int nodeId, final long logPosition)
            {
            }

            @Override
            public void onDivergence()
            {
                stopCount.incrementAndGet();
            }
        });

        watch.compare(Map.of(1, marks(first), 2, marks(second)));
        assertEquals(stops, stopCount.get(), "stops");
        assertEquals(differences, status.differenceCount(), "differences that are told");
        assertEquals(agreed, watch.agreedEventSeq(), "event that all agree on");
    }

    private static Map<Long, Long> marks(final Long hash)
    {
        final Map<Long, Long> marks = new HashMap<>();
        if (null != hash)
        {
            marks.put(1024L, hash);
        }
        return marks;
    }

    private static NodeConfiguration configuration()
    {
        final Properties properties = new Properties();
        properties.setProperty("node.id", "0");
        properties.setProperty("cluster.members", "127.0.0.1:20000,127.0.0.1:20100,127.0.0.1:20200");
        properties.setProperty("data.dir", "data");
        properties.setProperty("principals.file", "principals.properties");
        return NodeConfiguration.of(properties);
    }
}
