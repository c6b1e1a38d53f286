package io.lockstep.settlement.verify;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.client.Checkpoint;
import io.lockstep.sbe.EventStream;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.testing.TestPorts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Reads events from a real Aeron archive. */
@Tag("system")
@Timeout(90)
class NodeArchiveReaderTest
{
    private static final String CHANNEL = "aeron:ipc?alias=" + EventStream.ALIAS;

    @TempDir
    private Path directory;

    private final List<SettlementEvent> events = EventStreamFixture.random(6, 500).events();
    private Path keyFile;

    @BeforeEach
    void writeKey() throws IOException
    {
        keyFile = Files.writeString(
            directory.resolve("bridge.key"), "bridge:" + Base64.getEncoder().encodeToString(new byte[32]));
    }

    private ArchivingMediaDriver launch(final String endpoint)
    {
        final String aeronDir = directory.resolve("aeron").toString();
        return ArchivingMediaDriver.launch(
            new MediaDriver.Context()
                .aeronDirectoryName(aeronDir)
                .threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnShutdown(true),
            new Archive.Context()
                .aeronDirectoryName(aeronDir)
                .archiveDir(directory.resolve("archive").toFile())
                .controlChannel("aeron:udp?endpoint=" + endpoint)
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .recordingEventsEnabled(false)
                .segmentFileLength(EventStream.TERM_LENGTH)
                .threadingMode(ArchiveThreadingMode.SHARED));
    }

    private static AeronArchive connect(final ArchivingMediaDriver driver)
    {
        return AeronArchive.connect(new AeronArchive.Context()
            .aeronDirectoryName(driver.mediaDriver().aeronDirectoryName())
            .controlRequestChannel(driver.archive().context().localControlChannel())
            .controlRequestStreamId(driver.archive().context().localControlStreamId())
            .controlResponseChannel("aeron:ipc"));
    }

    private static ExclusivePublication publish(final AeronArchive archive)
    {
        final Aeron aeron = archive.context().aeron();
        final ExclusivePublication publication = aeron.addExclusivePublication(
            CHANNEL + "|term-length=" + EventStream.TERM_LENGTH + "|mtu=" + EventStream.MTU_LENGTH +
            "|init-term-id=" + EventStream.INITIAL_TERM_ID + "|term-id=" + EventStream.INITIAL_TERM_ID +
            "|term-offset=0", EventStream.STREAM_ID);
        archive.startRecording(
            CHANNEL + "|session-id=" + publication.sessionId(), EventStream.STREAM_ID, SourceLocation.LOCAL);
        await().atMost(20, TimeUnit.SECONDS).until(publication::isConnected);
        return publication;
    }

    @Test
    void shouldReadWhatANodeHasRecordedToItsEnd() throws Exception
    {
        final String endpoint = "127.0.0.1:" + TestPorts.findPort();
        try (ArchivingMediaDriver driver = launch(endpoint);
            AeronArchive archive = connect(driver);
            ExclusivePublication publication = publish(archive))
        {
            final NodeArchiveReader node =
                new NodeArchiveReader(endpoint, "127.0.0.1", keyFile, driver.mediaDriver().aeronDirectoryName());
            assertEquals(0, node.recordedPosition());
            for (final SettlementEvent event : events)
            {
                await().atMost(20, TimeUnit.SECONDS).pollDelay(0, TimeUnit.SECONDS)
                    .until(() -> publication.offer(event.buffer(), 0, event.bytes().length) > 0);
            }
            final long end = events.getLast().position();
            await().atMost(20, TimeUnit.SECONDS).until(() -> end == node.recordedPosition());

            final NodesCheck nodes = new NodesCheck(List.of(node, node), Set.of(), TimeUnit.SECONDS.toNanos(20));
            nodes.next();
            nodes.checks().forEach((check) -> assertTrue(check.isOk(), check.line()));
            assertEquals(events.size(), nodes.truth().size());
        }
    }

    /** On another machine the node cannot answer to 127.0.0.1. */
    @Test
    void shouldBeAnsweredWhereItSays() throws Exception
    {
        final String endpoint = "127.0.0.1:" + TestPorts.findPort();
        try (ArchivingMediaDriver driver = launch(endpoint);
            AeronArchive archive = connect(driver);
            ExclusivePublication publication = publish(archive))
        {
            final SettlementEvent first = events.get(0);
            await().atMost(20, TimeUnit.SECONDS)
                .until(() -> publication.offer(first.buffer(), 0, first.bytes().length) > 0);
            final NodeArchiveReader node =
                new NodeArchiveReader(endpoint, "127.0.0.2", keyFile, driver.mediaDriver().aeronDirectoryName());
            final AtomicLong lastSeq = new AtomicLong();
            try (EventSource.Tail tail = node.open(Checkpoint.START,
                (buffer, offset, length, eventSeq, endPosition, chainHash) -> lastSeq.set(eventSeq)))
            {
                await().atMost(20, TimeUnit.SECONDS).until(() ->
                {
                    tail.poll(1);
                    return 1 == lastSeq.get();
                });
                final String sockets = Files.readString(Path.of("/proc/net/udp"));
                assertTrue(sockets.contains(" 0200007F:"), sockets);
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldSayThatNobodyAnswers() throws Exception
    {
        final String endpoint = "127.0.0.1:" + TestPorts.findPort();
        try (ArchivingMediaDriver driver = launch("127.0.0.1:" + TestPorts.findPort()))
        {
            final NodeArchiveReader node =
                new NodeArchiveReader(endpoint, "127.0.0.1", keyFile, driver.mediaDriver().aeronDirectoryName());
            assertEquals("no response from " + endpoint + " for 10 s",
                assertThrows(TimeoutException.class, node::recordedPosition).getMessage());
        }
    }
}
