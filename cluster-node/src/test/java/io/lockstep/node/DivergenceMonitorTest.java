package io.lockstep.node;

import io.lockstep.net.StatusServer;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A node stops only if a majority agrees on another hash. It counts every difference that it sees. */
class DivergenceMonitorTest
{
    private static final int HTTP_OFFSET = new NodeConfiguration.Member("", 0).httpPort();

    private final AtomicInteger stopCount = new AtomicInteger();
    private final Map<Integer, Long> peerPositions = new ConcurrentHashMap<>();
    private final DivergenceMonitor.Listener listener = new DivergenceMonitor.Listener()
    {
        @Override
        public void onPeerPosition(final int nodeId, final long logPosition)
        {
            peerPositions.put(nodeId, logPosition);
        }

        @Override
        public void onDivergence()
        {
            stopCount.incrementAndGet();
        }
    };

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
        final DivergenceMonitor watch = new DivergenceMonitor(configuration(20_100, 20_200), status, listener);

        watch.compare(Map.of(1, marks(first), 2, marks(second)));
        assertEquals(stops, stopCount.get(), "stops");
        assertEquals(differences, status.differenceCount(), "differences that are told");
        assertEquals(agreed, watch.agreedEventSeq(), "event that all agree on");
    }

    @Test
    void shouldNoteNoPositionOfAPeerWithAnotherRestoreId()
    {
        try (StatusServer other = peer("other"); StatusServer same = peer("");
            DivergenceMonitor watch = new DivergenceMonitor(
                configuration(other.port() - HTTP_OFFSET, same.port() - HTTP_OFFSET), new ServiceStatus(), listener))
        {
            watch.start();
            Await.until("the last peer is read", () -> peerPositions.containsKey(2));

            assertEquals(Map.of(2, 4096L), peerPositions);
        }
    }

    private static StatusServer peer(final String restoreId)
    {
        return new StatusServer("127.0.0.1", TestPorts.findBase() + HTTP_OFFSET, StatusServer.TEXT, () -> "")
            .page("/chain", StatusServer.TEXT, () -> "4096\n")
            .page(NodeStorage.POSITIONS_PAGE, StatusServer.TEXT, () -> restoreId + "\n")
            .start();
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

    private static NodeConfiguration configuration(final int secondPort, final int thirdPort)
    {
        final Properties properties = new Properties();
        properties.setProperty("node.id", "0");
        properties.setProperty(
            "cluster.members", "127.0.0.2:20000,127.0.0.1:" + secondPort + ",127.0.0.1:" + thirdPort);
        properties.setProperty("data.dir", "data");
        properties.setProperty("principals.file", "principals.properties");
        return NodeConfiguration.of(properties);
    }
}
