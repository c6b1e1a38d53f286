package io.lockstep.gateway.feed;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.http.ConnectionUpgrade;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.sbe.FeedProtocol;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestPorts;
import io.netty.channel.Channel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A reader that stops reading holds up neither the feed nor another reader, whatever its buffers can take. */
class SlowReaderTest
{
    private static final int PACKET_LENGTH = FeedProtocol.MAX_PACKET_LENGTH;
    private static final int BATCH = 250;
    /** 20 MB, which exceeds the term buffer and the socket buffers. */
    private static final int PACKETS = 60 * BATCH;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[PACKET_LENGTH]);

    @Test
    void shouldSendEverythingOverUdpBesideAStalledReaderAndDropWhenAllStall()
    {
        final int port = TestPorts.findBase();
        final WakeupGroup wakeups = new WakeupGroup();
        try (MediaDriver driver = MediaDriver.launch(wakeups.configure(new MediaDriver.Context())
            .aeronDirectoryName(CommonContext.generateRandomDirName()).dirDeleteOnShutdown(true));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            AeronFeedPublisher feed = new AeronFeedPublisher(
                () -> wakeups.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())), wakeups,
                "127.0.0.1", port);
            UdpReader stalled = new UdpReader(aeron, port, AeronFeedPublisher.INCREMENTS_STREAM_ID);
            UdpReader fast = new UdpReader(aeron, port, AeronFeedPublisher.INCREMENTS_STREAM_ID))
        {
            Await.until("both readers get packets", () ->
            {
                feed.send(numbered(-1), 0, Integer.BYTES);
                return !stalled.poll().packets.isEmpty() && !fast.poll().packets.isEmpty();
            });
            // A publication is connected a moment before it has a window, and drops the probes of that moment.
            final long droppedProbes = feed.droppedCount();
            for (int i = 0; i < PACKETS; i++)
            {
                feed.send(numbered(i), 0, PACKET_LENGTH);
                final int last = i;
                if (BATCH - 1 == i % BATCH)
                {
                    feed.poll();
                    Await.until("the fast reader has packet " + i,
                        () -> last == numberOf(fast.poll().packets.get(fast.packets.size() - 1)));
                }
            }
            assertTrue(stalled.isConnected());
            assertInOrder(PACKETS, fast.packets);
            assertEquals(droppedProbes, feed.droppedCount());

            for (int i = 0; i < PACKETS; i++)
            {
                feed.send(packet, 0, PACKET_LENGTH);
            }
            assertTrue(feed.droppedCount() > droppedProbes);
        }
    }

    @Test
    void shouldDisconnectAStalledWebSocketAndSendEverythingToTheOther() throws IOException
    {
        final WebSocketFeedPublisher feed = new WebSocketFeedPublisher(1 << 20);
        try (HttpServer server = serve(feed);
            Socket stalled = new Socket("127.0.0.1", server.port());
            WebSocketReader fast = new WebSocketReader(server.port()))
        {
            upgrade(stalled);
            Await.until("both wait for a snapshot", () -> 2 == feed.connectionCount());
            feed.send(numbered(PACKETS), 0, PACKET_LENGTH);
            final PacketBuffer snapshot = new PacketBuffer();
            snapshot.onPacket(numbered(-1), 0, Integer.BYTES);
            feed.beginSnapshot(snapshot);

            for (int i = 0; i < PACKETS; i++)
            {
                feed.send(numbered(i), 0, PACKET_LENGTH);
                final int count = i + 2;
                if (BATCH - 1 == i % BATCH)
                {
                    feed.flush();
                    Await.until("the fast reader has packet " + i, () -> count == fast.packets.size());
                }
            }

            assertEquals(-1, numberOf(fast.packets.peek()));
            assertInOrder(PACKETS, fast.packets);
            assertEquals(1, feed.slowCount());
            assertEquals(1, feed.connectionCount());
            assertTrue(stalled.getInputStream().readAllBytes().length < PACKETS * PACKET_LENGTH);
        }
    }

    /** TLS copies all that is written to a connection, so a whole snapshot there would cost its size per reader. */
    @Test
    void shouldHandAStalledWebSocketOnlyAPartOfItsSnapshotAndBoundTheIncrementsBehindIt() throws IOException
    {
        final WebSocketFeedPublisher feed = new WebSocketFeedPublisher(1 << 20);
        final Queue<Channel> channels = new ConcurrentLinkedQueue<>();
        final ConnectionUpgrade recorder = (context, request, roomCheck) ->
        {
            channels.add(context.channel());
            return feed.take(context, request, roomCheck);
        };
        try (HttpServer server = serve(recorder);
            Socket stalled = new Socket("127.0.0.1", server.port()))
        {
            upgrade(stalled);
            Await.until("it waits for a snapshot", feed::wantsSnapshot);
            feed.beginSnapshot(snapshotOf(PACKETS));
            final Channel channel = channels.remove();
            final long heldBytes = channel.eventLoop().submit(channel.unsafe().outboundBuffer()::totalPendingWriteBytes)
                .syncUninterruptibly().getNow();
            assertTrue(heldBytes < 100_000, "the connection holds " + heldBytes);

            for (int i = 0; i < 4 * BATCH; i++)
            {
                feed.send(packet, 0, PACKET_LENGTH);
                feed.flush();
            }
            Await.until("it is disconnected", () -> 0 == feed.connectionCount());
            assertEquals(1, feed.slowCount());
        }
    }

    @Test
    void shouldServeALargeSnapshotOverWebSocketAfterReadersThatStalledInTheirs() throws IOException
    {
        final WebSocketFeedPublisher feed = new WebSocketFeedPublisher(1 << 20);
        try (HttpServer server = serve(feed);
            Socket first = new Socket("127.0.0.1", server.port());
            Socket second = new Socket("127.0.0.1", server.port()))
        {
            for (final Socket stalled : List.of(first, second))
            {
                upgrade(stalled);
                Await.until("it waits for a snapshot", feed::wantsSnapshot);
                // The size of a million orders.
                feed.beginSnapshot(snapshotOf(2 * PACKETS));
            }
            try (WebSocketReader fast = new WebSocketReader(server.port()))
            {
                Await.until("the third is connected", () -> 3 == feed.connectionCount());
                assertTrue(feed.wantsSnapshot());
                feed.beginSnapshot(snapshotOf(PACKETS));
                feed.send(numbered(PACKETS), 0, PACKET_LENGTH);
                feed.flush();

                Await.until("it has the snapshot and the increment", () -> fast.packets.size() > PACKETS);
                assertInOrder(PACKETS + 1, fast.packets);
                assertTrue(feed.slowCount() > 0);
                assertTrue(first.getInputStream().readAllBytes().length < 2 * PACKETS * PACKET_LENGTH);
            }
        }
    }

    static HttpServer serve(final ConnectionUpgrade feed)
    {
        return new HttpServer(
            "127.0.0.1", 0, 1, new ConnectionLimits(8, 0, 1_024), new FeedDispatcher(Map.of(), ""), null, feed);
    }

    private static void upgrade(final Socket socket) throws IOException
    {
        socket.getOutputStream().write(("GET /feed HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\n" +
            "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: " + "A".repeat(22) +
            "==\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private PacketBuffer snapshotOf(final int packetCount)
    {
        final PacketBuffer snapshot = new PacketBuffer();
        for (int i = 0; i < packetCount; i++)
        {
            snapshot.onPacket(numbered(i), 0, PACKET_LENGTH);
        }
        return snapshot;
    }

    private UnsafeBuffer numbered(final int number)
    {
        packet.putInt(0, number);
        return packet;
    }

    private static int numberOf(final byte[] bytes)
    {
        return new UnsafeBuffer(bytes).getInt(0);
    }

    private static void assertInOrder(final int count, final Collection<byte[]> packets)
    {
        assertEquals(IntStream.range(0, count).boxed().toList(),
            packets.stream().map(SlowReaderTest::numberOf).dropWhile((number) -> number < 0).toList());
    }
}
