package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.aeronpatch.SnapshotRegistrar;
import io.lockstep.service.events.EventFsyncWorker;
import io.lockstep.service.snapshot.SnapshotFailedException;
import io.lockstep.service.status.LogCheckpoint;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.util.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Runs a child process to take this node's next snapshot, and appends the snapshot to Aeron's recording log
 * once it is complete and matches the node's own state. A crash before that leaves the older snapshots and the log
 * intact.
 * <p>
 * The result is an ordinary Aeron Cluster snapshot, so restarts, backups, purging and gateways need no special case.
 */
public final class SnapshotProcessRunner implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotProcessRunner.class);
    private static final long MARK_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    /**
     * A shell command that starts the process at low priority. The node's work comes first, but a busy machine does not
     * starve the snapshot. If setsid is installed, the process gets its own session, and so its own Linux autogroup.
     * It lowers that group's priority, so that other nodes on the machine come first too.
     */
    private static final String AT_LOW_PRIORITY =
        "exec $(command -v setsid) nice -n " + SnapshotJob.NICENESS + " \"$@\"";
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final String mainClass;
    private final Function<LogCheckpoint, SnapshotJob> jobs;
    private final StorageContext storage;
    private final ServiceStatus status;
    private final EventFsyncWorker eventDisk;
    private final SnapshotRegistrar registrar;
    private final Runnable onFailure;
    private Thread thread;
    private Process process;
    private boolean isClosed;

    /**
     * @param mainClass the name of the child process's main class, which executes a {@link SnapshotJob}.
     * @param jobs creates the job for a snapshot at the given checkpoint.
     * @param onFailure called after a failure that a cluster-wide snapshot, which pauses trading, could avoid.
     */
    public SnapshotProcessRunner(
        final String mainClass,
        final Function<LogCheckpoint, SnapshotJob> jobs,
        final StorageContext storage,
        final ServiceStatus status,
        final EventFsyncWorker eventDisk,
        final SnapshotRegistrar registrar,
        final Runnable onFailure)
    {
        this.mainClass = mainClass;
        this.jobs = jobs;
        this.storage = storage;
        this.status = status;
        this.eventDisk = eventDisk;
        this.registrar = registrar;
        this.onFailure = onFailure;
    }

    /** Starts a snapshot. Returns false while the previous one is still running. */
    public synchronized boolean request()
    {
        if (isClosed || (null != thread && thread.isAlive()))
        {
            return false;
        }
        thread = Threads.daemon("background-snapshot", this::run);
        thread.start();
        return true;
    }

    private void run()
    {
        try
        {
            FreeMemoryCheck.requireRoomForACopy();
            final LogCheckpoint mark = awaitMark();
            final List<Long> recordings = make(jobs.apply(mark));
            awaitSyncedEvents(mark.eventPosition());
            registrar.append(
                recordings.get(0), recordings.get(1), mark.leadershipTermId(), mark.logPosition(), mark.timeNs());
            status.onSnapshot(mark.eventPosition());
            registrar.announce();
            LOG.info("background snapshot taken at log position {}", mark.logPosition());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final IOException | RuntimeException ex)
        {
            if (!isClosed())
            {
                LOG.warn("background snapshot failed: {}", ex.getMessage());
                status.onSnapshotFailed();
                // If the snapshot could not be written to disk, do not fall back to a cluster-wide snapshot, which
                // would run out of disk space too.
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
                if (line.startsWith(SnapshotJob.RECORDING))
                {
                    recordings.add(Long.valueOf(line.substring(SnapshotJob.RECORDING.length())));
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
            throw SnapshotJob.NOT_WRITTEN == exitCode ?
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
        final ProcessBuilder builder = new ProcessBuilder(
            "sh", "-c", AT_LOW_PRIORITY, "sh",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData",
            "-Xmx" + Runtime.getRuntime().maxMemory(),
            "-Dlogback.configurationFile=io/lockstep/node/logback.xml",
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
            "-cp", System.getProperty("java.class.path"), mainClass);
        // The node's own overrides, such as its initial heap or its collector, would conflict with these options.
        builder.environment().remove("_JAVA_OPTIONS");
        process = builder.redirectErrorStream(true).start();
        return process;
    }

    private void discard(final List<Long> recordings)
    {
        if (!recordings.isEmpty() && !isClosed())
        {
            try (AeronArchive archive = storage.connectArchive())
            {
                recordings.forEach(archive::purgeRecording);
            }
        }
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
