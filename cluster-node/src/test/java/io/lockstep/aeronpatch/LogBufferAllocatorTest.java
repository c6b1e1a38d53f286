package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.net.MediaDrivers;
import io.lockstep.sbe.EventStream;
import io.lockstep.testing.Await;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
class LogBufferAllocatorTest
{
    private static final int MIB = 1024 * 1024;
    private static final long RESERVE = LogBufferBudget.RESERVE_BYTES;
    private static final long OWED = LogBufferBudget.LIVE_BYTES;
    private static final int MAX_COUNT = 10;
    private static final int INGRESS = AeronCluster.Configuration.ingressStreamId();
    private static final int ARCHIVE = AeronArchive.Configuration.controlStreamId();
    private static final String HOST = "127.0.0.1";

    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[1024]);
    private final AtomicLong checkCount = new AtomicLong();
    private volatile long freeBytes = 900 * MIB;
    private LogBufferAllocator allocator;
    private MediaDriver nodeDriver;
    private MediaDriver clientDriver;
    private Aeron node;
    private Aeron client;
    private Subscription ingress;

    @TempDir
    private Path dir;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(client, node, clientDriver, nodeDriver);
    }

    @Test
    void shouldEvictAnonymousSendersFirstAndThenTheLargestButNoMoreThanNeeded()
    {
        start(HOST);
        final Publication quiet = connected(ingress, "1g");
        final Publication modest = loggedOn(send(connected(ingress, "1m"), 4 * MIB));
        final Publication large = loggedOn(send(connected(ingress, "16m"), 4 * MIB));
        final Publication largest = loggedOn(send(connected(ingress, "16m"), 6 * MIB));
        final Publication anonymous = send(connected(ingress, "1m"), MIB);

        setFree(OWED + RESERVE - MIB / 2);
        awaitError("disconnected with term-length=1048576: the node has 49807360 bytes of shared memory to spare");
        Await.until("it is disconnected", () -> !anonymous.isConnected());
        send(largest, 7 * MIB);

        setFree(OWED + RESERVE - 2 * MIB);
        Await.until("it is disconnected", () -> !largest.isConnected());
        send(large, 5 * MIB);
        send(modest, 5 * MIB);
        assertTrue(quiet.isConnected());
        assertEquals(List.of(2L, 0L, RESERVE - 2 * MIB),
            List.of(allocator.evictionCount(), allocator.rejectionCount(), allocator.spareBytes()));
    }

    @Test
    void shouldEvictWhatGrowsBelowItsFloorAlthoughMemoryIsAboutToReturn()
    {
        start(HOST);
        final Publication first = send(connected(ingress, "16m"), 20 * MIB);
        final Publication second = connected(ingress, "1m");
        final Publication modest = loggedOn(connected(ingress, "1m"));
        setFree(OWED + RESERVE - 18 * MIB);
        Await.until("it is disconnected", () -> !first.isConnected());
        send(modest, MIB);

        Await.until("it is disconnected", () -> offer(second, ingress) && !second.isConnected());

        send(modest, 2 * MIB);
    }

    @Test
    void shouldCloseAReplayButNotTheLogAndCountWhatTheLogWillTouch()
    {
        start(HOST);
        connected(ingress, "64k");
        final Subscription reader = subscribe(client, EventStream.STREAM_ID + 1);
        final String channel = "aeron:udp?term-length=16m|endpoint=" + reader.resolvedEndpoint();
        final Publication replay = node.addExclusivePublication(channel, reader.streamId());
        final Subscription follower = subscribe(client, StoredRecording.LOG_STREAM_ID);
        final Publication log = node.addExclusivePublication(
            "aeron:udp?tags=1,2|term-length=16m|endpoint=" + follower.resolvedEndpoint(), follower.streamId());
        setFree(freeBytes);
        Await.until("both have grown", () ->
            offer(replay, reader) && offer(log, follower) &&
            Math.min(replay.position(), log.position()) > 4 * MIB);

        // A peer's buffer would stay.
        setFree(OWED - log.position() + RESERVE / 2);

        final long end = replay.position();
        Await.until("the replay has ended", () -> offer(replay, reader) && !replay.isConnected());
        assertEquals(end, replay.position());
        setFree(0);
        Await.until("the log grows", () -> offer(log, follower) && log.position() > 8 * MIB);
    }

    @Test
    void shouldAdmitAMemberToTheArchiveWhenClientsHaveUsedUpTheBuffers()
    {
        start(HOST);
        final Subscription archive = subscribe(node, ARCHIVE);
        final List<Publication> clients = Stream.generate(() -> connected(ingress, "64k")).limit(MAX_COUNT).toList();
        publication(ingress, "64k");
        awaitError("the node has reached its limit of 10 log buffers");
        assertFalse(allocator.admitsRequest(image(ingress, clients.get(0)).correlationId()));

        assertTrue(allocator.admitsRequest(image(archive, connected(archive, "64k")).correlationId()));
    }

    @Test
    void shouldAdmitAMemberToTheArchiveWhenClientsHaveUsedUpTheMemory()
    {
        start(HOST);
        final Subscription archive = subscribe(node, ARCHIVE);
        final Publication first = connected(ingress, "64k");
        setFree(RESERVE / 4);
        assertFalse(allocator.admitsRequest(image(ingress, first).correlationId()));
        assertEquals(1, allocator.rejectionCount());

        assertTrue(allocator.admitsRequest(image(archive, connected(archive, "64k")).correlationId()));
    }

    @Test
    void shouldKeepTheStreamsOfRaftWhenOtherProgramsTakeTheReserve()
    {
        start(HOST);
        final Subscription consensus = subscribe(node, ConsensusModule.Configuration.consensusStreamId());
        final Subscription archive = subscribe(node, ARCHIVE);
        final Publication votes = connected(consensus, "1m");
        final Publication requests = connected(archive, "1m");
        final Publication session = loggedOn(send(connected(ingress, "1m"), MIB));
        Await.until("both have grown", () -> offer(votes, consensus) && offer(requests, archive) &&
            Math.min(votes.position(), requests.position()) > MIB);

        setFree(RESERVE / 4);
        Await.until("the client is disconnected", () -> !session.isConnected());
        Await.until(errors::toString, () -> offer(requests, archive) && requests.position() > 8 * MIB);

        setFree(0);
        Await.until("the archive's peer is disconnected", () -> offer(requests, archive) && !requests.isConnected());
        final long end = votes.position() + 8 * MIB;
        Await.until(errors::toString, () -> offer(votes, consensus) && votes.position() > end);
    }

    @Test
    void shouldTakeAnotherAddressForAClientOfTheArchive()
    {
        start("192.0.2.1");
        freeBytes = RESERVE / 4;

        publication(subscribe(node, ARCHIVE), "64k");

        awaitError("the node has 12582912 bytes of shared memory to spare, and keeps 18874368");
        assertTrue(allocator.rejectionCount() > 0);
    }

    @Test
    void shouldEvictASenderThatIgnoresItsWindow() throws IOException
    {
        start(HOST);
        final Publication publication = connected(ingress, "64m");
        final ByteBuffer datagram = ByteBuffer.allocateDirect(DataHeaderFlyweight.HEADER_LENGTH);
        datagram.put(0, DataHeaderFlyweight.createDefaultHeader(
            publication.sessionId(), INGRESS, publication.initialTermId()).byteBuffer(), 0, datagram.capacity());
        new DataHeaderFlyweight(datagram).termOffset(16 * MIB);

        try (DatagramChannel socket = DatagramChannel.open())
        {
            final int port = Integer.parseInt(ingress.resolvedEndpoint().substring(HOST.length() + 1));
            socket.send(datagram, new InetSocketAddress(HOST, port));
            Await.until("it is disconnected", () -> !publication.isConnected());
        }
    }

    private void start(final String memberHost)
    {
        allocator = new LogBufferAllocator(new LogBufferBudget(1024 * MIB, this::readFreeBytes, MAX_COUNT),
            new MemberAddressTracker(List.of(memberHost)));
        nodeDriver = MediaDriver.launch(allocator.install(driver("node")));
        clientDriver = MediaDriver.launch(driver("client"));
        node = connect(nodeDriver);
        client = connect(clientDriver);
        ingress = subscribe(node, INGRESS);
    }

    private long readFreeBytes()
    {
        checkCount.incrementAndGet();
        return freeBytes;
    }

    /** One check measures what has been sent, and another acts on the new value. */
    private void setFree(final long bytes)
    {
        awaitCheck();
        freeBytes = bytes;
        awaitCheck();
    }

    private void awaitCheck()
    {
        final long before = checkCount.get();
        Await.until("a whole check has run", () -> checkCount.get() >= before + 2);
    }

    private MediaDriver.Context driver(final String folder)
    {
        return MediaDrivers.context(dir.resolve(folder).toString()).termBufferSparseFile(true)
            .counterValuesBufferLength(MIB).performStorageChecks(false)
            // The free space is made up, so an evicted buffer must not be freed.
            .imageLivenessTimeoutNs(TimeUnit.MINUTES.toNanos(5))
            .publicationLingerTimeoutNs(0).timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(100))
            .statusMessageTimeoutNs(TimeUnit.MILLISECONDS.toNanos(10))
            .errorHandler((error) -> errors.add(error.getMessage()));
    }

    private Aeron connect(final MediaDriver driver)
    {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .publicationErrorFrameHandler((frame) -> errors.add(frame.errorMessage())));
    }

    private static Subscription subscribe(final Aeron aeron, final int streamId)
    {
        final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=" + HOST + ":0", streamId);
        Await.until("the port is bound", () -> null != subscription.resolvedEndpoint());
        return subscription;
    }

    private Publication publication(final Subscription to, final String termLength)
    {
        return client.addExclusivePublication(
            "aeron:udp?term-length=" + termLength + "|endpoint=" + to.resolvedEndpoint(), to.streamId());
    }

    private Publication connected(final Subscription to, final String termLength)
    {
        final Publication publication = publication(to, termLength);
        Await.until(() -> "the node admits it: " + errors,
            () -> publication.isConnected() && null != image(to, publication));
        return publication;
    }

    private static Image image(final Subscription subscription, final Publication publication)
    {
        return subscription.imageBySessionId(publication.sessionId());
    }

    private Publication loggedOn(final Publication publication)
    {
        allocator.onAuthenticated(image(ingress, publication).correlationId());
        return publication;
    }

    private Publication send(final Publication publication, final long position)
    {
        final Image image = image(ingress, publication);
        Await.until(() -> "all has arrived: " + errors, () ->
        {
            if (publication.position() < position)
            {
                offer(publication, ingress);
            }
            ingress.poll((buffer, offset, length, header) -> {}, Integer.MAX_VALUE);
            return image.position() >= Math.max(position, publication.position());
        });
        return publication;
    }

    private boolean offer(final Publication publication, final Subscription to)
    {
        for (int i = 0; i < 64; i++)
        {
            publication.offer(message);
        }
        to.poll((buffer, offset, length, header) -> {}, Integer.MAX_VALUE);
        return true;
    }

    private void awaitError(final String text)
    {
        Await.until(() -> text + " in " + errors, () -> errors.stream().anyMatch((error) -> error.contains(text)));
    }
}
