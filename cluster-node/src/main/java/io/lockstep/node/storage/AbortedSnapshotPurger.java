package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.util.Recording;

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
            Recording.list(archive).stream()
                .filter((recording) -> failedSessionId == recording.sessionId() &&
                    ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT == recording.streamId())
                .mapToLong(Recording::id).max().ifPresent(archive::purgeRecording);
            status.onAbortedSnapshotDeleted();
        }
    }
}
