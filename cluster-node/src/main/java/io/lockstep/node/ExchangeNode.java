package io.lockstep.node;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.lockstep.aeronpatch.AbandonedTakeoverGuard;
import io.lockstep.aeronpatch.ConsensusInternals;
import io.lockstep.aeronpatch.FormerLeaderGuard;
import io.lockstep.aeronpatch.IngressValve;
import io.lockstep.aeronpatch.JoinTimeoutExtender;
import io.lockstep.aeronpatch.OrderedNominationDelay;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.aeronpatch.SessionHostPrefetcher;
import io.lockstep.aeronpatch.SnapshotRegistrar;
import io.lockstep.aeronpatch.UncommittedLogTruncator;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.StatusServer;
import io.lockstep.node.clock.ClockMonitor;
import io.lockstep.node.clock.ClockSettings;
import io.lockstep.node.clock.MajorityClock;
import io.lockstep.node.integrity.HistoryFetcher;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.MetadataPruner;
import io.lockstep.node.security.Principals;
import io.lockstep.node.storage.AbortedSnapshotPurger;
import io.lockstep.node.storage.DiskPurger;
import io.lockstep.node.storage.EventArchiveStatus;
import io.lockstep.node.storage.EventArchiver;
import io.lockstep.node.storage.EventPurger;
import io.lockstep.node.storage.LatestSnapshotTracker;
import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.node.storage.OrphanedSnapshotPurger;
import io.lockstep.node.storage.RebuildReporter;
import io.lockstep.node.storage.RestoreGuard;
import io.lockstep.node.storage.SnapshotJob;
import io.lockstep.node.storage.SnapshotProcessRunner;
import io.lockstep.node.storage.SnapshotScheduler;
import io.lockstep.node.storage.SnapshotTrigger;
import io.lockstep.node.tuning.AgentThreadTracker;
import io.lockstep.node.tuning.CpuPins;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.service.DeferringService;
import io.lockstep.service.ExchangeClusteredService;
import io.lockstep.service.ScratchExchange;
import io.lockstep.service.events.EventFsyncWorker;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.settings.SettingsException;
import io.lockstep.util.Threads;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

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
    private final ServiceStatus status = new ServiceStatus();
    private final EventArchiveStatus archiveStatus = new EventArchiveStatus();
    private final AgentThreadTracker watch = new AgentThreadTracker();
    private final IngressThrottle throttle = new IngressThrottle(System::nanoTime);
    private final NodeConfiguration configuration;
    private final WakeupGroup wakeupGroup;
    private final MajorityClock clock;
    private final NodeStorage storage;
    private final DivergenceMonitor divergenceMonitor;
    private final Thread watchdog = Threads.daemon("agent-watchdog", this::watchAgents);
    private IntegrityGuard integrity;
    private MediaDriver mediaDriver;
    private Archive archive;
    private ConsensusModule consensusModule;
    private ClusteredServiceContainer container;
    private EventFsyncWorker eventDisk;
    private NodeCounters counters;
    private NodeStatusPages statusPages;
    private SnapshotProcessRunner backgroundSnapshot;
    private SnapshotScheduler snapshotSchedule;
    private DiskPurger diskPurge;
    private HistoryFetcher historyFetcher;
    private DiskGuard diskGuard;
    private EventArchiver eventArchiver;
    private FailureDetector failureDetector;
    private HostLossDetector hostLossDetector;
    private AbandonedTakeoverGuard takeoverGuard;
    private JoinStallDetector joinStallDetector;
    private SessionHostPrefetcher sessionHosts;
    private PurgedLogDetector purgedLogDetector;
    private LeaderMover leaderMover;
    private ClockMonitor clockMonitor;
    private RebuildReporter rebuildReporter;
    /**
     * Loads and links the code that triggers an election, so that the first fail-over does not wait for that. Null once
     * it has run.
     */
    private Runnable rehearsal;
    /** False for the service of a bench, which has no events to compare. */
    private volatile boolean hasChain = true;
    private volatile boolean hasStartedEmpty;
    private volatile boolean isClosing;

    interface ServiceFactory
    {
        ClusteredService create(ServiceStatus status, EventFsyncWorker disk, Predicate<Principal> isAdmitted);
    }

    ExchangeNode(final NodeConfiguration configuration, final WakeupGroup wakeupGroup, final ServiceFactory service)
    {
        this(configuration, wakeupGroup, service, ClockSettings.DEFAULT, null);
    }

    /** @param verified the storage that has passed the {@link ElectionJoinGate}; null to verify it now. */
    private ExchangeNode(
        final NodeConfiguration configuration,
        final WakeupGroup wakeupGroup,
        final ServiceFactory service,
        final ClockSettings clockSettings,
        final NodeStorage verified)
    {
        clock = new MajorityClock(configuration.members().size(), clockSettings, status.counters()::tickTimeNs);
        this.configuration = configuration;
        this.wakeupGroup = wakeupGroup;
        status.issuedPrincipals().limits(configuration.sessionLimits());
        final Principals principals = Principals.read(configuration.principalsFile()).with(status.issuedPrincipals());
        configuration.tuning().cpuPins().requireUsable();
        storage = null == verified ? new NodeStorage(configuration) : verified;
        divergenceMonitor = new DivergenceMonitor(configuration, status, new DivergenceListener());
        try
        {
            if (null == verified)
            {
                ElectionJoinGate.passNow(configuration, storage);
            }
            MetadataPruner.prune(configuration.dataDir());
            integrity = new IntegrityGuard(configuration, storage, failed::countDown);
            final NodeContexts contexts = new NodeContexts(
                configuration, principals, watch, integrity.watching(new FatalEntryReporter(configuration.dataDir(),
                new NodeErrorHandler(status, () -> isClosing, () -> hasStartedEmpty))),
                this::onTermination, wakeupGroup);
            mediaDriver = MediaDriver.launch(contexts.mediaDriver());
            counters = new NodeCounters(mediaDriver);
            final LatestSnapshotTracker snapshots =
                new LatestSnapshotTracker(contexts.clusterDir(), counters::snapshotCount);
            final DiskMonitor disk = new DiskMonitor(configuration, contexts.archiveDir(), snapshots);
            statusPages = new NodeStatusPages(configuration, status, counters, snapshots, contexts.clusterDir(),
                divergenceMonitor, integrity, this::unprovenReason, archiveStatus, contexts.buffers(), disk);
            archive = contexts.launchArchive(integrity.archivePolicies());
            eventDisk = contexts.eventDisk(archive);
            hasStartedEmpty = !RecordingLogFile.exists(contexts.clusterDir());
            rebuildReporter = NodeRebuilder.ifEmpty(configuration.nodeId(), contexts, this::firstEventToCopy);
            historyFetcher = new HistoryFetcher(contexts, NodeStorage.peersOf(configuration), storage.status(),
                HistoryRetention.of(configuration, status::unneededEventPosition, clock::confirmedTime))
                .withArchive(configuration.upkeep().eventArchive());
            RestoreGuard.requireSameHistory(contexts);
            recover(contexts);
            new VoteKeeper(configuration.dataDir()).restore();
            consensusModule = contexts.launchConsensusModule(status::featureLevel, clock);
            takeoverGuard = AbandonedTakeoverGuard.install(consensusModule, contexts.consensusTasks());
            launchService(contexts, service.create(status, eventDisk, principals::admits));
            backgroundSnapshot = newBackgroundSnapshot(contexts);
            snapshotSchedule = newSnapshotSchedule(snapshots);
            snapshotSchedule.start();
            divergenceMonitor.start();
            startPurging(contexts);
            watchLeader(contexts);
            diskGuard = new DiskGuard(configuration, principals, status, disk, () -> isReady() && isLeader(), throttle);
            diskGuard.start();
            List.of(divergenceMonitor, clockMonitor).forEach(watch::track);
            integrity.loops().forEach(watch::track);
            watchdog.start();
        }
        catch (final RuntimeException ex)
        {
            isClosing = true;
            closeBackgroundTasks();
            CloseHelper.quietCloseAll(
                container, consensusModule, eventDisk, archive, integrity, statusPages, mediaDriver, storage);
            // Report a truncation conflict as a configuration error, because a restart would only meet the same
            // conflict.
            throw null == integrity || null == integrity.conflict() ? ex : new SettingsException(integrity.conflict());
        }
    }

    private long firstEventToCopy()
    {
        return configuration.peers().defersHistory() ?
            HistoryFetcher.snapshotEventPosition(configuration.dataDir()) : 0;
    }

    private long purgeableEventPosition()
    {
        return historyFetcher.isAdvancing() ? 0 : status.unneededEventPosition();
    }

    /** The guards come first, because the first election starts with the service. */
    private void launchService(final NodeContexts contexts, final ClusteredService service)
    {
        hasChain = service instanceof DeferringService;
        integrity.start(consensusModule, contexts.consensusTasks(), eventDisk, clock);
        final ConsensusModule.Context context = consensusModule.context();
        contexts.consensusTasks().runDuringElections(context.electionStateCounter(), new CatchUpTracker(
            context.electionStateCounter()::get, context.commitPositionCounter()::get, divergenceMonitor.quorum()));
        contexts.consensusTasks().runAfterEachCycle(new IngressValve(consensusModule, this::isChainConfirmed));
        // Disable flow control for a benchmark's service, because only the exchange's service publishes its position.
        contexts.guardIngress(
            consensusModule, hasChain ? status::logPosition : () -> Long.MAX_VALUE, status.suspectSessions(), throttle);
        sessionHosts = contexts.sessionHostPrefetcher(consensusModule);
        container = contexts.launchContainer(service);
    }

    private boolean isChainConfirmed()
    {
        return divergenceMonitor.isConfirmed() || !hasChain;
    }

    /** Why a node outside an election is not ready; null if it is. */
    private String unprovenReason()
    {
        if (integrity.isCatchingUp())
        {
            return "catching up";
        }
        return isLeader() && !isChainConfirmed() ? "no majority has confirmed the leader's chain hash" : null;
    }

    static ExchangeNode launch(final NodeConfiguration configuration, final NodeStorage verified)
    {
        return new ExchangeNode(
            configuration, new WakeupGroup(), ExchangeClusteredService::new, ClockSettings.DEFAULT, verified);
    }

    /**
     * Starts a node, which joins the cluster in the background: see {@link #isReady()}.
     *
     * @throws SettingsException if the principals file cannot be read.
     */
    public static ExchangeNode launch(final NodeConfiguration configuration)
    {
        return new ExchangeNode(configuration, new WakeupGroup(), ExchangeClusteredService::new);
    }

    /** Starts a node with a system clock of its own. */
    public static ExchangeNode launchWithClock(final NodeConfiguration configuration, final ClockSettings settings)
    {
        return new ExchangeNode(configuration, new WakeupGroup(), ExchangeClusteredService::new, settings, null);
    }

    /** Starts a node with a custom service. */
    public static ExchangeNode launch(
        final NodeConfiguration configuration, final Function<ServiceStatus, ? extends ClusteredService> service)
    {
        return new ExchangeNode(configuration, new WakeupGroup(), (status, disk, isAdmitted) -> service.apply(status));
    }

    /** Starts a node whose exchange service is wrapped in a decorator, such as a tracer. */
    public static ExchangeNode launchWrapped(
        final NodeConfiguration configuration, final UnaryOperator<DeferringService> wrapper)
    {
        return new ExchangeNode(configuration, new WakeupGroup(),
            (status, disk, isAdmitted) -> wrapper.apply(new ExchangeClusteredService(status, disk, isAdmitted)));
    }

    /** Loads and compiles the code of every command, so that the first orders need not. Call it before a launch. */
    public static void warmUp(final NodeConfiguration configuration)
    {
        final long commands = ScratchExchange.warmUp(configuration.tuning().warmUp().toNanos(), System::nanoTime);
        if (commands > 0)
        {
            // The service allocates nothing, so no later collection would free the scratch core.
            System.gc();
            NodeLog.LOG.info("warmed up with {} commands", commands);
        }
    }

    /** Removes what a crash has left unfinished. The archive runs, and the consensus module has not started. */
    static void recover(final NodeContexts contexts)
    {
        try (AeronArchive client = contexts.connectArchive())
        {
            UncommittedLogTruncator.truncate(
                contexts.clusterDir(), client, contexts.peerTerms(), contexts.acceptedTerm());
        }
        OrphanedSnapshotPurger.purge(contexts);
    }

    private SnapshotProcessRunner newBackgroundSnapshot(final NodeContexts contexts)
    {
        return new SnapshotProcessRunner(
            SnapshotProcess.class.getName(),
            (mark) -> SnapshotJob.of(
                configuration.aeronDirectoryName(), configuration.principalsFile(), contexts.clusterDir(), mark),
            contexts,
            status,
            eventDisk,
            new SnapshotRegistrar(consensusModule.context(), contexts.consensusTasks()),
            this::onNoBackgroundSnapshot);
    }

    private void startPurging(final NodeContexts contexts)
    {
        final EventPurger events = new EventPurger(
            contexts.archiveDir(), contexts::connectArchive, this::purgeableEventPosition,
            configuration.upkeep().eventRetention(), clock::confirmedTime);
        final Path archiveDir = configuration.upkeep().eventArchive();
        if (null != archiveDir)
        {
            eventArchiver = new EventArchiver(new EventArchive(archiveDir), configuration.upkeep().compressesArchive(),
                events, status::eventPosition, archiveStatus);
            eventArchiver.start();
        }
        diskPurge = new DiskPurger(
            contexts.clusterDir(), contexts::connectArchive, divergenceMonitor::slowestLogPosition,
            configuration.upkeep().peerLogBytes(), null == archiveDir ? events : null,
            new AbortedSnapshotPurger(status, contexts::connectArchive));
        diskPurge.start();
        historyFetcher.start();
        statusPages.server().page(PurgedLogDetector.PAGE, StatusServer.TEXT, () -> diskPurge.logStart() + "\n");
    }

    private SnapshotScheduler newSnapshotSchedule(final LatestSnapshotTracker snapshots)
    {
        final long intervalNs = configuration.upkeep().snapshotInterval().toNanos();
        final SnapshotTrigger trigger = new SnapshotTrigger(configuration.dataDir());
        if (SnapshotMode.PAUSE == configuration.upkeep().snapshotMode())
        {
            return new SnapshotScheduler(
                intervalNs, trigger::take, this::isLeader, snapshots::replayAgeNs, counters::requestSnapshot);
        }
        // Stagger the nodes by id, so that they rarely take snapshots at the same time.
        final long earlierNs = intervalNs / 4 * configuration.nodeId() / configuration.members().size();
        return new SnapshotScheduler(
            intervalNs - earlierNs, trigger::take, status::isStarted, snapshots::replayAgeNs,
            backgroundSnapshot::request);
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

    private final class DivergenceListener implements DivergenceMonitor.Listener
    {
        @Override
        public void onPeerPosition(final int nodeId, final long logPosition)
        {
            integrity.onPeerPosition(nodeId, logPosition);
        }

        @Override
        public void onDivergence()
        {
            QuarantineMarker.begin(configuration.dataDir());
            failed.countDown();
        }
    }

    private void onTermination()
    {
        if (!isClosing)
        {
            NodeLog.LOG.error("an agent terminated; shutting down the node");
            failed.countDown();
        }
    }

    private void watchLeader(final NodeContexts contexts)
    {
        final ConsensusInternals consensus = new ConsensusInternals(consensusModule, contexts.consensusTasks());
        statusPages.onConsensusStarted(consensus);
        final Counter electionState = consensusModule.context().electionStateCounter();
        contexts.consensusTasks().runDuringElections(electionState, new FormerLeaderGuard(consensusModule));
        contexts.consensusTasks().runDuringElections(electionState, new JoinTimeoutExtender(consensusModule));
        joinStallDetector = new JoinStallDetector(configuration.peers().leaderTimeout(), () -> status.logPosition() +
            counters.commitPosition() + counters.valueOf(archive.context().totalWriteBytesCounter()));
        failureDetector = new FailureDetector(configuration, (member) ->
        {
            final ConsensusInternals.Leader leader = consensus.followedLeader();
            if (null != leader && configuration.members().get(leader.memberId()) == member)
            {
                abandon(consensus, leader, "has stopped");
            }
        });
        failureDetector.start();
        final NodeConfiguration.Peers peers = configuration.peers();
        if (peers.hostTimeout().compareTo(peers.leaderTimeout()) < 0)
        {
            hostLossDetector = new HostLossDetector(
                configuration.members(), peers.hostTimeout().toNanos(), consensus::followedLeader,
                consensusModule.context().clusterClock()::timeNanos,
                (leader) -> abandon(consensus, leader, "is silent and its host does not answer"));
            hostLossDetector.start();
        }
        rehearsal = () -> abandon(consensus, new ConsensusInternals.Leader(Aeron.NULL_VALUE, 0, 0), "is no node");
        leaderMover = new LeaderMover(
            configuration, counters, consensus, (OrderedNominationDelay)consensusModule.context().random());
        leaderMover.start(statusPages.server());
        clockMonitor = new ClockMonitor(clock, consensus);
        clockMonitor.start();
        purgedLogDetector = new PurgedLogDetector(
            configuration, () -> status.isStarted() && !counters.isElectionClosed(),
            () -> Math.max(integrity.appendedPosition(), status.logPosition()), failed::countDown);
        purgedLogDetector.start();
    }

    private void abandon(final ConsensusInternals consensus, final ConsensusInternals.Leader leader, final String why)
    {
        // Wakes the consensus module, which logs the reason.
        wakeupGroup.startPolling();
        try
        {
            consensus.abandon(
                leader, "the leader, node " + leader.memberId() + ", " + why + "; triggering an election");
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final IllegalStateException ex)
        {
            NodeLog.LOG.warn("cannot trigger an election; it waits for leader.timeout.ms: {}", ex.getMessage());
        }
    }

    /**
     * Pins once the service has started, because threads that it creates until then would inherit its CPU.
     *
     * @return false if it is too early.
     */
    private boolean pinAgents()
    {
        final CpuPins pins = configuration.tuning().cpuPins();
        if (!status.isStarted() || !watch.haveStarted(pins.cpuByThread().keySet()))
        {
            return false;
        }
        try
        {
            pins.apply(watch::kernelId);
        }
        catch (final SettingsException ex)
        {
            NodeLog.LOG.error("{}; the node continues unpinned", ex.getMessage());
        }
        return true;
    }

    private void watchAgents()
    {
        boolean isPinned = false;
        while (!isClosing && !hasFailed())
        {
            isPinned = isPinned || pinAgents();
            if (null != rehearsal && isReady())
            {
                Threads.daemon("fail-over-rehearsal", rehearsal).start();
                rehearsal = null;
            }
            integrity.poll();
            sessionHosts.poll();
            rebuildReporter.onPosition(status.logPosition());
            final String ended = watch.findEnded();
            if (null != ended && !isClosing)
            {
                NodeLog.LOG.error("agent thread {} terminated; shutting down the node", ended);
                failed.countDown();
            }
            else if (status.isStarted() && !takeoverGuard.isAwaitingCommit() &&
                joinStallDetector.onSample(counters.electionState(), WATCH_INTERVAL_MS))
            {
                NodeLog.LOG.error("joining the leader made no progress for {} s, in state {}; shutting down the node",
                    joinStallDetector.timeoutMs() / 1_000, counters.electionState(), watch.stacks());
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

    public ServiceStatus status()
    {
        return status;
    }

    /** What the checks of the node's files have found. */
    public IntegrityStatus integrity()
    {
        return storage.status();
    }

    /** The node's Raft role; CANDIDATE during an election. */
    public Cluster.Role role()
    {
        return counters.role();
    }

    /** Whether the service has started, no election is in progress, and the node has proved its data. */
    public boolean isReady()
    {
        return status.isStarted() && counters.isElectionClosed() && null == unprovenReason();
    }

    /** The number of snapshots taken since the node started. */
    public long snapshotCount()
    {
        return counters.snapshotCount();
    }

    public int httpPort()
    {
        return statusPages.server().port();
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
        statusPages.onStopping();
        closeBackgroundTasks();
        CloseHelper.quietClose(consensusModule);
        statusPages.onRetired();
        if (isLeader)
        {
            linger(LINGER_NS);
        }
        CloseHelper.quietCloseAll(container, eventDisk, archive, integrity);
        if (divergenceMonitor.hasDiverged())
        {
            linger(SHOW_DIFFERENCE_NS);
        }
        CloseHelper.quietCloseAll(statusPages, mediaDriver, storage);
    }

    private void closeBackgroundTasks()
    {
        // The watchdog reads counters, which the media driver unmaps when it closes.
        LockSupport.unpark(watchdog);
        Threads.join(watchdog);
        if (null != integrity)
        {
            integrity.stopScrub();
        }
        CloseHelper.quietCloseAll(
            purgedLogDetector, failureDetector, hostLossDetector, leaderMover, divergenceMonitor, diskPurge,
            eventArchiver, snapshotSchedule, backgroundSnapshot, historyFetcher, clockMonitor, diskGuard);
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
        statusPages.onStopping();
        closeBackgroundTasks();
        CloseHelper.quietClose(eventDisk);
        // Close the HTTP port right after the driver, as happens when a process is killed.
        CloseHelper.quietCloseAll(mediaDriver, statusPages, archive, container, consensusModule, integrity, storage);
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
