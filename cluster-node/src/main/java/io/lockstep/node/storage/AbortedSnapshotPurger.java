package io.lockstep.node.storage;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.service.status.ServiceStatus;

import java.util.function.Supplier;

/** Deletes the partial recording of a snapshot that ran out of disk space, to free that space for the log. */
public final class AbortedSnapshotPurger
{
    private final ServiceStatus status;
    private final Supplier<AeronArchive> archiveConnector;

    /** @param archiveConnector connects to the node's own archive. */
    public AbortedSnapshotPurger(final ServiceStatus status, final Supplier<AeronArchive> archiveConnector)
    {
        this.status = status;
        this.archiveConnector = archiveConnector;
    }

    public void purge()
    {
        final Integer failedSessionId = status.abortedSnapshot();
        if (null == failedSessionId)
        {
            return;
        }
        try (AeronArchive archive = archiveConnector.get())
        {
            // Session ids repeat after a restart. The newest matching recording is the aborted one.
            final long[] newest = {Aeron.NULL_VALUE};
            archive.listRecordings(0, Integer.MAX_VALUE, (controlSessionId, correlationId, recordingId, startTimestamp,
                stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength,
                mtuLength, sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
            {
                if (failedSessionId == sessionId &&
                    ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT == streamId)
                {
                    newest[0] = recordingId;
                }
            });
            if (Aeron.NULL_VALUE != newest[0])
            {
                archive.purgeRecording(newest[0]);
            }
            status.onAbortedSnapshotDeleted();
        }
    }
}
