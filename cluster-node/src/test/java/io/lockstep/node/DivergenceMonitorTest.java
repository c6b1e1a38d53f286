package io.lockstep.node;

import io.lockstep.net.StatusServer;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import static java.nio.charset.StandardCharsets.US_ASCII;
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
        final AtomicInteger askedCount = new AtomicInteger();
        try (StatusServer other = peer("other", askedCount); StatusServer same = peer("", new AtomicInteger());
            DivergenceMonitor watch = new DivergenceMonitor(
                configuration(other.port() - HTTP_OFFSET, same.port() - HTTP_OFFSET), new ServiceStatus(), listener))
        {
            watch.start();
            // A peer is asked again only after its answer has been taken.
            Await.until("both peers are read", () -> askedCount.get() > 1 && peerPositions.containsKey(2));

            assertEquals(Map.of(2, 4096L), peerPositions);
        }
    }

    @Test
    void shouldBeConfirmedByOnePeerWhileTheOtherNeverAnswers() throws IOException
    {
        final ServiceStatus status = new ServiceStatus();
        status.tickMarks().onEntry(4096, 7);

        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            StatusServer healthy = peer("", new AtomicInteger());
            DivergenceMonitor watch = new DivergenceMonitor(
                configuration(silent.getLocalPort() - HTTP_OFFSET, healthy.port() - HTTP_OFFSET), status, listener))
        {
            watch.start();
            try (Socket request = silent.accept())
            {
                final PrintStream answer = new PrintStream(request.getOutputStream(), true, US_ASCII);
                answer.print("HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n");
                watch.quorum().onJoined(4096);

                // The trickle keeps the request from timing out.
                Await.until("the confirmation", () ->
                {
                    answer.print(' ');
                    return watch.isConfirmed();
                });
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, ANSWERED, /checkpoints?upto=4096&after=5",
        "false, INCOMPARABLE, /chain?after=5"})
    void shouldReadAPeersChainWithOneRequest(
        final boolean servesCheckpoints, final PeerChainReader.Contact contact, final String request)
    {
        final List<String> requests = new CopyOnWriteArrayList<>();
        final String chain = "8192\n1024 9\n";
        try (StatusServer peer =
            new StatusServer("127.0.0.1", TestPorts.findBase() + HTTP_OFFSET, StatusServer.TEXT, () -> ""))
        {
            peer.page("/status", StatusServer.JSON, () -> "{\"nodeId\":1,\"role\":\"FOLLOWER\"}")
                .handle(servesCheckpoints ? ChainQuorum.PAGE : "/chain", (exchange) ->
                {
                    requests.add(exchange.getRequestURI().toString());
                    StatusServer.respond(exchange, HttpURLConnection.HTTP_OK, StatusServer.TEXT,
                        servesCheckpoints ? "4096 7\n" + PeerChainReader.CHAIN_HEADING + chain : chain);
                }).start();

            final PeerChainReader.Reading reading =
                new PeerChainReader(configuration(peer.port() - HTTP_OFFSET, 20_200), 1).checkpointsAndChain(4096, 5);

            assertEquals(List.of(request), requests);
            assertEquals(contact, reading.checkpoints().contact());
            assertEquals(servesCheckpoints ? Map.of(4096L, 7L) : Map.of(), reading.checkpoints().hashes());
            assertEquals(8192, reading.chain().logPosition());
            assertEquals(Map.of(1024L, 9L), reading.chain().hashes());
        }
    }

    private static StatusServer peer(final String restoreId, final AtomicInteger askedCount)
    {
        return new StatusServer("127.0.0.1", TestPorts.findBase() + HTTP_OFFSET, StatusServer.TEXT, () -> "")
            .page("/chain", StatusServer.TEXT, () -> "4096\n")
            .page(ChainQuorum.PAGE, StatusServer.TEXT, () -> "4096 7\n")
            .page(NodeStorage.POSITIONS_PAGE, StatusServer.TEXT, () -> restoreId + "\n" + askedCount.incrementAndGet())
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
