package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * One run of Aeron's {@link ClusterBackup} against one node, which copies only the snapshots that its owner asks for.
 * <p>
 * Aeron copies the node's latest snapshot whenever its position differs from that of the local one. Each node takes
 * its own snapshots, so an older one would be copied again at every query. A newer one may lie beyond the copied log
 * and events, and then no node could start from the copy. The listener is handed the agent's own list of snapshots to
 * retrieve, and empties it.
 */
public final class BackupSession implements ClusterBackupEventsListener, AutoCloseable
{
    private static final long IDLE_MS = 10;

    private final AtomicBoolean isQueryWanted = new AtomicBoolean();
    private final ClusterBackup backup;
    private volatile boolean hasLog;
    private volatile long snapshotPosition;
    private volatile long snapshotLimit = Aeron.NULL_VALUE;
    private volatile String failure;

    /**
     * Starts the agent.
     *
     * @param contextFactory builds the context, with one node's consensus endpoint, for the given listener.
     * @param hasLog false if nothing was copied yet. The log then starts at the node's latest snapshot.
     * @param snapshotPosition the log position of the latest local snapshot; -1 for none.
     */
    public BackupSession(
        final Function<ClusterBackupEventsListener, ClusterBackup.Context> contextFactory,
        final boolean hasLog,
        final long snapshotPosition)
    {
        this.hasLog = hasLog;
        this.snapshotPosition = snapshotPosition;
        final ClusterBackup.Context context = contextFactory.apply(this);
        final String endpoint = context.clusterConsensusEndpoints();
        backup = ClusterBackup.launch(context
            // After a redirect Aeron looks for another entry of the list, forever if there is only one.
            .clusterConsensusEndpoints(endpoint + "," + endpoint)
            .initialReplayStart(ClusterBackup.Configuration.ReplayStart.LATEST_SNAPSHOT)
            .terminationHook(() -> failure = "the backup agent has terminated")
            .idleStrategySupplier(() ->
                new DutyCycleHook(() -> queryIfWanted(context), new SleepingMillisIdleStrategy(IDLE_MS))));
        DriverTimeoutExtender.extend(context.aeron());
    }

    /** Runs on the agent's thread, because the counter is unmapped when the agent terminates. */
    private void queryIfWanted(final ClusterBackup.Context context)
    {
        if (isQueryWanted.getAndSet(false))
        {
            context.nextQueryDeadlineMsCounter().set(0);
        }
    }

    /** Copies the node's latest snapshot, if it is newer than the local one and not beyond this log position. */
    public void requestSnapshot(final long limit)
    {
        snapshotLimit = limit;
        isQueryWanted.set(true);
    }

    /** Whether the recording log names the recording of the log. */
    public boolean hasLog()
    {
        return hasLog;
    }

    /** The log position of the latest local snapshot; -1 for none. */
    public long snapshotPosition()
    {
        return snapshotPosition;
    }

    /** Why the session must be replaced; null while it works. */
    public String failure()
    {
        return failure;
    }

    @Override
    public void onBackupQuery()
    {
    }

    @Override
    public void onPossibleFailure(final Exception ex)
    {
        failure = String.valueOf(ex.getMessage());
    }

    @Override
    public void onBackupResponse(
        final ClusterMember[] clusterMembers,
        final ClusterMember logSourceMember,
        final List<RecordingLog.Snapshot> snapshotsToRetrieve)
    {
        if (hasLog)
        {
            limitSnapshots(snapshotsToRetrieve, snapshotPosition, snapshotLimit);
        }
    }

    /** Has the agent retrieve only the snapshots after one log position, and up to another. */
    public static void limitSnapshots(
        final List<RecordingLog.Snapshot> snapshotsToRetrieve, final long after, final long limit)
    {
        snapshotsToRetrieve.removeIf((snapshot) -> snapshot.logPosition() <= after || snapshot.logPosition() > limit);
    }

    @Override
    public void onUpdatedRecordingLog(
        final RecordingLog recordingLog, final List<RecordingLog.Snapshot> snapshotsRetrieved)
    {
        snapshotsRetrieved.forEach((snapshot) -> snapshotPosition = snapshot.logPosition());
        hasLog = true;
    }

    @Override
    public void onLiveLogProgress(final long recordingId, final long recordingPosCounterId, final long position)
    {
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(backup);
    }
}
