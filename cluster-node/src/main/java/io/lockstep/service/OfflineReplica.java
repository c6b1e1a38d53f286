package io.lockstep.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.lockstep.aeronpatch.ClusterLogReplayer;
import io.lockstep.service.events.ReplayedEventChannel;
import io.lockstep.service.snapshot.SnapshotSink;
import io.lockstep.service.status.LogCheckpoint;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;

import java.io.File;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * An offline replica of the service, used for background snapshots. It loads the previous snapshot and applies the
 * recorded log up to a {@link LogCheckpoint}. It then writes the service and consensus module snapshots that Aeron
 * Cluster would have taken there. Events are computed but not written; the last event's hash must match the hash in the
 * checkpoint.
 * <p>
 * Call {@link #loadConsensus}, {@link #start}, {@link #apply} and the write methods, in that order. Single-threaded.
 */
public final class OfflineReplica
{
    private final LogCheckpoint mark;
    private final IdleStrategy idleStrategy;
    private final ExchangeClusteredService service;
    private final ClusterLogReplayer replayer;

    /**
     * @param mark the point in the log at which to take the snapshot.
     * @param errorHandler receives the cause of a failed replay.
     */
    public OfflineReplica(final LogCheckpoint mark, final IdleStrategy idleStrategy, final ErrorHandler errorHandler)
    {
        this.mark = mark;
        this.idleStrategy = idleStrategy;
        service = new ExchangeClusteredService(
            new ServiceStatus(), UnaryOperator.identity(), (ignored, eventPosition) -> new ReplayedEventChannel(mark));
        replayer = new ClusterLogReplayer(service, idleStrategy, errorHandler);
    }

    /** Loads the consensus module's previous snapshot. */
    public void loadConsensus(final Image image)
    {
        replayer.loadConsensus(image);
    }

    /** Starts the service from its previous snapshot, or from the start of the log if the image is null. */
    public void start(final Image image)
    {
        replayer.start(image);
    }

    /**
     * Applies the log up to the snapshot's checkpoint, and verifies that the replica has the node's state there. The
     * image must start at the previous snapshot's log position.
     */
    public void apply(final Image image)
    {
        replayer.apply(image, mark.logPosition());
        final LogCheckpoint reached = service.mark();
        if (!mark.equals(reached))
        {
            throw new IllegalStateException("replay diverged: it reached " + reached + ", but the node " + mark);
        }
    }

    /** Writes the consensus module's snapshot to a recorded publication. */
    public void writeConsensus(final ExclusivePublication publication)
    {
        replayer.writeConsensus(publication, mark.leadershipTermId());
    }

    /**
     * Writes the service's snapshot to a recorded publication.
     *
     * @param pace called for each record with the publication's position; it may block to throttle the write.
     * @param folder a directory on the recording's disk, for free-space checks.
     */
    public void writeService(final ExclusivePublication publication, final LongConsumer pace, final File folder)
    {
        replayer.writeSessions(publication, mark.leadershipTermId());
        final SnapshotSink sink =
            SnapshotSink.withFreeSpaceCheck(SnapshotSink.of(publication, idleStrategy), folder);
        service.takeSnapshot((length, claim) ->
        {
            pace.accept(publication.position());
            sink.claim(length, claim);
        });
    }
}
