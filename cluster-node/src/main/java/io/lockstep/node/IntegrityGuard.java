package io.lockstep.node;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.lockstep.aeronpatch.AcceptedTerm;
import io.lockstep.aeronpatch.AcceptedTermTracker;
import io.lockstep.aeronpatch.ArchiveRequestGuard;
import io.lockstep.aeronpatch.ConsensusThreadExecutor;
import io.lockstep.aeronpatch.ErrorClassifier;
import io.lockstep.aeronpatch.LogProgressReporter;
import io.lockstep.aeronpatch.SnapshotRegistrar;
import io.lockstep.aeronpatch.VoteSuppressor;
import io.lockstep.net.StatusServer;
import io.lockstep.node.clock.MajorityClock;
import io.lockstep.node.integrity.CatchUpMarker;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.ReplayGuard;
import io.lockstep.node.integrity.Scrubber;
import io.lockstep.node.integrity.SegmentRepairer;
import io.lockstep.node.integrity.StorageMonitor;
import io.lockstep.node.integrity.TruncationGuard;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.node.storage.SnapshotTrigger;
import io.lockstep.service.events.EventFsyncWorker;
import io.lockstep.util.StoppableLoop;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.status.AtomicCounter;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/** Connects the checks of a running node's files with its archive, its consensus module and its peers. */
final class IntegrityGuard implements SegmentRepairer.Owner, AutoCloseable
{
    private final NodeConfiguration configuration;
    private final NodeStorage storage;
    private final CatchUpMarker marker;
    private final Watermark watermark;
    private final Scrubber scrubber;
    private final Runnable onFailure;
    private StorageMonitor monitor;
    private SnapshotRegistrar registrar;
    private AtomicCounter role;
    private volatile LongSupplier syncedEventPosition = () -> 0;
    private volatile VoteSuppressor votes;
    private volatile boolean isCatchingUp;
    private volatile String conflict;

    /** @param onFailure stops the node. */
    IntegrityGuard(final NodeConfiguration configuration, final NodeStorage storage, final Runnable onFailure)
    {
        this.configuration = configuration;
        this.storage = storage;
        this.onFailure = onFailure;
        final Path dataDir = configuration.dataDir();
        marker = new CatchUpMarker(dataDir);
        isCatchingUp = marker.exists();
        watermark = Watermark.open(dataDir);
        scrubber = new Scrubber(
            dataDir, new SegmentRepairer(dataDir, NodeStorage.peersOf(configuration), storage.status(), this),
            storage.status(), configuration.upkeep().scrubMegabytesPerSecond());
    }

    IntegrityStatus status()
    {
        return storage.status();
    }

    void addPages(final StatusServer server)
    {
        storage.addPages(server, scrubber::suspect);
    }

    /** Has the files verified in which a replay fails. */
    ErrorHandler watching(final ErrorHandler next)
    {
        return (error) ->
        {
            ErrorClassifier.failedSegment(error).ifPresent(scrubber::suspect);
            if (ErrorClassifier.isMisplacedFrame(error))
            {
                scrubber.suspectAll();
            }
            next.onError(error);
        };
    }

    ArchiveRequestGuard.Policies archivePolicies()
    {
        return new ArchiveRequestGuard.Policies(truncationGuard()::permits,
            new ReplayGuard(configuration.dataDir(), watermark, scrubber::suspect)::permits);
    }

    private TruncationGuard truncationGuard()
    {
        return new TruncationGuard(configuration.dataDir(), watermark, (reason) ->
        {
            conflict = reason;
            NodeLog.LOG.error(reason);
            onFailure.run();
        });
    }

    /** Why a truncation was rejected; null if none was. */
    String conflict()
    {
        return conflict;
    }

    /** Call it before the service container is launched, because the first election starts then. */
    void start(
        final ConsensusModule consensusModule,
        final ConsensusThreadExecutor tasks,
        final EventFsyncWorker disk,
        final MajorityClock clock)
    {
        tasks.runAfterEachCycle(new LogProgressReporter(consensusModule, watermark::onLog));
        if (isCatchingUp)
        {
            votes = new VoteSuppressor(consensusModule, tasks, !marker.isOfLoss());
        }
        AcceptedTermTracker.install(consensusModule, tasks, watermark.acceptedTerm(), this::store);
        registrar = new SnapshotRegistrar(consensusModule.context(), tasks);
        role = consensusModule.context().clusterNodeRoleCounter();
        syncedEventPosition = disk::durablePosition;
        monitor = new StorageMonitor(
            configuration.dataDir(), watermark, syncedEventPosition, clock::confirmedTime, this::onFatalDamage);
        monitor.start();
        scrubber.start();
    }

    private void store(final AcceptedTerm accepted)
    {
        watermark.onAcceptedTerm(accepted);
        if (configuration.profile().fileSyncLevel() > 0)
        {
            watermark.force();
        }
    }

    /** The loops that {@link #start} has started. */
    List<StoppableLoop> loops()
    {
        return List.of(monitor, scrubber);
    }

    /** Call it regularly. */
    void poll()
    {
        if (isCatchingUp && votes.hasCaughtUp())
        {
            marker.clear();
            isCatchingUp = false;
        }
    }

    /** Whether the node may lack entries that it has acknowledged, and so does not vote. */
    boolean isCatchingUp()
    {
        return isCatchingUp;
    }

    /** What the node tells its peers until it has joined the cluster. */
    String standing()
    {
        if (0 == watermark.appendedPosition() && !marker.isOfLoss())
        {
            return ElectionJoinGate.EMPTY;
        }
        return isCatchingUp ? ElectionJoinGate.DAMAGED : ElectionJoinGate.STARTS;
    }

    void onPeerPosition(final int nodeId, final long logPosition)
    {
        watermark.onPeer(nodeId, logPosition);
    }

    @Override
    public long committedPosition()
    {
        return watermark.committedPosition();
    }

    @Override
    public long appendedPosition()
    {
        return watermark.appendedPosition();
    }

    @Override
    public long eventPosition()
    {
        return Math.max(watermark.eventPosition(), syncedEventPosition.getAsLong());
    }

    @Override
    public void requestSnapshot()
    {
        new SnapshotTrigger(configuration.dataDir()).request();
    }

    @Override
    public void invalidateSnapshot(final long logPosition, final boolean isNewest)
    {
        monitor.changeMetadata(() -> registrar.invalidate(logPosition));
    }

    /** A background snapshot starts from the previous one. Only a leader can have all nodes take one from memory. */
    @Override
    public void onOnlySnapshotDamaged(final String description)
    {
        if (Cluster.Role.LEADER.code() != role.get())
        {
            onFatalDamage(description + ", which is the only one");
        }
    }

    @Override
    public void onLostEvents(final String description)
    {
        NodeLog.LOG.error("the node stops, because {}. Then start it again", description);
        onFailure.run();
    }

    @Override
    public void onFatalDamage(final String description)
    {
        NodeLog.LOG.error("damaged: {}. The node stops; start it again", description);
        onFailure.run();
    }

    /** Stops the checks that need the consensus module. */
    void stopScrub()
    {
        scrubber.close();
    }

    /** Call it after the archive has stopped. */
    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(scrubber, monitor, watermark);
    }
}
