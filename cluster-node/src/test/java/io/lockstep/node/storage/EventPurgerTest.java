package io.lockstep.node.storage;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.aeronpatch.VerifyingReplayBuffer;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.archive.EventFileName;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.testing.Await;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Uses a real archive with the shortest segments that the event stream allows. */
@Tag("system")
@Timeout(300)
class EventPurgerTest
{
    private static final int FILE_LENGTH = EventStream.TERM_LENGTH;
    private static final int EVENT_LENGTH = 1_024;
    private static final String ANY_PORT = "aeron:udp?endpoint=127.0.0.1:0";
    private static final Duration RETENTION = Duration.ofDays(1);

    @TempDir
    private Path folder;
    private ArchivingMediaDriver driver;
    private AeronArchive archive;
    private ExclusivePublication publication;
    private long recordingId = AeronArchive.NULL_POSITION;
    private long eventSeq;
    private long chainHash;
    private EventArchiveStatus status;
    private long unneeded;
    private boolean compresses;
    private Supplier<Optional<Instant>> clock = () -> Optional.of(Instant.now());

    @BeforeEach
    void record()
    {
        final String aeronDir = folder.resolve("aeron").toString();
        driver = ArchivingMediaDriver.launch(
            new MediaDriver.Context()
                .aeronDirectoryName(aeronDir).dirDeleteOnShutdown(true).threadingMode(ThreadingMode.SHARED),
            VerifyingReplayBuffer.install(new Archive.Context(), false)
                .aeronDirectoryName(aeronDir)
                .archiveDir(folder.resolve("archive").toFile())
                .controlChannelEnabled(false)
                .replicationChannel(ANY_PORT)
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel(ANY_PORT))
                .segmentFileLength(FILE_LENGTH)
                .threadingMode(ArchiveThreadingMode.SHARED));
        archive = AeronArchive.connect(client());
        recordingId = record(0);
    }

    private AeronArchive.Context client()
    {
        return new AeronArchive.Context()
            .aeronDirectoryName(driver.mediaDriver().aeronDirectoryName())
            .controlRequestChannel(CommonContext.IPC_CHANNEL)
            .controlResponseChannel(CommonContext.IPC_CHANNEL);
    }

    private long record(final long position)
    {
        final String channel = new ChannelUriStringBuilder().media(CommonContext.IPC_MEDIA)
            .alias(EventStream.ALIAS).mtu(EventStream.MTU_LENGTH)
            .initialPosition(position, EventStream.INITIAL_TERM_ID, EventStream.TERM_LENGTH).build();
        publication = archive.context().aeron().addExclusivePublication(channel, EventStream.STREAM_ID);
        archive.startRecording(
            "aeron:ipc?alias=" + EventStream.ALIAS + "|session-id=" + publication.sessionId(), EventStream.STREAM_ID,
            SourceLocation.LOCAL, true);
        // The archive lists a recording only when it has begun.
        Await.until("recorded", () -> publication.isConnected() && newest() > recordingId);
        return newest();
    }

    private long newest()
    {
        final long[] id = {AeronArchive.NULL_POSITION};
        archive.listRecordings(0, Integer.MAX_VALUE, (controlSessionId, correlationId, newest, startTimestamp,
            stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength,
            sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) -> id[0] = newest);
        return id[0];
    }

    @AfterEach
    void close()
    {
        archive.close();
        driver.close();
    }

    /** Writes events up to a position, and lets all files but the last one look as if they were two days old. */
    private void fill(final long position)
    {
        final UnsafeBuffer event = new UnsafeBuffer(new byte[EVENT_LENGTH]);
        while (publication.position() < position)
        {
            event.putLong(MessageHeaderDecoder.ENCODED_LENGTH, eventSeq + 1);
            final long hash = EventChain.next(chainHash, event, 0, EVENT_LENGTH);
            event.putLong(EVENT_LENGTH - EventChain.HASH_LENGTH, hash);
            if (publication.offer(event) > 0)
            {
                eventSeq++;
                chainHash = hash;
            }
        }
        Await.until("recorded", () -> archive.getRecordingPosition(recordingId) >= publication.position());
        for (long at = 0; at + FILE_LENGTH <= position; at += FILE_LENGTH)
        {
            assertTrue(file(recordingId, at).setLastModified(System.currentTimeMillis() - TimeUnit.DAYS.toMillis(2)));
        }
    }

    private File file(final long id, final long position)
    {
        return folder.resolve("archive").resolve(id + "-" + position + ".rec").toFile();
    }

    private void purge(final long unneededPosition, final Duration retention)
    {
        new EventPurger(
            folder.resolve("archive").toFile(), () -> AeronArchive.connect(client()), () -> unneededPosition,
            retention, clock).purge();
    }

    private EventArchiver archiver(final EventArchive store)
    {
        status = new EventArchiveStatus();
        return new EventArchiver(store, compresses, new EventPurger(folder.resolve("archive").toFile(),
            () -> AeronArchive.connect(client()), () -> unneeded, Duration.ZERO, clock), () -> publication.position(),
            status);
    }

    private EventArchive mountedStore() throws IOException
    {
        Files.createFile(Files.createDirectories(folder.resolve("store")).resolve(EventArchive.MARKER));
        return new EventArchive(folder.resolve("store"));
    }

    @Test
    void shouldDeleteOnlyWhatItHasJustReadBackFromTheEventArchive() throws IOException
    {
        fill(3L * FILE_LENGTH + 1);
        final EventArchive store = new EventArchive(Files.createDirectories(folder.resolve("store")));
        final EventArchiver archiver = archiver(store);
        unneeded = publication.position();
        archiver.runRound();
        assertEquals(0, archive.getStartPosition(recordingId), "the store is not mounted");
        assertEquals(0, store.dir().toFile().list().length);

        mountedStore();
        unneeded = 0;
        archiver.runRound();
        assertEquals(3L * FILE_LENGTH, status.position());
        final List<Path> files = store.files();
        assertEquals(3, files.size());

        final byte[] vanished = Files.readAllBytes(files.get(0));
        Files.delete(files.get(0));
        Files.write(files.get(1), new byte[]{1}, StandardOpenOption.APPEND);
        unneeded = publication.position();
        archiver.runRound();
        assertTrue(file(recordingId, FILE_LENGTH).exists(), "its copy is damaged");
        assertArrayEquals(vanished, Files.readAllBytes(files.get(0)));

        Files.delete(files.get(1));
        archiver.runRound();
        assertEquals(3L * FILE_LENGTH, archive.getStartPosition(recordingId));
        assertEquals(eventSeq, store.read(store.history(0, 3, chainHash).getLast()).lastSeq());
    }

    @Test
    void shouldAcceptTheFilesOfANodeWithTheOtherFormat() throws IOException
    {
        final EventArchive store = mountedStore();
        fill(FILE_LENGTH + 1);
        archiver(store).runRound();
        fill(2L * FILE_LENGTH + 1);
        compresses = true;
        archiver(store).runRound();

        compresses = false;
        unneeded = publication.position();
        archiver(store).runRound();

        assertEquals(2L * FILE_LENGTH, archive.getStartPosition(recordingId));
        assertEquals(List.of(true, false),
            store.files().stream().map((file) -> file.toFile().length() > FILE_LENGTH / 2).toList());
        assertEquals(eventSeq, store.read(store.history(0, 2, chainHash).getLast()).lastSeq());
    }

    @Test
    void shouldNotVisitArchivedTermsAfterARestartUnlessTheStoreIsAnother() throws IOException
    {
        fill(2L * FILE_LENGTH + 1);
        final EventArchive store = mountedStore();
        archiver(store).runRound();
        fill(3L * FILE_LENGTH + 1);
        Files.delete(store.files().get(0));

        archiver(store).runRound();
        assertEquals(2, store.files().size(), "it has not looked for the first file");
        assertEquals(3L * FILE_LENGTH, status.position());

        Files.delete(store.files().get(1));
        archiver(store).runRound();
        assertEquals(3, store.files().size());
    }

    @Test
    void shouldEvictAReaderThatHangsInArchivedEventsOnlyFromACompressedArchive() throws IOException
    {
        fill(2L * FILE_LENGTH + 1);
        final EventArchive store = mountedStore();
        final EventArchiver patient = archiver(store);
        compresses = true;
        final EventArchiver archiver = archiver(store);
        unneeded = publication.position();
        try (AeronArchive client = AeronArchive.connect(client());
            Subscription reader = client.replay(recordingId, 0, Long.MAX_VALUE, "aeron:ipc", 77))
        {
            Await.until("the replay has begun", reader::isConnected);
            // With no retention, the second round would evict the reader, and a later one would delete.
            for (int round = 0; round < 10; round++)
            {
                patient.runRound();
            }
            archiver.runRound();
            assertEquals(0, archive.getStartPosition(recordingId));

            Await.until("the events are deleted", () ->
            {
                archiver.runRound();
                return 2L * FILE_LENGTH == archive.getStartPosition(recordingId);
            });
        }
    }

    @Test
    void shouldArchiveBothSidesOfAnAcceptedLoss() throws IOException
    {
        fill(2L * FILE_LENGTH + 1);
        final int frameLength = EVENT_LENGTH + RecordedFrames.HEADER_LENGTH;
        final StoredRecording recording = CatalogImage.read(folder.resolve("archive")).newestEvents();
        for (final long lost : List.of(10L * frameLength, (long)FILE_LENGTH))
        {
            try (RandomAccessFile segment = new RandomAccessFile(file(recordingId, lost & -FILE_LENGTH), "rw"))
            {
                segment.seek(lost % FILE_LENGTH);
                segment.write(RecordedFrames.padding(recording, lost, lost + 2 * frameLength));
            }
        }
        final EventArchive store = mountedStore();
        unneeded = publication.position();

        archiver(store).runRound();

        final List<String> runs = new ArrayList<>();
        for (final Path file : store.files())
        {
            final EventFile events = store.read(EventFileName.parse(file.getFileName().toString()));
            runs.add(events.name().firstSeq() + "-" + events.lastSeq());
        }
        final int perTerm = FILE_LENGTH / frameLength;
        assertEquals(Set.of("1-10", "13-" + perTerm, perTerm + 3 + "-" + (2 * perTerm + 1)), Set.copyOf(runs));
        assertEquals(2L * FILE_LENGTH, archive.getStartPosition(recordingId));
    }

    @Test
    void shouldKeepEventsThatAreCorruptOnItsOwnDisk() throws IOException
    {
        fill(FILE_LENGTH + 1);
        try (RandomAccessFile segment = new RandomAccessFile(file(recordingId, 0), "rw"))
        {
            segment.seek(2_000);
            segment.write(1);
        }
        final EventArchive store = mountedStore();
        unneeded = publication.position();

        archiver(store).runRound();

        assertEquals(List.of(), store.files());
        assertEquals(0, archive.getStartPosition(recordingId));
    }

    @Test
    void shouldStopAndKeepItsEventsWhileTheStoreHangs() throws Exception
    {
        fill(FILE_LENGTH + 1);
        final EventArchive store = mountedStore();
        archiver(store).runRound();
        // Opening a named pipe blocks until its other end is opened.
        final Path pipe = store.files().get(0);
        Files.delete(pipe);
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        unneeded = publication.position();

        try (EventArchiver archiver = archiver(store))
        {
            archiver.start();
            Await.until("the metric shows the stall", () -> status.stalledSeconds() >= 1);
        }

        assertEquals(0, archive.getStartPosition(recordingId));
        new RandomAccessFile(pipe.toFile(), "rw").close();
    }

    @Test
    void shouldArchiveARecordingThatEndsWithinATermBeforeItDeletesIt() throws IOException
    {
        fill(FILE_LENGTH + FILE_LENGTH / 2);
        final long former = recordingId;
        final long formerLastSeq = eventSeq;
        unneeded = publication.position();
        publication.close();
        Await.until("stopped", () -> AeronArchive.NULL_POSITION != archive.getStopPosition(former));
        recordingId = record(unneeded);
        final EventArchive store = mountedStore();

        archiver(store).runRound();

        assertFalse(file(former, FILE_LENGTH).exists());
        assertEquals(formerLastSeq,
            store.read(EventFileName.parse(store.files().get(1).getFileName().toString())).lastSeq());
    }

    @Test
    void shouldDeleteWholeFilesThatNobodyNeeds()
    {
        fill(3L * FILE_LENGTH);

        purge(2L * FILE_LENGTH - 1, RETENTION);
        assertEquals(FILE_LENGTH, archive.getStartPosition(recordingId));
        assertTrue(!file(recordingId, 0).exists() && file(recordingId, FILE_LENGTH).exists());

        purge(2L * FILE_LENGTH, RETENTION);
        assertEquals(2L * FILE_LENGTH, archive.getStartPosition(recordingId));
    }

    @Test
    void shouldKeepYoungFiles()
    {
        fill(3L * FILE_LENGTH);
        assertTrue(file(recordingId, FILE_LENGTH).setLastModified(System.currentTimeMillis()));

        purge(3L * FILE_LENGTH, RETENTION);

        assertEquals(FILE_LENGTH, archive.getStartPosition(recordingId));
    }

    @Test
    void shouldKeepAllWhileTheClockIsInDoubt()
    {
        fill(2L * FILE_LENGTH);
        clock = Optional::empty;

        purge(2L * FILE_LENGTH, RETENTION);

        assertEquals(0, archive.getStartPosition(recordingId));
    }

    @Test
    void shouldKeepFilesThatAWrongClockHasDatedAheadForOneRetention()
    {
        fill(2L * FILE_LENGTH);
        final long aheadMs = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(365);
        assertTrue(file(recordingId, 0).setLastModified(aheadMs));
        assertTrue(file(recordingId, FILE_LENGTH).setLastModified(aheadMs));

        purge(2L * FILE_LENGTH, RETENTION);
        assertEquals(0, archive.getStartPosition(recordingId));

        clock = () -> Optional.of(Instant.now().plus(RETENTION));
        purge(2L * FILE_LENGTH, RETENTION);
        assertEquals(2L * FILE_LENGTH, archive.getStartPosition(recordingId));
    }

    @Test
    void shouldKeepAllWhenToldTo()
    {
        fill(2L * FILE_LENGTH);

        purge(2L * FILE_LENGTH, EventPurger.FOR_EVER);

        assertEquals(0, archive.getStartPosition(recordingId));
    }

    @Test
    void shouldDeleteRecordingsThatWereContinuedInAnother()
    {
        fill(FILE_LENGTH);
        final long end = publication.position();
        final long former = recordingId;
        publication.close();
        Await.until("stopped", () -> AeronArchive.NULL_POSITION != archive.getStopPosition(former));
        recordingId = record(end);

        purge(end - 1, Duration.ZERO);
        assertTrue(file(former, FILE_LENGTH).exists(), "its last events are needed");
        purge(end, Duration.ZERO);

        assertFalse(file(former, FILE_LENGTH).exists());
        assertEquals(end, archive.getStartPosition(recordingId));
    }
}
