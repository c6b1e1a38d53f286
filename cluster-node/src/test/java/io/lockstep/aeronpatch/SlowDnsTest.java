package io.lockstep.aeronpatch;

import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.DefaultNameResolver;
import io.aeron.driver.MediaDriver;
import io.lockstep.net.AsyncNameResolver;
import io.lockstep.net.ClientAddressCache;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.concurrent.AgentRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.lockstep.aeronpatch.Reflection.field;
import static io.lockstep.aeronpatch.Reflection.read;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client gives a host name as its reply address, and the nodes' DNS does not answer. */
@Tag("system")
@Timeout(120)
class SlowDnsTest
{
    private static final String CLIENT_HOST = "localhost";
    private static final String NAMED_CHANNEL = "term-length=128k|endpoint=" + CLIENT_HOST + ":0";

    private final CompletableFuture<Void> lookupBegan = new CompletableFuture<>();
    private final CompletableFuture<Void> dnsRecovered = new CompletableFuture<>();
    private TestCluster cluster;
    private int nodeCount;

    @BeforeEach
    void limitTheOutage()
    {
        // A node whose driver is blocked cannot be closed, so a failed test would never end.
        dnsRecovered.completeOnTimeout(null, 45, TimeUnit.SECONDS);
    }

    @AfterEach
    void closeCluster()
    {
        dnsRecovered.complete(null);
        cluster.close();
    }

    @Test
    void shouldKeepASessionThroughAFailover() throws Exception
    {
        final int leaderId = start(3);
        final TestClient client = cluster.connect(TestPrincipals.GATEWAY, NAMED_CHANNEL);
        new TestTrading(client).stateHash();
        final long sessionId = client.sessionId();
        // A node caches the name only if the log has kept it.
        Await.until("every node has resolved the name itself",
            () -> IntStream.range(0, nodeCount).allMatch((id) -> null != tracker(id).clients().get(CLIENT_HOST)));
        stallLookups();

        // A node in this JVM can take longer to close than a session lasts without a keep-alive.
        final CompletableFuture<Void> kill = CompletableFuture.runAsync(() -> cluster.kill(leaderId));
        Await.until("the leader is closed", () ->
        {
            client.poll();
            return kill.isDone();
        });
        kill.get();
        new TestTrading(client).stateHash();

        assertEquals(sessionId, client.sessionId());
    }

    @Test
    void shouldLetEachNodeResolveTheNameOfEachNewSession() throws Exception
    {
        final int followerId = (start(3) + 1) % nodeCount;
        final ClientAddressCache cache = tracker(followerId).clients();
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY, NAMED_CHANNEL)).stateHash();
        Await.until("the follower has cached the name", () -> null != cache.get(CLIENT_HOST));
        // With a frozen clock, only a new session can cause a lookup.
        field(ClientAddressCache.class, "clockNs").set(cache, frozenAt(System.nanoTime()));
        final InetAddress otherAddress = resolve("127.0.0.2");
        replaceDns(followerId, (name) -> CLIENT_HOST.equals(name) ? otherAddress : resolve(name));

        new TestTrading(cluster.connect(TestPrincipals.GATEWAY, NAMED_CHANNEL)).stateHash();

        Await.until("the follower has its own answer", () -> otherAddress.equals(cache.get(CLIENT_HOST)));
    }

    private static LongSupplier frozenAt(final long timeNs)
    {
        return () -> timeNs;
    }

    @Test
    void shouldServeOthersWhileALogonWaits() throws Exception
    {
        start(1);

        final TestClient client = whileOthersAreServed(() -> cluster.connect(TestPrincipals.GATEWAY, NAMED_CHANNEL));

        assertTrue(client.isConnected());
        new TestTrading(client).stateHash();
    }

    @Test
    void shouldServeOthersWhileAReaderOfTheArchiveWaits() throws Exception
    {
        start(1);
        final long recordingId = cluster.eventRecording(0);

        try (AeronArchive archive = whileOthersAreServed(this::connectToArchive);
            Subscription replay = archive.context().aeron().addSubscription("aeron:udp?" + NAMED_CHANNEL, 7))
        {
            Await.until("the port is bound", () -> null != replay.tryResolveChannelEndpointPort());
            archive.startReplay(recordingId, AeronArchive.NULL_POSITION, AeronArchive.NULL_LENGTH,
                replay.tryResolveChannelEndpointPort(), replay.streamId());
            Await.until("the replay arrives", replay::isConnected);
        }
    }

    /** The consensus module has its own reply channel, so Aeron keeps such a session open. */
    @Test
    void shouldReplyAlthoughTheServiceFailedToOpenTheReplyChannel() throws Exception
    {
        start(1);
        final Thread service = serviceThread(0);
        final AtomicBoolean hasFailed = new AtomicBoolean();
        replaceDns((name) -> SlowJoinTest.isIn(service, "onSessionOpen") && !hasFailed.getAndSet(true) ?
            null : resolve(name));
        final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
        final long sessionId = client.sessionId();

        new TestTrading(client).stateHash();
        new TestTrading(client).stateHash();

        assertTrue(hasFailed.get());
        assertEquals(sessionId, client.sessionId());
    }

    @Test
    void shouldKeepALeaderWhoseServiceFailsToOpenAReplyChannel() throws Exception
    {
        final int oldLeaderId = start(3);
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).stateHash();
        final List<Thread> services = List.of(serviceThread(0), serviceThread(1), serviceThread(2));
        final AtomicBoolean hasFailed = new AtomicBoolean();
        replaceDns((name) ->
        {
            if (services.stream().anyMatch(SlowDnsTest::isOpeningAReplyChannelAtAJoin))
            {
                hasFailed.set(true);
                return null;
            }
            return resolve(name);
        });

        cluster.kill(oldLeaderId);
        final int leaderId = cluster.awaitReady();
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).stateHash();

        assertTrue(hasFailed.get());
        assertFalse(cluster.node(leaderId).hasFailed());
    }

    private static boolean isOpeningAReplyChannelAtAJoin(final Thread service)
    {
        return SlowJoinTest.isIn(service, "joinActiveLog") && SlowJoinTest.isIn(service, "addPublication");
    }

    private Thread serviceThread(final int nodeId) throws ReflectiveOperationException
    {
        return ((AgentRunner)read(read(cluster.node(nodeId), "container"), "serviceAgentRunner")).thread();
    }

    /** Returns the leader's id. */
    private int start(final int nodes)
    {
        nodeCount = nodes;
        cluster = TestCluster.prepare(nodes);
        cluster.leaderTimeout(Duration.ofSeconds(2));
        for (int i = 0; i < nodes; i++)
        {
            cluster.start(i);
        }
        return cluster.awaitReady();
    }

    /** The lookup ends only after another client has logged on and has had a reply. */
    private <T> T whileOthersAreServed(final Supplier<T> connect) throws Exception
    {
        stallLookups();
        final CompletableFuture<T> connection = CompletableFuture.supplyAsync(connect);
        lookupBegan.get();

        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).stateHash();

        assertFalse(connection.isDone());
        assertTrue(dnsRecovered.complete(null));
        return connection.get();
    }

    private AeronArchive connectToArchive()
    {
        return AeronArchive.connect(new AeronArchive.Context()
            .aeronDirectoryName(cluster.clientAeronDirectoryName())
            .controlRequestChannel("aeron:udp?endpoint=" + cluster.archiveEndpoints())
            .controlResponseChannel("aeron:udp?" + NAMED_CHANNEL)
            .credentialsSupplier(
                new ChallengeResponse(TestPrincipals.BRIDGE, TestPrincipals.secret(TestPrincipals.BRIDGE))));
    }

    private void stallLookups() throws ReflectiveOperationException
    {
        replaceDns((name) ->
        {
            if (CLIENT_HOST.equals(name))
            {
                lookupBegan.complete(null);
                dnsRecovered.join();
            }
            return resolve(name);
        });
    }

    private void replaceDns(final Function<String, InetAddress> dns) throws ReflectiveOperationException
    {
        for (int nodeId = 0; nodeId < nodeCount; nodeId++)
        {
            replaceDns(nodeId, dns);
        }
    }

    private void replaceDns(final int nodeId, final Function<String, InetAddress> dns)
        throws ReflectiveOperationException
    {
        field(AsyncNameResolver.class, "dns").set(read(tracker(nodeId), "names"), dns);
    }

    private MemberAddressTracker tracker(final int nodeId)
    {
        final MediaDriver driver = (MediaDriver)assertDoesNotThrow(() -> read(cluster.node(nodeId), "mediaDriver"));
        return (MemberAddressTracker)driver.context().nameResolver();
    }

    private static InetAddress resolve(final String name)
    {
        return DefaultNameResolver.INSTANCE.resolve(name, "", false);
    }
}
