package io.lockstep.node;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.service.EventFsyncWorker;
import io.lockstep.service.LogCheckpoint;
import io.lockstep.service.NodeStatus;
import io.lockstep.service.SnapshotFailedException;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a {@link SnapshotProcess} to take this node's next snapshot, and appends the snapshot to Aeron's recording log
 * once it is complete and matches the node's own state. A crash before that leaves the older snapshots and the log
 * intact.
 * <p>
 * The result is an ordinary Aeron Cluster snapshot, so restarts, backups, purging and gateways need no special case.
 */
final class BackgroundSnapshot implements AutoCloseable
{
    private static final long MARK_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    /**
     * Starts the process at low priority: commands come first, but a busy machine does not starve the snapshot. With
     * setsid, if it is installed, the priority also applies relative to other nodes on the machine.
     */
    private static final String AT_LOW_PRIORITY =
        "exec $(command -v setsid) nice -n " + SnapshotProcess.NICENESS + " \"$@\"";
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final NodeConfiguration configuration;
    private final NodeContexts contexts;
    private final NodeStatus status;
    private final EventFsyncWorker eventDisk;
    private final ConsensusModule.Context consensusModule;
    private final Runnable onFailure;
    private Thread thread;
    private Process process;
    private boolean isClosed;

    /** @param onFailure called after a failure that a cluster-wide snapshot, which pauses trading, could avoid. */
    BackgroundSnapshot(
        final NodeConfiguration configuration,
        final NodeContexts contexts,
        final NodeStatus status,
        final EventFsyncWorker eventDisk,
        final ConsensusModule.Context consensusModule,
        final Runnable onFailure)
    {
        this.configuration = configuration;
        this.contexts = contexts;
        this.status = status;
        this.eventDisk = eventDisk;
        this.consensusModule = consensusModule;
        this.onFailure = onFailure;
    }

    /** Starts a snapshot. Returns false while the previous one is still running. */
    synchronized boolean request()
    {
        if (isClosed || (null != thread && thread.isAlive()))
        {
            return false;
        }
        thread = new Thread(this::run, "background-snapshot");
        thread.setDaemon(true);
        thread.start();
        return true;
    }

    private void run()
    {
        try
        {
            FreeMemoryCheck.requireRoomForACopy();
            final LogCheckpoint mark = awaitMark();
            final List<Long> recordings = make(SnapshotJob.of(configuration, contexts.clusterDir(), mark));
            awaitSyncedEvents(mark.eventPosition());
            enter(mark, recordings.get(0), recordings.get(1));
            NodeLog.LOG.info("background snapshot taken at log position {}", mark.logPosition());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final IOException | RuntimeException ex)
        {
            if (!isClosed())
            {
                NodeLog.LOG.warn("background snapshot failed: {}", ex.getMessage());
                status.onSnapshotFailed();
                // A cluster-wide snapshot would run out of disk space too.
                if (!(ex instanceof SnapshotFailedException))
                {
                    onFailure.run();
                }
            }
        }
    }

    private LogCheckpoint awaitMark()
    {
        final long deadlineNs = System.nanoTime() + MARK_TIMEOUT_NS;
        status.requestMark();
        while (null == status.mark())
        {
            if (isClosed() || System.nanoTime() - deadlineNs >= 0)
            {
                throw new IllegalStateException("timed out waiting for the service to apply the next timer tick");
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
        return status.mark();
    }

    /** A restart replays the log only from the snapshot, so all earlier events must be fsynced first. */
    private void awaitSyncedEvents(final long eventPosition)
    {
        while (!eventDisk.isSynced(eventPosition))
        {
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    /** Returns two recording ids: the consensus module's snapshot, then the service's. */
    private List<Long> make(final SnapshotJob job) throws IOException, InterruptedException
    {
        final List<Long> recordings = new ArrayList<>();
        final List<String> messages = new ArrayList<>();
        final Process maker = start();
        // Standard input stays open: the child process exits on end of file, which means that this node has died.
        try (OutputStream input = maker.getOutputStream();
            BufferedReader output = maker.inputReader(StandardCharsets.UTF_8))
        {
            sendJob(input, job, messages);
            output.lines().forEach((line) ->
            {
                if (line.startsWith(SnapshotProcess.RECORDING))
                {
                    recordings.add(Long.valueOf(line.substring(SnapshotProcess.RECORDING.length())));
                }
                else
                {
                    messages.add(line);
                }
            });
        }
        final int exitCode = maker.waitFor();
        if (0 != exitCode)
        {
            discard(recordings);
            final String message = "exit code " + exitCode + ", " + String.join("; ", messages);
            throw SnapshotProcess.NOT_WRITTEN == exitCode ?
                new SnapshotFailedException(message) : new IllegalStateException(message);
        }
        return recordings;
    }

    /** The write fails if the process has already exited. Its output then gives the reason. */
    private static void sendJob(final OutputStream input, final SnapshotJob job, final List<String> messages)
    {
        try
        {
            input.write(job.text().getBytes(StandardCharsets.UTF_8));
            input.flush();
        }
        catch (final IOException ex)
        {
            messages.add(ex.toString());
        }
    }

    private synchronized Process start() throws IOException
    {
        if (isClosed)
        {
            throw new IllegalStateException("the node is closing");
        }
        process = new ProcessBuilder(
            "sh", "-c", AT_LOW_PRIORITY, "sh",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData",
            "-Xmx" + Runtime.getRuntime().maxMemory(),
            "-Dlogback.configurationFile=io/lockstep/node/logback.xml",
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
            "-cp", System.getProperty("java.class.path"), SnapshotProcess.class.getName())
            .redirectErrorStream(true).start();
        return process;
    }

    private void discard(final List<Long> recordings)
    {
        if (!recordings.isEmpty() && !isClosed())
        {
            try (AeronArchive archive = AeronArchive.connect(contexts.localArchive()))
            {
                recordings.forEach(archive::purgeRecording);
            }
        }
    }

    /** Appends the snapshot to the recording log. {@link DiskPurger} deletes older snapshots later. */
    private void enter(final LogCheckpoint mark, final long consensusRecordingId, final long serviceRecordingId)
        throws InterruptedException
    {
        final RecordingLog recordingLog = consensusModule.recordingLog();
        final long term = mark.leadershipTermId();
        contexts.consensusTasks().run(() ->
        {
            final long termBasePosition = recordingLog.getTermEntry(term).termBaseLogPosition;
            // Aeron's order: the service first, because the consensus module's entry makes the snapshot valid.
            recordingLog.appendSnapshot(
                serviceRecordingId, term, termBasePosition, mark.logPosition(), mark.timeNs(),
                ClusteredServiceContainer.Configuration.SERVICE_ID_DEFAULT);
            recordingLog.appendSnapshot(
                consensusRecordingId, term, termBasePosition, mark.logPosition(), mark.timeNs(),
                ConsensusModule.Configuration.SERVICE_ID);
        });
        recordingLog.force(consensusModule.fileSyncLevel());
        status.onSnapshot(mark.eventPosition());
        consensusModule.snapshotCounter().incrementRelease();
    }

    private synchronized boolean isClosed()
    {
        return isClosed;
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        if (null != process)
        {
            process.destroyForcibly();
        }
    }
}
