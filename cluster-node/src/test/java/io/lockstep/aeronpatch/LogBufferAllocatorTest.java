package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.lockstep.aeronpatch.LogBufferBudget.Priority;
import io.lockstep.aeronpatch.LogBufferBudget.Store;
import io.lockstep.net.MediaDrivers;
import io.lockstep.testing.Await;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LogBufferAllocatorTest
{
    private static final int MIB = 1024 * 1024;
    private static final int INGRESS = AeronCluster.Configuration.ingressStreamId();

    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[1024]);
    private volatile long freeMemoryBytes = LogBufferBudget.OTHER_FILES_BYTES + 10 * MIB;
    private volatile long freeDiskBytes = 25 * MIB;
    private final LogBufferBudget budget = new LogBufferBudget(() -> freeMemoryBytes, () -> freeDiskBytes);
    private LogBufferAllocator allocator;
    private MediaDriver nodeDriver;
    private MediaDriver clientDriver;
    private Aeron node;
    private Aeron client;
    private Subscription ingress;

    @TempDir
    private Path dir;

    @BeforeEach
    void start() throws IOException
    {
        Files.createFile(Files.createDirectories(dir.resolve("disk/images")).resolve("crashed.logbuffer"));
        allocator = new LogBufferAllocator(dir.resolve("disk").toFile(), budget);
        nodeDriver = MediaDriver.launch(allocator.install(driver("memory")));
        clientDriver = MediaDriver.launch(driver("client"));
        node = connect(nodeDriver);
        client = connect(clientDriver);
        ingress = node.addSubscription("aeron:udp?endpoint=127.0.0.1:0", INGRESS);
        Await.until("the port is bound", () -> null != ingress.resolvedEndpoint());
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(client, node, clientDriver, nodeDriver);
        assertFalse(Files.exists(dir.resolve("disk")));
    }

    @Test
    void shouldUseMemoryThenDiskThenRejectButNeverRejectTheNodesOwnStreams()
    {
        // Each takes 3 MiB, of 8 in memory and 12.5 on disk.
        Stream.generate(() -> "1m").limit(6).forEach(this::connected);
        assertEquals(List.of(2, 4), List.of(fileCount("memory/images"), fileCount("disk/images")));

        final Publication surplus = publication("1m");
        awaitError("no room for three terms of term-length=1048576, because the node has 6 of 5000 log buffers");
        assertFalse(surplus.isConnected());
        assertFalse(allocator.admitsRequest(MIB));

        final List<Publication> own = List.of(
            node.addExclusivePublication(ingress.tryResolveChannelEndpointPort() + "|term-length=1m",
            StoredRecording.LOG_STREAM_ID), node.addExclusivePublication("aeron:ipc?term-length=4m", 1));
        assertEquals(List.of(1, 1), List.of(fileCount("memory/publications"), fileCount("disk/publications")));

        CloseHelper.closeAll(own);
        ingress.close();
        Await.until("all is released", () -> budget.describe(Priority.CLIENT).matches(".*has 0 .*with 0 .*and 0 .*"));
        assertTrue(allocator.admitsRequest(MIB));
    }

    @Test
    void shouldReceiveOverThreeTermsThroughTheDisk()
    {
        final Publication publication = connected("2m");
        final Image image = ingress.imageAtIndex(0);

        Await.until("four terms have arrived", () -> send(publication) && image.position() > 8 * MIB);

        assertEquals(1, fileCount("disk/images"));
        assertTrue(budget.describe(Priority.CLIENT).contains("and " + BudgetedLog.length(2 * MIB) + " of"));
    }

    @Test
    void shouldAdmitLargeTermsWhileTheyAreQuietAndDisconnectOnlyTheOneThatOutgrowsTheDisk()
    {
        final Publication quiet = connected("16m");
        final Publication busy = connected("16m");

        Await.until("the sender is told", () -> send(busy) && hasError("no room for term-length=16777216"));

        // Large terms have 10 MiB, of which the quiet one holds 3.
        assertTrue(ingress.imageBySessionId(busy.sessionId()).position() < 7 * MIB);
        Await.until("the other is served",
            () -> send(quiet) && ingress.imageBySessionId(quiet.sessionId()).position() > 0);
        connected("64k");
    }

    @Test
    void shouldUseTheDiskIfAnotherProcessHasFilledTheMemory()
    {
        connected("1m");
        freeMemoryBytes = MIB;

        connected("1m");

        assertEquals(List.of(1, 1), List.of(fileCount("memory/images"), fileCount("disk/images")));
    }

    @Test
    void shouldLeaveBuffersForPeersAndTheNode()
    {
        budget.reserve(Store.DISK, 0, 5_000);

        assertNull(budget.find(Priority.CLIENT, 1, 1));
        assertNotNull(budget.find(Priority.PEER, 1, 1));
        budget.reserve(Store.DISK, 0, 500);
        assertNull(budget.find(Priority.PEER, 1, 1));
        assertNotNull(budget.find(Priority.NODE, 1, 1));
    }

    private MediaDriver.Context driver(final String folder)
    {
        return MediaDrivers.context(dir.resolve(folder).toString()).termBufferSparseFile(true)
            .counterValuesBufferLength(MIB)
            .publicationLingerTimeoutNs(0).timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(10))
            .statusMessageTimeoutNs(TimeUnit.MILLISECONDS.toNanos(10))
            .errorHandler((error) -> errors.add(error.getMessage()));
    }

    private Aeron connect(final MediaDriver driver)
    {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .publicationErrorFrameHandler((frame) -> errors.add(frame.errorMessage())));
    }

    private Publication publication(final String termLength)
    {
        return client.addExclusivePublication(
            "aeron:udp?term-length=" + termLength + "|endpoint=" + ingress.resolvedEndpoint(), INGRESS);
    }

    private Publication connected(final String termLength)
    {
        final Publication publication = publication(termLength);
        Await.until(() -> "the node admits it: " + errors,
            () -> publication.isConnected() && null != ingress.imageBySessionId(publication.sessionId()));
        return publication;
    }

    private boolean send(final Publication publication)
    {
        for (int i = 0; i < 64; i++)
        {
            publication.offer(message);
        }
        ingress.poll((buffer, offset, length, header) -> {}, Integer.MAX_VALUE);
        return true;
    }

    private void awaitError(final String text)
    {
        Await.until(() -> text + " in " + errors, () -> hasError(text));
    }

    private boolean hasError(final String text)
    {
        return errors.stream().anyMatch((error) -> error.contains(text));
    }

    private int fileCount(final String folder)
    {
        final File[] files = dir.resolve(folder).toFile().listFiles();
        return null == files ? 0 : files.length;
    }
}
