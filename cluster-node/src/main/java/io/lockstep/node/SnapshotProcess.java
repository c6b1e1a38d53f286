package io.lockstep.node;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.aeronpatch.DriverConnector;
import io.lockstep.node.security.Principals;
import io.lockstep.node.storage.EventRecordings;
import io.lockstep.node.storage.SnapshotJob;
import io.lockstep.service.OfflineReplica;
import io.lockstep.service.snapshot.SnapshotFailedException;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The child process that takes a background snapshot. The node shares no heap or JIT compiler with it, keeps priority
 * on the processor, and survives if a second copy of the state does not fit in memory.
 * <p>
 * It reads a {@link SnapshotJob} from standard input and prints the id of each recording as soon as it starts. It exits
 * when standard input closes, which happens when the node exits.
 */
final class SnapshotProcess
{
    private static final String CHANNEL = ClusteredServiceContainer.Configuration.SNAPSHOT_CHANNEL_DEFAULT;
    private static final int MAX_TRIES = 20;
    private static final long TRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** Index of the session id among the fields after the process name in /proc/self/stat. */
    private static final int SESSION = 3;
    private static final String REPLAY_CHANNEL = "aeron:ipc?alias=snapshot-replay";
    private static final int REPLAY_STREAM_ID = 510;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    /**
     * A snapshot is written in blocks of this size. The archive fsyncs each block before it records more of the log, so
     * orders wait for that fsync. With small blocks and pauses between them, a block delays an order no more than
     * another order would.
     */
    private static final int BLOCK_BYTES = 64 * 1024;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final IdleStrategy idleStrategy = new BackoffIdleStrategy(1, 1, 50_000, 1_000_000);
    private final SnapshotJob job;
    private final LongConsumer recordings;
    private final Aeron aeron;
    private final AeronArchive archive;

    private SnapshotProcess(final SnapshotJob job, final LongConsumer recordings, final AeronArchive archive)
    {
        this.job = job;
        this.recordings = recordings;
        this.aeron = archive.context().aeron();
        this.archive = archive;
    }

    /** Takes the snapshot described on standard input. */
    public static void main(final String[] args) throws IOException
    {
        raiseOomScore();
        yieldToOtherSessions();
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        final SnapshotJob job = SnapshotJob.read(input);
        final Thread watch = new Thread(() -> endWith(input), "node-watch");
        watch.setDaemon(true);
        watch.start();
        int exitCode = 0;
        try
        {
            make(job, (recordingId) -> System.out.println(SnapshotJob.RECORDING + recordingId));
        }
        catch (final Throwable ex)
        {
            for (Throwable cause = ex; null != cause; cause = cause.getCause())
            {
                System.out.println(cause);
            }
            exitCode = ex instanceof SnapshotFailedException ? SnapshotJob.NOT_WRITTEN : 1;
        }
        System.out.flush();
        Runtime.getRuntime().halt(exitCode);
    }

    /**
     * Takes a snapshot.
     *
     * @param recordings receives each recording id as soon as the recording exists.
     */
    static void make(final SnapshotJob job, final LongConsumer recordings)
    {
        try (AeronArchive archive = DriverConnector.connect(
            NodeContexts.localArchive(job.aeronDirectoryName(), Principals.read(job.principalsFile()))))
        {
            new SnapshotProcess(job, recordings, archive).run();
        }
    }

    /** Makes the kernel's OOM killer choose this process instead of the node. */
    private static void raiseOomScore()
    {
        try
        {
            Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000");
        }
        catch (final IOException ex)
        {
            System.out.println("cannot set oom_score_adj; the OOM killer may choose the node instead: " + ex);
        }
    }

    /**
     * Lowers the priority of this process's session (its autogroup). Linux divides processor time between sessions
     * first, so the process's own nice value counts only within its session.
     */
    private static void yieldToOtherSessions()
    {
        final ByteBuffer niceness = StandardCharsets.US_ASCII.encode(Integer.toString(SnapshotJob.NICENESS));
        try (FileChannel session = FileChannel.open(Path.of("/proc/self/autogroup"), StandardOpenOption.WRITE))
        {
            // If this process shared the node's session, the change would slow the node too.
            final boolean isOwnSession = session() == ProcessHandle.current().pid();
            // Linux accepts one unprivileged change per 100 ms, and several nodes may try at once.
            for (int i = 0; isOwnSession && i < MAX_TRIES && 0 == session.write(niceness); i++)
            {
                LockSupport.parkNanos(TRY_INTERVAL_NS);
            }
        }
        catch (final IOException ex)
        {
            // Without autogroups, the process's own nice value applies.
        }
    }

    private static long session() throws IOException
    {
        final String stat = Files.readString(Path.of("/proc/self/stat"));
        return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[SESSION]);
    }

    private static void endWith(final BufferedReader input)
    {
        try
        {
            while (-1 != input.read())
            {
                Thread.onSpinWait();
            }
        }
        catch (final IOException ex)
        {
            System.out.println(ex);
        }
        Runtime.getRuntime().halt(1);
    }

    private void run()
    {
        final OfflineReplica replica = new OfflineReplica(job.mark(), idleStrategy, System.out::println);
        if (job.hasOlderSnapshot())
        {
            replay(job.consensusSnapshotId(), 0, AeronArchive.NULL_LENGTH, replica::loadConsensus);
            replay(job.serviceSnapshotId(), 0, AeronArchive.NULL_LENGTH, replica::start);
        }
        else
        {
            replica.start(null);
        }
        replay(
            job.logRecordingId(), job.fromPosition(), job.mark().logPosition() - job.fromPosition(), replica::apply);
        awaitEvents();
        record(ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT,
            (publication, recording) -> replica.writeConsensus(publication));
        record(ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT,
            (publication, recording) -> replica.writeService(publication, recording::pace, job.clusterDir().toFile()));
    }

    private void replay(final long recordingId, final long position, final long length, final Consumer<Image> reader)
    {
        try (Subscription replay = archive.replay(recordingId, position, length, REPLAY_CHANNEL, REPLAY_STREAM_ID))
        {
            await("recording " + recordingId + " is replayed", () -> replay.imageCount() > 0);
            reader.accept(replay.imageAtIndex(0));
        }
    }

    /** A snapshot must not be ahead of the node's recorded events, or a restart would leave a gap in the stream. */
    private void awaitEvents()
    {
        final long recordingId = EventRecordings.newestId(archive);
        await("the events of the snapshot are recorded",
            () -> archive.getMaxRecordedPosition(recordingId) >= job.mark().eventPosition());
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        idleStrategy.reset();
        while (!condition.getAsBoolean())
        {
            archive.checkForErrorResponse();
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw new IllegalStateException("timed out waiting until " + what);
            }
            idleStrategy.idle();
        }
    }

    /** Writes a snapshot to a recorded publication. */
    private interface Writer
    {
        void write(ExclusivePublication publication, Recording recording);
    }

    private void record(final int streamId, final Writer writer)
    {
        final Recording recording;
        try (ExclusivePublication publication = aeron.addExclusivePublication(CHANNEL, streamId))
        {
            archive.startRecording(
                ChannelUri.addSessionId(CHANNEL, publication.sessionId()), streamId, SourceLocation.LOCAL, true);
            recording = new Recording(publication.sessionId());
            recordings.accept(recording.id);
            writer.write(publication, recording);
            recording.awaitRecorded(publication.position());
        }
        await("the snapshot is closed",
            () -> AeronArchive.NULL_POSITION != archive.getStopPosition(recording.id));
    }

    /** Tracks the progress of an active recording. */
    private final class Recording
    {
        private final CountersReader counters = aeron.countersReader();
        private final int counterId;
        private final long id;
        private long pausedAt;

        Recording(final int sessionId)
        {
            final long archiveId = archive.archiveId();
            await("the snapshot is recorded", () -> CountersReader.NULL_COUNTER_ID !=
                RecordingPos.findCounterIdBySession(counters, sessionId, archiveId));
            counterId = RecordingPos.findCounterIdBySession(counters, sessionId, archiveId);
            id = RecordingPos.getRecordingId(counters, counterId);
        }

        void pace(final long position)
        {
            if (position - pausedAt >= BLOCK_BYTES)
            {
                awaitRecorded(position);
                LockSupport.parkNanos(PAUSE_NS);
                pausedAt = position;
            }
        }

        void awaitRecorded(final long position)
        {
            await("the snapshot is on the disk", () -> counters.getCounterValue(counterId) >= position);
        }
    }
}
