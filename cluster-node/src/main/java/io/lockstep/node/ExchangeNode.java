package io.lockstep.node;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.service.EventDisk;
import io.lockstep.service.ExchangeClusteredService;
import io.lockstep.service.NodeStatus;
import org.agrona.CloseHelper;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One cluster node: media driver, archive, consensus module and exchange service in one JVM.
 * <p>
 * It runs until {@link #close()} or until an agent terminates, which fails the whole node. Any thread may call its
 * methods, but only one may call {@link #close()}.
 */
public final class ExchangeNode implements AutoCloseable
{
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(1);
    /** How long a diverged node keeps serving its hashes. Peers poll once a second, and a poll may time out. */
    private static final long SHOW_DIFFERENCE_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long WATCH_INTERVAL_MS = 100;

    private final CountDownLatch failed = new CountDownLatch(1);
    private final NodeStatus status = new NodeStatus();
    private final AgentWatch watch = new AgentWatch();
    private final NodeConfiguration configuration;
    private final WakeupGroup wakeupGroup;
    private final DataDirLock lock;
    private final ChainWatch chainWatch;
    private final Thread watchdog = new Thread(this::watchAgents, "agent-watchdog");
    private MediaDriver mediaDriver;
    private Archive archive;
    private ConsensusModule consensusModule;
    private ClusteredServiceContainer container;
    private EventDisk eventDisk;
    private NodeCounters counters;
    private StatusServer statusServer;
    private BackgroundSnapshot backgroundSnapshot;
    private SnapshotSchedule snapshotSchedule;
    private DiskPurge diskPurge;
    private PeerWatch peerWatch;
    private volatile boolean isClosing;

    ExchangeNode(
        final NodeConfiguration configuration,
        final WakeupGroup wakeupGroup,
        final BiFunction<NodeStatus, EventDisk, ? extends ClusteredService> service)
    {
        this.configuration = configuration;
        this.wakeupGroup = wakeupGroup;
        final Principals principals = Principals.read(configuration.principalsFile());
        lock = new DataDirLock(configuration.dataDir());
        chainWatch = new ChainWatch(configuration, status.chainMarks(), status::onDifference, this::onOdd);
        try
        {
            final NodeContexts contexts = new NodeContexts(
                configuration, principals, watch, new NodeErrors(status, () -> isClosing), this::onTermination,
                wakeupGroup);
            mediaDriver = MediaDriver.launch(contexts.mediaDriver());
            counters = new NodeCounters(mediaDriver);
            final SnapshotLog snapshots = new SnapshotLog(contexts.clusterDir(), counters::snapshotCount);
            statusServer =
                new StatusServer(
                    configuration, status, counters, snapshots, contexts.clusterDir(), chainWatch::agreedEventSeq);
            NodeRebuild.discardIncomplete(configuration.dataDir());
            TornRecordings.mend(contexts.archiveDir().toPath(), Profile.DURABLE == configuration.profile());
            archive = Archive.launch(contexts.archive());
            eventDisk = contexts.eventDisk(archive);
            NodeRebuild.ifEmpty(configuration, contexts);
            StaleTail.cut(configuration, contexts);
            TornEvents.cut(contexts);
            OrphanedSnapshots.purge(contexts);
            BrokenSnapshots.invalidate(contexts);
            consensusModule = ConsensusModule.launch(contexts.consensusModule());
            container = contexts.launchContainer(service.apply(status, eventDisk));
            backgroundSnapshot = new BackgroundSnapshot(
                configuration, contexts, status, eventDisk, consensusModule.context(), this::onNoBackgroundSnapshot);
            snapshotSchedule = newSnapshotSchedule(snapshots);
            snapshotSchedule.start();
            chainWatch.start();
            diskPurge = new DiskPurge(
                contexts.clusterDir(), contexts::localArchive, chainWatch::slowestLogPosition, new EventPurge(
                    contexts.archiveDir(), contexts::localArchive, status::unneededEventPosition,
                    configuration.upkeep().eventRetention()), new FailedSnapshots(status, contexts::localArchive));
            diskPurge.start();
            peerWatch = new PeerWatch(configuration, (member) -> onEnd(member, contexts.logEnd()));
            peerWatch.start();
            watchdog.setDaemon(true);
            watchdog.start();
        }
        catch (final RuntimeException ex)
        {
            isClosing = true;
            CloseHelper.quietCloseAll(
                peerWatch, chainWatch, diskPurge, snapshotSchedule, backgroundSnapshot, container, consensusModule,
                eventDisk, archive, statusServer, mediaDriver, lock);
            throw ex;
        }
    }

    /**
     * Starts a node, which joins the cluster in the background: see {@link #isReady()}.
     *
     * @throws ConfigurationException if the principals file cannot be read.
     */
    public static ExchangeNode launch(final NodeConfiguration configuration)
    {
        return new ExchangeNode(configuration, new WakeupGroup(), ExchangeClusteredService::new);
    }

    /** Starts a node with a custom service. */
    public static ExchangeNode launch(
        final NodeConfiguration configuration, final Function<NodeStatus, ? extends ClusteredService> service)
    {
        return new ExchangeNode(configuration, new WakeupGroup(), (status, disk) -> service.apply(status));
    }

    private SnapshotSchedule newSnapshotSchedule(final SnapshotLog snapshots)
    {
        final long intervalNs = configuration.upkeep().snapshotInterval().toNanos();
        final SnapshotWish wish = new SnapshotWish(configuration.dataDir());
        if (SnapshotMode.PAUSE == configuration.upkeep().snapshotMode())
        {
            return new SnapshotSchedule(
                intervalNs, wish::take, this::isLeader, snapshots::ageNs, counters::requestSnapshot);
        }
        // Stagger the nodes by id, so that they rarely take snapshots at the same time.
        final long earlierNs = intervalNs / 4 * configuration.nodeId() / configuration.members().size();
        return new SnapshotSchedule(
            intervalNs - earlierNs, wish::take, status::isStarted, snapshots::ageNs, backgroundSnapshot::request);
    }

    private boolean isLeader()
    {
        return Cluster.Role.LEADER == counters.role();
    }

    private void onNoBackgroundSnapshot()
    {
        if (isLeader() && counters.requestSnapshot())
        {
            NodeLog.LOG.warn("falling back to a cluster-wide snapshot; trading pauses until it completes");
        }
    }

    private void onOdd()
    {
        Exclusion.begin(configuration.dataDir());
        failed.countDown();
    }

    private void onTermination()
    {
        if (!isClosing)
        {
            NodeLog.LOG.error("an agent terminated; shutting down the node");
            failed.countDown();
        }
    }

    private void onEnd(final NodeConfiguration.Member member, final LogEnd logEnd)
    {
        final NodeStatus.Leader leader = status.leader();
        if (null != leader && configuration.members().get(leader.memberId()) == member)
        {
            NodeLog.LOG.warn("the leader, node {}, has stopped; triggering an election", leader.memberId());
            logEnd.send(leader.logSessionId(), counters.all());
        }
    }

    private void watchAgents()
    {
        while (!isClosing && !hasFailed())
        {
            final String ended = watch.findEnded();
            if (null != ended && !isClosing)
            {
                NodeLog.LOG.error("agent thread {} terminated; shutting down the node", ended);
                failed.countDown();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WATCH_INTERVAL_MS));
        }
    }

    /** Whether the node has failed and must be closed. */
    public boolean hasFailed()
    {
        return 0 == failed.getCount();
    }

    public NodeStatus status()
    {
        return status;
    }

    /** The node's Raft role; CANDIDATE during an election. */
    public Cluster.Role role()
    {
        return counters.role();
    }

    /** Whether the service has started and no election is in progress. */
    public boolean isReady()
    {
        return status.isStarted() && counters.isElectionClosed();
    }

    /** The number of snapshots taken since the node started. */
    public long snapshotCount()
    {
        return counters.snapshotCount();
    }

    public int httpPort()
    {
        return statusServer.port();
    }

    public NodeConfiguration configuration()
    {
        return configuration;
    }

    /**
     * Shuts down gracefully. A leader closes its consensus module first and lingers, so that the followers see the end
     * of its log and start an election without a timeout. A diverged node serves its hashes a little longer, so that
     * its peers can raise an alert.
     */
    @Override
    public void close()
    {
        if (isClosing)
        {
            return;
        }
        isClosing = true;
        final boolean isLeader = !hasFailed() && Cluster.Role.LEADER == role();
        wakeupGroup.startPolling();
        statusServer.onStopping();
        CloseHelper.quietCloseAll(peerWatch, chainWatch, diskPurge, snapshotSchedule, backgroundSnapshot);
        CloseHelper.quietClose(consensusModule);
        statusServer.onRetired();
        if (isLeader)
        {
            linger(LINGER_NS);
        }
        CloseHelper.quietCloseAll(container, eventDisk, archive);
        if (chainWatch.isOdd())
        {
            linger(SHOW_DIFFERENCE_NS);
        }
        CloseHelper.quietCloseAll(statusServer, mediaDriver, lock);
    }

    private static void linger(final long durationNs)
    {
        final long deadlineNs = System.nanoTime() + durationNs;
        for (long leftNs = durationNs; leftNs > 0; leftNs = deadlineNs - System.nanoTime())
        {
            LockSupport.parkNanos(leftNs);
        }
    }

    /** Stops at once, without a graceful shutdown, as a crash would. */
    public void abort()
    {
        isClosing = true;
        wakeupGroup.startPolling();
        statusServer.onStopping();
        CloseHelper.quietCloseAll(peerWatch, chainWatch, diskPurge, snapshotSchedule, backgroundSnapshot);
        CloseHelper.quietClose(eventDisk);
        // Close the HTTP port right after the driver, as happens when a process is killed.
        CloseHelper.quietCloseAll(mediaDriver, statusServer, archive, container, consensusModule, lock);
    }

    /** Blocks until an agent has failed, or the thread is interrupted. */
    void awaitFailure() throws InterruptedException
    {
        failed.await();
    }

    /**
     * Runs a node until SIGTERM (exit code 0) or a failure (1). Invalid configuration is reported on standard error
     * (2).
     *
     * @param args the configuration file, or {@code --help}.
     */
    public static void main(final String[] args)
    {
        NodeProcess.run(args);
    }
}
