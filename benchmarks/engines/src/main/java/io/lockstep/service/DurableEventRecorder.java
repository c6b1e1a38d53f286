package io.lockstep.service;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.lockstep.net.MediaDrivers;
import io.lockstep.service.events.EventFsyncWorker;
import io.lockstep.service.events.EventRecording;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.nio.file.Path;

/**
 * Records events as a node with the {@code durable} profile does, without the node: an Aeron archive writes each block
 * with a CRC, and an {@link EventFsyncWorker} fsyncs the files. Single-threaded.
 */
final class DurableEventRecorder implements AutoCloseable
{
    private static final String LOCAL = CommonContext.IPC_CHANNEL;
    private static final int FORCE_DATA = 1;

    private final ArchivingMediaDriver driver;
    private final Aeron aeron;
    private final EventFsyncWorker disk;
    private final EventRecording recording;

    /** The folder must be new or empty. */
    DurableEventRecorder(final Path folder)
    {
        final String aeronDirectory = CommonContext.generateRandomDirName();
        final Archive.Context archive = new Archive.Context()
            .aeronDirectoryName(aeronDirectory)
            .archiveDir(folder.toFile())
            .controlChannelEnabled(false)
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel(LOCAL))
            .replicationChannel("aeron:udp?endpoint=localhost:0")
            .threadingMode(ArchiveThreadingMode.SHARED)
            .fileSyncLevel(FORCE_DATA)
            .catalogFileSyncLevel(FORCE_DATA)
            .recordChecksum(Checksums.crc32c())
            .recordingEventsEnabled(false);
        driver = ArchivingMediaDriver.launch(
            MediaDrivers.context(aeronDirectory).dirDeleteOnStart(false).termBufferSparseFile(true),
            archive);
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDirectory));
        disk =
            new EventFsyncWorker(folder, archive::fileSyncLevel, FORCE_DATA, Thread::new, LangUtil::rethrowUnchecked);
        recording = new EventRecording(
            aeron,
            new AeronArchive.Context().aeron(aeron).controlRequestChannel(LOCAL).controlResponseChannel(LOCAL),
            new BackoffIdleStrategy(), 0, disk);
    }

    EventRecording recording()
    {
        return recording;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(recording, disk, aeron, driver);
    }
}
