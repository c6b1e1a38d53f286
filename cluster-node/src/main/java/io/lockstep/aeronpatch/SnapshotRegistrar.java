package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;

/**
 * Registers a snapshot that Aeron did not take with the running consensus module, by appending it to the recording log
 * as Aeron would. Any thread may use it, but only one at a time.
 */
public final class SnapshotRegistrar
{
    private final ConsensusModule.Context consensusModule;
    private final ConsensusThreadExecutor executor;

    public SnapshotRegistrar(final ConsensusModule.Context consensusModule, final ConsensusThreadExecutor executor)
    {
        this.consensusModule = consensusModule;
        this.executor = executor;
    }

    /** Appends both parts of a snapshot, and syncs the recording log at the consensus module's sync level. */
    public void append(
        final long consensusRecordingId,
        final long serviceRecordingId,
        final long leadershipTermId,
        final long logPosition,
        final long timeNs) throws InterruptedException
    {
        final RecordingLog recordingLog = consensusModule.recordingLog();
        executor.run(() ->
        {
            final long termBasePosition = recordingLog.getTermEntry(leadershipTermId).termBaseLogPosition;
            // Aeron's order: the service first, because the consensus module's entry makes the snapshot valid.
            recordingLog.appendSnapshot(
                serviceRecordingId, leadershipTermId, termBasePosition, logPosition, timeNs,
                ClusteredServiceContainer.Configuration.SERVICE_ID_DEFAULT);
            recordingLog.appendSnapshot(
                consensusRecordingId, leadershipTermId, termBasePosition, logPosition, timeNs,
                ConsensusModule.Configuration.SERVICE_ID);
        });
        recordingLog.force(consensusModule.fileSyncLevel());
    }

    /** Marks a snapshot as invalid, beginning with the consensus module's entry, which made it valid. */
    public void invalidate(final long logPosition)
    {
        final RecordingLog recordingLog = consensusModule.recordingLog();
        try
        {
            executor.run(() ->
            {
                for (int i = recordingLog.entries().size() - 1; i >= 0; i--)
                {
                    final RecordingLog.Entry entry = recordingLog.entries().get(i);
                    if (RecordingLog.ENTRY_TYPE_SNAPSHOT == entry.type && logPosition == entry.logPosition)
                    {
                        invalidateEntry(recordingLog, i);
                    }
                }
            });
            recordingLog.force(consensusModule.fileSyncLevel());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    private static void invalidateEntry(final RecordingLog recordingLog, final int index)
    {
        try
        {
            if (recordingLog.entries().get(index).isValid)
            {
                Reflection.method(RecordingLog.class, "invalidateEntry", int.class).invoke(recordingLog, index);
            }
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    /** Increments Aeron's snapshot counter, which announces the appended snapshot to its readers. */
    public void announce()
    {
        consensusModule.snapshotCounter().incrementRelease();
    }
}
