package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.util.StoppableLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Frees disk space in the background. It deletes snapshots older than the two newest, {@linkplain EventPurger expired
 * events}, and old log segments. The log is kept from the older of the two retained snapshots, or from the slowest
 * member's last known position if that is earlier. A member that was offline can therefore still catch up, unless it
 * needs more than a limit.
 */
public final class DiskPurger extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(DiskPurger.class);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    private final LogPurger log;
    private final LongSupplier slowestMember;
    private final long peerLogBytes;
    private final EventPurger events;
    private final AbortedSnapshotPurger failedSnapshots;

    /**
     * @param archiveConnector connects to the node's own archive.
     * @param slowestMember supplies the lowest log position of the other members.
     * @param peerLogBytes how much log is kept only for them.
     * @param events null if the {@link EventArchiver} deletes the expired events.
     */
    public DiskPurger(
        final File clusterDir,
        final Supplier<AeronArchive> archiveConnector,
        final LongSupplier slowestMember,
        final long peerLogBytes,
        final EventPurger events,
        final AbortedSnapshotPurger failedSnapshots)
    {
        super("disk-purge");
        log = new LogPurger(clusterDir, archiveConnector);
        this.slowestMember = slowestMember;
        this.peerLogBytes = peerLogBytes;
        this.events = events;
        this.failedSnapshots = failedSnapshots;
    }

    /** The position at which the log begins; 0 until that is known. */
    public long logStart()
    {
        return log.logStart();
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            try
            {
                failedSnapshots.purge();
                log.purge(slowestMember.getAsLong(), peerLogBytes);
                if (null != events)
                {
                    events.purge();
                }
            }
            catch (final RuntimeException ex)
            {
                if (!isStopped())
                {
                    LOG.warn("purge failed and will be retried: {}", ex.getMessage());
                }
            }
            pause(INTERVAL_NS);
        }
    }

    /** Waits for a running purge, because an archive client that outlives the media driver terminates the process. */
    @Override
    public void close()
    {
        stopAndJoin(CLOSE_TIMEOUT_MS);
    }
}
