package io.lockstep.gateway.feed;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterTool;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventTail;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.GatewayConfiguration;
import io.lockstep.gateway.GatewayServer;
import io.lockstep.gateway.TestCertificate;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.checkpoint.SnapshotFetcher;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.metrics.testing.Scraped;
import io.lockstep.sbe.client.PublicIdReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.feed.FeedOrderAddedDecoder;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import io.lockstep.sbe.feed.PacketKind;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPorts;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Feeds of real nodes, read over real sockets. */
@Tag("system")
class FeedServerTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;
    private static final int ROUNDS = 20;

    @TempDir
    private Path directory;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final int portA = TestPorts.findBase();
    private final int portB = portA + 2;
    private TestCluster cluster;
    private TestTrading trading;
    private Aeron aeron;
    private int orderCount;

    @AfterEach
    void stop()
    {
        CloseHelper.quietCloseAll(resources);
    }

    @Test
    @Tag("slow")
    void shouldSendTheSameBytesThroughAKilledLeaderAndARestart() throws IOException, InterruptedException
    {
        launchCluster(3);
        trade();
        launchFeed("a", portA);
        final FeedServer first = launchFeed("b", portB);
        final UdpReader readerA = join(portA);
        final UdpReader readerB = join(portB);
        final UdpReader stalled = join(portA);
        final WebSocketReader webSocket = own(new WebSocketReader(portA));
        Await.until("the snapshot arrives over WebSocket", () -> !webSocket.packets.isEmpty());
        final long joined = status(portA).get("sequence").asLong();

        trade();
        cluster.kill(cluster.awaitReady());
        final int leader = cluster.awaitReady();
        for (final int port : List.of(portA, portB))
        {
            Await.until("the feed follows the new leader", () ->
            {
                final JsonNode status = status(port);
                return leader == status.get("sourceNode").asInt() && status.get("ready").asBoolean();
            });
        }
        trade();
        final long stopped = awaitSame(joined + 4 * ROUNDS, readerA, readerB);
        first.close();
        trade();
        launchFeed("b", portB);
        assertTrue(status(portB).get("checkpointEventSeq").asLong() > 0);
        final long restarted = status(portB).get("sequence").asLong();
        final UdpReader laterB = join(portB);
        trade();
        final long last = awaitSame(joined + 8 * ROUNDS, readerA, laterB);

        final NavigableMap<Long, String> ofA = increments(readerA.packets);
        assertEquals(LongStream.rangeClosed(joined + 1, last).boxed().toList(), List.copyOf(ofA.keySet()));
        assertEquals(ofA.headMap(stopped, true), increments(readerB.packets));
        assertEquals(stopped + 2 * ROUNDS, restarted);
        assertEquals(ofA.tailMap(restarted, false), increments(laterB.packets));
        Await.until("WebSocket has all", () -> increments(webSocket.packets).containsKey(last));
        assertEquals(ofA, increments(webSocket.packets));
        assertEquals(PacketKind.SNAPSHOT, header(webSocket.packets.peek()).kind());
        assertEquals(joined, header(webSocket.packets.peek()).sequence());
        assertTrue(stalled.isConnected());
        assertEquals(snapshot(portA), snapshot(portB));
        assertEquals(last,
            Scraped.from("http://127.0.0.1:" + (portB + 1) + "/metrics").value("lockstep_feed_sequence"));
    }

    @Test
    @Tag("slow")
    void shouldNotContinueTheCheckpointOfAnotherHistory() throws IOException
    {
        launchCluster(1);
        trading.limit(1001, Side.SELL, PRICE, QUANTITY, "lost");
        launchFeed("lost", portA).close();
        final Path lost = checkpoint("lost");

        // Events of the same kinds at the same positions, and no later one.
        launchCluster(1);
        launchFeed("a", portA).close();
        final Path earlier = checkpoint("a");
        trading.limit(1001, Side.SELL, PRICE + 1, QUANTITY, "kept");
        Files.copy(lost, earlier.resolveSibling("feed-9999999999999.checkpoint"));
        launchFeed("b", portB).close();
        try (CheckpointStore store = new CheckpointStore(earlier.getParent(), () -> 0))
        {
            // Histories that differ only in the last event, and in the lengths of their events.
            final FeedCheckpoint last = FeedCheckpoint.decode(Files.readAllBytes(checkpoint("b")), new PacketBuffer());
            store.save(new FeedCheckpoint(last.before(), last.lastHash() + 1, last.translator()));
            store.save(new FeedCheckpoint(new Checkpoint(1, 32, 0), 0, last.translator()));
        }
        launchFeed("a", portA);
        launchFeed("b", portB);

        assertEquals(snapshot(portB), snapshot(portA));
        assertEquals(1, status(portA).get("orders").asInt());
        final long continued = status(portA).get("checkpointEventSeq").asLong();
        assertTrue(0 < continued && continued < status(portA).get("eventSeq").asLong(), "" + continued);
    }

    /** A tail that expects another chain halts at the first event, as one does whose first event is deleted. */
    @Test
    void shouldBeginWithASnapshotOfTheNodesIfTheFirstEventIsMissing() throws IOException
    {
        launchCluster(1);
        trading.limit(1001, Side.SELL, PRICE, QUANTITY, "before");
        Await.until("a snapshot is taken",
            () -> ClusterTool.snapshot(cluster.dataDir(0).resolve("cluster").toFile(), System.out));
        trading.limit(1001, Side.SELL, PRICE, QUANTITY, "after");
        final PrincipalKey key = PrincipalKey.read(cluster.keyFile(TestPrincipals.FEED));
        final String aeronDir = cluster.clientAeronDirectoryName();
        final SnapshotFetcher fetcher = new SnapshotFetcher(cluster.archiveEndpoints(), "127.0.0.1", aeronDir, key);
        final AtomicLong chainId = new AtomicLong(1);
        final PacketBuffer sent = new PacketBuffer();
        try (CheckpointStore checkpoints = new CheckpointStore(directory.resolve("a"), () -> 0);
            FeedSource source = new FeedSource(
                new LeaderTracker(new ExchangeClient.Context()
                    .ingressEndpoints(cluster.ingressEndpoints()).aeronDirectoryName(aeronDir).key(key)),
                List.of(cluster.archiveEndpoints()),
                () -> new EventTail.Context().aeronDirectoryName(aeronDir).key(key).chainId(chainId.getAndSet(0)),
                () -> fetcher.newest(1, () -> false), checkpoints, sent, () -> 0))
        {
            Await.until("the feed is live", () -> 0 == source.poll() && FeedState.LIVE == source.state());
            source.saveCheckpoint();
        }
        launchFeed("a", portA);

        assertEquals(0, sent.limit());
        assertEquals(2, status(portA).get("orders").asInt());
        assertEquals(1, status(portA).get("sequence").asInt());

        launchFeed("b", portB, Map.of("start.at.snapshot", "true"));
        assertEquals(2, status(portB).get("orders").asInt());
        assertEquals(1, status(portB).get("sequence").asInt(), "from the first event it would be 2");
    }

    @Test
    void shouldTellOnlyTheOwnerThePublicId() throws IOException
    {
        launchCluster(1);
        launchFeed("b", portB, Map.of("lookup.overlap.key.file", cluster.keyFile(TestPrincipals.GATEWAY).toString()));
        final int gatewayPort = launchGateway();
        final UdpReader reader = join(portB);
        trading.limit(1002, Side.BUY, PRICE - 1, QUANTITY, "first");
        trading.cancel(1002, "first");
        trading.limit(1002, Side.BUY, PRICE - 1, QUANTITY, "second");
        final long orderId = TestClient.report(trading.limit(1001, Side.SELL, PRICE, QUANTITY, "a").get(0)).orderId();

        // Nothing listens at feed A's port, so the gateway turns to B.
        final JsonNode answer = publicId(gatewayPort, "alice", orderId);

        final long sequence = answer.get("sequence").asLong();
        Await.until("the order is public", () -> increments(reader.poll().packets).containsKey(sequence));
        final UnsafeBuffer packet = new UnsafeBuffer(HexFormat.of().parseHex(increments(reader.packets).get(sequence)));
        final FeedOrderAddedDecoder added = new FeedOrderAddedDecoder().wrapAndApplyHeader(
            packet, MessageHeaderDecoder.ENCODED_LENGTH + FeedPacketDecoder.BLOCK_LENGTH, new MessageHeaderDecoder());
        assertEquals(PRICE, added.price());
        assertEquals(added.publicOrderId(), answer.get("publicOrderId").asLong());
        assertEquals(-1, publicId(gatewayPort, "bob", orderId).get("publicOrderId").asLong());
        assertEquals(List.of("COMPLETE " + added.publicOrderId(), "COMPLETE -1", "COMPLETE -1", "NOT_SUPPORTED -1"),
            publicIdsOverSbe(orderId, orderId - 1));
        assertEquals(List.of(200, 403), Stream.of(TestPrincipals.GATEWAY, TestPrincipals.BRIDGE)
            .map((principal) -> new FeedLookupSigner(PrincipalKey.read(cluster.keyFile(principal))))
            .map((signer) -> signer.sign(new FeedLookupSigner.Query(1001, orderId, 0)))
            .map((query) -> get(portB + 1, "/publicId?" + query, "none").statusCode()).toList());
        assertEquals(403, get(portB + 1, "/publicId", "none").statusCode());
        assertEquals(404, get(portB, "/metrics", "none").statusCode());
        assertEquals(RejectCode.UNAUTHORISED,
            new TestTrading(own(cluster.connect(TestPrincipals.FEED))).createAccount(1003));
    }

    @Test
    void shouldServeTheSnapshotAndTheIncrementsOverTlsOnly() throws Exception
    {
        launchCluster(1);
        trade();
        final TestCertificate certificate = TestCertificate.create(directory);
        launchFeed("a", portA, Map.of("websocket.tls.certificate.file", certificate.certificateFile(),
            "websocket.tls.key.file", certificate.keyFile()));
        final UdpReader udp = join(portA);
        final WebSocketReader secure = own(new WebSocketReader(
            HttpClient.newBuilder().sslContext(certificate.trustingContext()).build(), "wss", portA));
        Await.until("the snapshot arrives", () -> secure.packets.stream().anyMatch(FeedServerTest::isLast));

        assertEquals(snapshot(portA), secure.packets.stream()
            .filter((packet) -> PacketKind.SNAPSHOT == header(packet).kind()).map(HexFormat.of()::formatHex).toList());
        trading.limit(1001, Side.SELL, PRICE, QUANTITY, "later");
        Await.until("both have the increment",
            () -> !increments(secure.packets).isEmpty() && !increments(udp.poll().packets).isEmpty());
        assertEquals(increments(udp.packets), increments(secure.packets));
        assertThrows(CompletionException.class, () -> new WebSocketReader(portA));

        final TestCertificate renewed = TestCertificate.create(directory.resolve("renewed"));
        renewed.copyTo(certificate);
        Await.until("the renewed certificate is served", () -> renewed.isServedAt(portA));
        assertTrue(get(portA + 1, "/metrics", "none").body().contains("\nlockstep_certificate_expiry_timestamp"));
    }

    @Test
    void shouldJoinItsPeersSessionFromThatOnesCheckpoint() throws IOException, InterruptedException
    {
        launchCluster(1);
        trade();
        launchFeed("a", portA, Map.of("checkpoint.interval.ms", "10"));
        Await.until("a checkpoint is written", () -> status(portA).get("checkpointEventSeq").asLong() > 0);
        assertEquals(403, get(portA + 1, "/checkpoint?id=0&offset=0&signature=00", "none").statusCode());

        launchFeed("b", portB, Map.of(
            "checkpoint.peers", "127.0.0.1:" + (portA + 1), "checkpoint.interval.ms", "86400000"));

        assertTrue(status(portB).get("checkpointEventSeq").asLong() > 0);
        assertEquals(snapshot(portA), snapshot(portB));
    }

    private <T extends AutoCloseable> T own(final T resource)
    {
        resources.push(resource);
        return resource;
    }

    private void launchCluster(final int nodeCount)
    {
        CloseHelper.quietCloseAll(resources);
        resources.clear();
        cluster = own(TestCluster.launch(nodeCount));
        trading = new TestTrading(own(cluster.connect(TestPrincipals.GATEWAY)));
        trading.setUp();
        aeron = own(Aeron.connect(new Aeron.Context().aeronDirectoryName(cluster.clientAeronDirectoryName())));
    }

    private Properties clusterProperties(final String principal)
    {
        final Properties properties = new Properties();
        properties.setProperty("cluster.ingress", cluster.ingressEndpoints());
        properties.setProperty("cluster.archives", cluster.archiveEndpoints());
        properties.setProperty("cluster.key.file", cluster.keyFile(principal).toString());
        return properties;
    }

    private FeedServer launchFeed(final String name, final int port) throws IOException
    {
        return launchFeed(name, port, Map.of());
    }

    private FeedServer launchFeed(final String name, final int port, final Map<String, String> settings)
        throws IOException
    {
        final Properties properties = clusterProperties(TestPrincipals.FEED);
        properties.putAll(settings);
        properties.setProperty("feed.port", "" + port);
        properties.setProperty("data.dir", directory.resolve(name).toString());
        final FeedServer feed = own(new FeedServer(new FeedConfiguration(properties)));
        Await.until("feed " + name + " is ready", () ->
        {
            assertFalse(feed.hasFailed());
            return 200 == get(port + 1, "/readyz", "none").statusCode();
        });
        return feed;
    }

    private int launchGateway() throws IOException
    {
        final Path keys = Files.writeString(directory.resolve("keys"), """
            key.alice.secret=secret-of-alice-0123456789
            key.alice.account=1001
            key.alice.permissions=READ
            key.bob.secret=secret-of-bob-0123456789
            key.bob.account=1002
            key.bob.permissions=READ
            """);
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
        final int port = portA + 4;
        final Properties properties = clusterProperties(TestPrincipals.GATEWAY);
        properties.putAll(Map.of("http.port", "" + port, "http.rehearsal.orders", "0", "api.keys.file", "" + keys,
            "feed.status", "127.0.0.1:" + (portA + 1) + ",127.0.0.1:" + (portB + 1),
            "feed.key.file", cluster.keyFile(TestPrincipals.FEED).toString()));
        own(new GatewayServer(new GatewayConfiguration(properties)));
        Await.until("the gateway is ready", () -> 200 == get(port, "/readyz", "none").statusCode());
        return port;
    }

    /** Each round rests an order and trades with one, which makes two packets. */
    private void trade()
    {
        for (int i = 0; i < ROUNDS; i++)
        {
            trading.limit(1001, Side.SELL, PRICE + i, QUANTITY, "c" + ++orderCount);
            trading.limit(1002, Side.BUY, PRICE + ROUNDS, QUANTITY / 2, "c" + ++orderCount);
        }
    }

    private UdpReader join(final int port)
    {
        final UdpReader reader = own(new UdpReader(aeron, port, AeronFeedPublisher.INCREMENTS_STREAM_ID));
        Await.until("a heartbeat arrives", () -> !reader.poll().packets.isEmpty());
        assertEquals(PacketKind.HEARTBEAT, header(reader.packets.get(0)).kind());
        return reader;
    }

    private long awaitSame(final long last, final UdpReader one, final UdpReader other)
    {
        Await.until("both have packet " + last, () ->
            increments(one.poll().packets).containsKey(last) && increments(other.poll().packets).containsKey(last));
        return last;
    }

    private List<String> snapshot(final int port)
    {
        try (UdpReader reader = new UdpReader(aeron, port + 1, AeronFeedPublisher.SNAPSHOTS_STREAM_ID))
        {
            final List<String> chunks = new ArrayList<>();
            Await.until("a whole snapshot arrives", () ->
            {
                chunks.clear();
                return reader.poll().packets.stream().dropWhile((chunk) -> 0 != header(chunk).chunkIndex())
                    .anyMatch((chunk) -> chunks.add(HexFormat.of().formatHex(chunk)) && isLast(chunk));
            });
            return chunks;
        }
    }

    private static boolean isLast(final byte[] packet)
    {
        return Bool.TRUE == header(packet).last();
    }

    private static NavigableMap<Long, String> increments(final Collection<byte[]> packets)
    {
        final NavigableMap<Long, String> bySequence = new TreeMap<>();
        packets.stream().filter((packet) -> PacketKind.INCREMENT == header(packet).kind())
            .forEach((packet) -> bySequence.put(header(packet).sequence(), HexFormat.of().formatHex(packet)));
        return bySequence;
    }

    private static FeedPacketDecoder header(final byte[] packet)
    {
        return new FeedPacketDecoder().wrapAndApplyHeader(new UnsafeBuffer(packet), 0, new MessageHeaderDecoder());
    }

    private Path checkpoint(final String name) throws IOException
    {
        try (Stream<Path> files = Files.list(directory.resolve(name)))
        {
            return files.findFirst().orElseThrow();
        }
    }

    private JsonNode status(final int port)
    {
        return json(get(port + 1, "/status", "none"));
    }

    private JsonNode publicId(final int port, final String key, final long orderId)
    {
        final String query = "orderId=" + orderId + "&recvWindow=60000&timestamp=" + System.currentTimeMillis();
        final String signature = HttpFixture.sign(query, new NewKey(key, "secret-of-" + key + "-0123456789"));
        return json(get(port, "/api/v3/order/publicId?" + query + "&signature=" + signature, key));
    }

    private static JsonNode json(final HttpResponse<String> response)
    {
        assertEquals(200, response.statusCode(), response.body());
        return assertDoesNotThrow(() -> MAPPER.readTree(response.body()));
    }

    private HttpResponse<String> get(final int port, final String path, final String apiKey)
    {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        return http.sendAsync(request.header("X-MBX-APIKEY", apiKey).build(), HttpResponse.BodyHandlers.ofString())
            .join();
    }

    private List<String> publicIdsOverSbe(final long ownOrderId, final long foreignOrderId)
    {
        final List<String> answers = new ArrayList<>();
        final ExchangeClient client = own(ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(cluster.ingressEndpoints()).keyFile(cluster.keyFile(TestPrincipals.TRADER_1001))
            .listener(new NoOpListener()
            {
                @Override
                public void onPublicId(final PublicIdReportDecoder report)
                {
                    answers.add(report.status() + " " + report.publicOrderId());
                }
            })));
        client.requestPublicId(1001, ownOrderId);
        client.requestPublicId(1001, foreignOrderId);
        client.requestPublicId(1001, Long.MAX_VALUE);
        client.requestPublicId(1002, foreignOrderId);
        Await.until("all are answered", () -> 0 == client.poll() && 4 == answers.size());
        return answers;
    }
}
