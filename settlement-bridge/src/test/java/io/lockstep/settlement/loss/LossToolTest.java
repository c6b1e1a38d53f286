package io.lockstep.settlement.loss;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.sbe.EventStream;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.testing.TestPorts;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@code loss record} against a real Aeron archive that has a restored node's events and snapshots. */
@Tag("system")
@Timeout(120)
class LossToolTest
{
    private static final int SNAPSHOT_STREAM_ID = 106;
    private static final int DELETED_EVENTS = 100;

    @TempDir
    private Path directory;

    private RestoreFixture restore;
    private String endpoint;
    private ArchivingMediaDriver driver;
    private AeronArchive node;

    @BeforeEach
    void launch() throws IOException
    {
        restore = new RestoreFixture(directory.resolve("losses"), 1, 300, 1_000);
        endpoint = "127.0.0.1:" + TestPorts.findPort();
        final String aeronDir = directory.resolve("node").toString();
        driver = ArchivingMediaDriver.launch(
            new MediaDriver.Context().aeronDirectoryName(aeronDir).threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnShutdown(true),
            new Archive.Context().aeronDirectoryName(aeronDir).archiveDir(directory.resolve("recordings").toFile())
                .controlChannel("aeron:udp?endpoint=" + endpoint).replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .segmentFileLength(EventStream.TERM_LENGTH).threadingMode(ArchiveThreadingMode.SHARED));
        node = AeronArchive.connect(new AeronArchive.Context().aeronDirectoryName(aeronDir)
            .controlRequestChannel(driver.archive().context().localControlChannel())
            .controlRequestStreamId(driver.archive().context().localControlStreamId())
            .controlResponseChannel("aeron:ipc"));
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(node, driver, restore);
    }

    @Test
    void shouldListWhatOnlyTheArchiveHasAndSayWhileItIsNotMounted() throws IOException
    {
        recordEvents(0);

        final String unmounted = record("journal,archive");
        assertTrue(unmounted.contains("the event archive was not read, and may know more"), unmounted);
        assertTrue(unmounted.contains("is incomplete"), unmounted);

        RestoreFixture.archive(directory.resolve("archive"), restore.lost);
        record("journal,archive");
        assertEquals(List.of(new EventRange(restore.sharedSeq + 1, restore.lost.size())),
            restore.records.all().get(1).ranges());
    }

    @Test
    void shouldBeginAtASnapshotAlthoughTheFirstEventsAreGone() throws IOException
    {
        recordEvents(DELETED_EVENTS);
        restore.snapshots.forEach(this::recordSnapshot);
        // A node was killed while it took this one.
        recordSnapshot(restore.snapshots.get(0).subList(0, 3));
        try (EventJournal journal = EventJournal.open(directory.resolve("journal")))
        {
            restore.lost.forEach((event) -> journal.append(event.buffer(), 0, event.bytes().length, event.eventSeq(),
                event.position(), event.chainHash(), event.chainId()));
        }

        record("journal");

        try (RestoreFixture full = new RestoreFixture(directory.resolve("full"), 1, 300, 1_000))
        {
            assertEquals(Files.readString(full.recordAll().folder().resolve(LossRecord.PROPOSED)),
                Files.readString(restore.records.all().get(0).folder().resolve(LossRecord.PROPOSED)));
        }
    }

    private void recordEvents(final int deletedCount)
    {
        final List<SettlementEvent> events = restore.restoredEvents();
        final long position = 0 == deletedCount ? 0 : events.get(deletedCount - 1).position();
        publish(new ChannelUriStringBuilder().media("ipc").alias(EventStream.ALIAS).mtu(EventStream.MTU_LENGTH)
            .initialPosition(position, EventStream.INITIAL_TERM_ID, EventStream.TERM_LENGTH).build(),
            EventStream.STREAM_ID, events.stream().skip(deletedCount).map(SettlementEvent::bytes).toList());
    }

    private void recordSnapshot(final List<byte[]> records)
    {
        publish("aeron:ipc?alias=snapshot|term-length=1m", SNAPSHOT_STREAM_ID, records).close();
        await().until(() -> AeronArchive.NULL_POSITION != node.getStopPosition(newestRecording(SNAPSHOT_STREAM_ID)));
    }

    private ExclusivePublication publish(final String channel, final int streamId, final List<byte[]> messages)
    {
        final long earlier = newestRecording(streamId);
        final ExclusivePublication publication = node.addRecordedExclusivePublication(channel, streamId);
        await().atMost(60, TimeUnit.SECONDS).until(() -> newestRecording(streamId) > earlier);
        for (final byte[] message : messages)
        {
            while (publication.offer(new UnsafeBuffer(message)) < 0)
            {
                Thread.yield();
            }
        }
        await().atMost(60, TimeUnit.SECONDS)
            .until(() -> publication.position() == node.getMaxRecordedPosition(newestRecording(streamId)));
        return publication;
    }

    private long newestRecording(final int streamId)
    {
        final long[] newest = {-1};
        node.listRecordingsForUri(0, Integer.MAX_VALUE, "alias=", streamId,
            (session, correlation, id, began, ended, start, stop, termId, segment, term, mtu, sessionId, stream,
                stripped, original, source) -> newest[0] = id);
        return newest[0];
    }

    private String record(final String sources) throws IOException
    {
        final Path key = Files.writeString(
            directory.resolve("bridge.key"), "bridge:" + Base64.getEncoder().encodeToString(new byte[32]));
        final Path config = Files.write(directory.resolve("bridge.properties"), List.of(
            "cluster.ingress=0=" + endpoint, "cluster.archives=" + endpoint, "cluster.key.file=" + key,
            "aeron.dir=" + directory.resolve("aeron"), "journal.dir=" + directory.resolve("journal"),
            "events.archive.dir=" + directory.resolve("archive")));
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        final int exitCode = LossTool.run(out, out, "record", config.toString(), "--sources", sources);
        assertEquals(0, exitCode, output.toString(StandardCharsets.UTF_8));
        return output.toString(StandardCharsets.UTF_8);
    }
}
