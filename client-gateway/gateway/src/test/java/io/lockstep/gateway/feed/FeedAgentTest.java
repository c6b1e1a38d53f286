package io.lockstep.gateway.feed;

import io.aeron.Aeron;
import io.lockstep.client.EventTail;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.projection.feed.PacketSink;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPorts;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs a feed's duty cycle by hand, against a real node. The feed's clock moves only when the test moves it. */
@Tag("system")
class FeedAgentTest
{
    private static TestCluster cluster;
    private static TestTrading trading;
    private static int orderCount;

    private final WebSocketFeedPublisher webSockets = new WebSocketFeedPublisher(1 << 20);
    /** For each increment that was sent, the sequence that the feed's books had then. */
    private final List<Long> sentAt = new ArrayList<>();
    private Runnable afterIncrement = Thread::onSpinWait;
    private HttpServer server;
    private CheckpointStore checkpoints;
    private AeronFeedPublisher udp;
    private FeedSource source;
    private FeedAgent agent;
    private long nowNs;
    /** Passes once, after the next reading of the clock by a live feed. */
    private long delayNs;

    @BeforeAll
    static void launchCluster()
    {
        cluster = TestCluster.launch(1);
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
    }

    @AfterAll
    static void stopCluster()
    {
        CloseHelper.close(cluster);
    }

    @BeforeEach
    void launchFeed(@TempDir final Path directory) throws IOException
    {
        final String aeronDir = cluster.clientAeronDirectoryName();
        final PrincipalKey key = PrincipalKey.read(cluster.keyFile(TestPrincipals.FEED));
        final WakeupGroup wakeups = WakeupGroup.of(aeronDir);
        server = SlowReaderTest.serve(webSockets);
        checkpoints = new CheckpointStore(directory, () -> 0);
        udp = new AeronFeedPublisher(() -> wakeups.connect(new Aeron.Context().aeronDirectoryName(aeronDir)), wakeups,
            "127.0.0.1", TestPorts.findBase());
        agent = new FeedAgent((readers) ->
        {
            source = new FeedSource(
                new LeaderTracker(new ExchangeClient.Context()
                    .ingressEndpoints(cluster.ingressEndpoints()).aeronDirectoryName(aeronDir).key(key)),
                List.of(cluster.archiveEndpoints()),
                () -> new EventTail.Context().aeronDirectoryName(aeronDir).key(key),
                () -> null, checkpoints, recording(readers), this::readClock);
            return source;
        }, udp, webSockets, checkpoints, DAYS.toNanos(1), this::readClock);
        runUntil("the feed is live", () -> FeedState.LIVE == agent.status().state());
    }

    @AfterEach
    void stopFeed()
    {
        CloseHelper.quietCloseAll(source, udp, checkpoints, server);
    }

    @Test
    void shouldSendNoHeartbeatAfterAPauseUntilItHasAskedTheNode()
    {
        final long packetCount = agent.packetCount();
        nowNs += SECONDS.toNanos(2);

        agent.doWork();

        assertEquals(packetCount, agent.packetCount());
        assertNotEquals(FeedState.LIVE, agent.status().state());
        runUntil("a heartbeat is sent", () -> agent.packetCount() > packetCount);
    }

    @Test
    void shouldSendNoOldIncrementAfterAPauseWithinItsBacklog()
    {
        final long first = source.translator().sequence() + 1;
        restOrders(5);
        afterIncrement = () ->
        {
            nowNs += SECONDS.toNanos(2);
            afterIncrement = Thread::onSpinWait;
        };

        runUntil("the feed has caught up",
            () -> first + 4 == source.translator().sequence() && FeedState.LIVE == agent.status().state());

        assertEquals(first, sentAt.remove(0));
        // On a slow machine the backlog spans too long a time to be sent.
        assertEquals(Collections.nCopies(0 == source.gapCount() ? 4 : 0, first + 4), sentAt);
    }

    @ParameterizedTest
    @CsvSource({"0, 100", "10, 500", "2000, 5000"})
    void shouldSendIncrementsWhileAReconnectingReaderWaitsForTheNextCopy(final long copyMs, final long intervalMs)
    {
        try (WebSocketReader first = new WebSocketReader(server.port()))
        {
            Await.until("it waits for a snapshot", webSockets::wantsSnapshot);
            copyBooks(copyMs);
            Await.until("it has the snapshot", () -> !first.packets.isEmpty());
        }
        try (WebSocketReader second = new WebSocketReader(server.port()))
        {
            Await.until("it waits for a snapshot", webSockets::wantsSnapshot);
            restOrders(1);
            runUntil("the increment is sent", () -> !sentAt.isEmpty());
            for (int i = 1; i < intervalMs; i++)
            {
                nowNs += MILLISECONDS.toNanos(1);
                agent.doWork();
            }
            assertTrue(webSockets.wantsSnapshot());

            nowNs += MILLISECONDS.toNanos(1);
            runUntil("it has the snapshot", () -> !second.packets.isEmpty());
        }
    }

    /** Otherwise each snapshot of large books would cause a gap, and so the next snapshot. */
    @Test
    void shouldNotTakeItsOwnCopyForAPause()
    {
        try (WebSocketReader reader = new WebSocketReader(server.port()))
        {
            Await.until("it waits for a snapshot", webSockets::wantsSnapshot);
            copyBooks(2_000);

            agent.doWork();

            assertEquals(FeedState.LIVE, agent.status().state());
            Await.until("it has the snapshot", () -> !reader.packets.isEmpty());
        }
    }

    @Test
    void shouldFailOnAnErrorAndNeitherSendNorSaveAfterIt()
    {
        afterIncrement = () ->
        {
            throw new StackOverflowError("of the test");
        };
        restOrders(2);

        runUntil("the feed has failed", () -> FeedState.FAILED == agent.status().state());
        final long packetCount = agent.packetCount();
        afterIncrement = Thread::onSpinWait;
        nowNs += MILLISECONDS.toNanos(500);
        agent.doWork();

        assertEquals(FeedState.FAILED, agent.status().state());
        assertEquals(packetCount, agent.packetCount());
        agent.onClose();
        checkpoints.close();
        assertEquals(0, checkpoints.savedEventSeq());
    }

    private void copyBooks(final long durationMs)
    {
        delayNs = MILLISECONDS.toNanos(durationMs);
        runUntil("the books are copied", () -> !webSockets.wantsSnapshot());
    }

    private PacketSink recording(final PacketSink readers)
    {
        return (buffer, offset, length) ->
        {
            readers.onPacket(buffer, offset, length);
            sentAt.add(source.translator().sequence());
            afterIncrement.run();
        };
    }

    private long readClock()
    {
        final long readNs = nowNs;
        if (0 != delayNs && FeedState.LIVE == source.state())
        {
            nowNs += delayNs;
            delayNs = 0;
        }
        return readNs;
    }

    private void runUntil(final String what, final BooleanSupplier condition)
    {
        Await.until(what, () ->
        {
            agent.doWork();
            return condition.getAsBoolean();
        });
    }

    private static void restOrders(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            trading.limit(1001, Side.SELL, 5_000_000, 10_000, "c" + ++orderCount);
        }
    }
}
