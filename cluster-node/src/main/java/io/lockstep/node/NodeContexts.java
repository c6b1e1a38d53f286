package io.lockstep.node;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.aeronpatch.AcceptedTerm;
import io.lockstep.aeronpatch.ArchiveRequestGuard;
import io.lockstep.aeronpatch.CanvassPositionLimiter;
import io.lockstep.aeronpatch.ClientRequestInterceptor;
import io.lockstep.aeronpatch.ConsensusThreadExecutor;
import io.lockstep.aeronpatch.DatagramLengthFilter;
import io.lockstep.aeronpatch.DriverConnector;
import io.lockstep.aeronpatch.DriverTimeoutExtender;
import io.lockstep.aeronpatch.ErrorClassifier;
import io.lockstep.aeronpatch.LogBufferAllocator;
import io.lockstep.aeronpatch.LogPositionReader;
import io.lockstep.aeronpatch.MemberAddressTracker;
import io.lockstep.aeronpatch.OrderedNominationDelay;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.aeronpatch.RejectedRecordingGuard;
import io.lockstep.aeronpatch.ReplyHostResolver;
import io.lockstep.aeronpatch.SessionHostPrefetcher;
import io.lockstep.aeronpatch.SetupFrameResender;
import io.lockstep.aeronpatch.StaleAckFilter;
import io.lockstep.aeronpatch.StaleLeaderGuard;
import io.lockstep.aeronpatch.TakeoverHeartbeatSender;
import io.lockstep.aeronpatch.TermEndCache;
import io.lockstep.aeronpatch.VerifyingReplayBuffer;
import io.lockstep.clock.SlewedClock;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.MediaDrivers;
import io.lockstep.node.clock.MajorityClock;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.node.security.ArchiveAuthorisation;
import io.lockstep.node.security.ChallengeAuthenticator;
import io.lockstep.node.security.ClusterAuthorisation;
import io.lockstep.node.security.Principals;
import io.lockstep.node.security.ProofFilter;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.node.tuning.AgentThreadTracker;
import io.lockstep.node.tuning.NodeWakeups;
import io.lockstep.node.tuning.Threading;
import io.lockstep.service.events.EventFsyncWorker;
import io.lockstep.service.snapshot.SnapshotFailedException;
import io.lockstep.service.status.SuspectSessions;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Builds the Aeron contexts of one node. Both sync levels are set explicitly, because their defaults can lose votes or
 * data. Both checksums are enabled, because an unwritten page reads as zeros.
 * <p>
 * Mark files are kept in the media driver's directory, which is deleted on start. The data directory lock already
 * excludes a second node, so a killed node can restart without waiting for its old mark files to time out.
 */
final class NodeContexts implements StorageContext
{
    private static final int LOG_TERM_LENGTH = LogBufferAllocator.LOG_TERM_LENGTH;
    private static final int IPC_TERM_LENGTH = 4 * 1024 * 1024;
    private static final int PUBLICATION_TERM_LENGTH = LogBufferAllocator.SESSION_TERM_LENGTH;
    /**
     * Aeron sends the first NAK of a gap after this delay, and repeats it after 100 times as long. With its default,
     * a leader whose sessions all have a gap sends NAKs instead of reading its ingress socket, which makes new gaps.
     */
    private static final String INGRESS_NAK_DELAY = "500us";
    private static final int SEGMENT_LENGTH = 64 * 1024 * 1024;
    /**
     * The shared memory budgeted for each archive replay. A replay uses 48 MiB (three terms of 16 MiB), so a quarter
     * of the shared memory remains for live streams and sessions.
     */
    private static final long SHARED_BYTES_PER_REPLAY = 64L << 20;
    private static final int MIN_REPLAYS = 8;
    private static final int MAX_REPLAYS = 40;
    /** A new leader opens one reply channel after another, and each waits for the driver's executor to wake. */
    private static final long MIN_EXECUTOR_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long MAX_EXECUTOR_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int ERROR_BUFFER_LENGTH = 1024 * 1024;
    /**
     * The local archive can be slow on an overloaded machine, as at start-up. Aeron's default timeout would then stop
     * the node.
     */
    private static final long ARCHIVE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final NodeConfiguration configuration;
    private final Principals principals;
    private final AgentThreadTracker watch;
    private final WakeupGroup wakeupGroup;
    private final NodeWakeups wakeups;
    private final ConsensusThreadExecutor consensusTasks = new ConsensusThreadExecutor();
    private final SetupFrameResender setupResender;
    private final ErrorHandler errorHandler;
    private final Runnable terminationHook;
    private final File aeronDir;
    private final File archiveDir;
    private final File clusterDir;
    private final MemberAddressTracker members;
    private final LogBufferAllocator buffers;

    NodeContexts(
        final NodeConfiguration configuration,
        final Principals principals,
        final AgentThreadTracker watch,
        final ErrorHandler errorHandler,
        final Runnable terminationHook)
    {
        this(configuration, principals, watch, errorHandler, terminationHook, new WakeupGroup());
    }

    NodeContexts(
        final NodeConfiguration configuration,
        final Principals principals,
        final AgentThreadTracker watch,
        final ErrorHandler errorHandler,
        final Runnable terminationHook,
        final WakeupGroup wakeupGroup)
    {
        this.wakeupGroup = wakeupGroup;
        wakeups = new NodeWakeups(wakeupGroup, configuration.groupCommit());
        setupResender = new SetupFrameResender(System::nanoTime, wakeupGroup);
        this.configuration = configuration;
        this.principals = principals;
        this.watch = watch;
        this.errorHandler = errorHandler;
        this.terminationHook = terminationHook;
        aeronDir = new File(configuration.aeronDirectoryName());
        archiveDir = configuration.dataDir().resolve(ARCHIVE_FOLDER).toFile();
        clusterDir = configuration.dataDir().resolve(CLUSTER_FOLDER).toFile();
        members = new MemberAddressTracker(
            configuration.members().stream().map(NodeConfiguration.Member::host).toList());
        buffers = new LogBufferAllocator(aeronDir, members);
    }

    LogBufferAllocator buffers()
    {
        return buffers;
    }

    File archiveDir()
    {
        return archiveDir;
    }

    @Override
    public Path dataDir()
    {
        return configuration.dataDir();
    }

    @Override
    public File clusterDir()
    {
        return clusterDir;
    }

    ConsensusThreadExecutor consensusTasks()
    {
        return consensusTasks;
    }

    MediaDriver.Context mediaDriver()
    {
        final String directory = configuration.aeronDirectoryName();
        final MediaDriver.Context context = configuration.udp().configure(MediaDrivers.context(directory))
            .threadingMode(isDedicated() ? ThreadingMode.DEDICATED : ThreadingMode.SHARED)
            .sharedThreadFactory(watch.threadFactory("media-driver"))
            .conductorThreadFactory(watch.threadFactory("media-driver"))
            .senderThreadFactory(watch.threadFactory("sender"))
            .receiverThreadFactory(watch.threadFactory("receiver"))
            .asyncExecutorIdleStrategy(new BackoffIdleStrategy(0, 0, MIN_EXECUTOR_SLEEP_NS, MAX_EXECUTOR_SLEEP_NS));
        final IdleStrategy idleStrategy =
            configuration.idleMode().strategy(() -> wakeupGroup.configure(context).sharedIdleStrategy());
        return buffers.install(context)
            .epochClock(SlewedClock.INSTANCE)
            .sharedIdleStrategy(setupResender.runWith(idleStrategy))
            // Dedicated threads can share one strategy, because all but backoff are stateless.
            .conductorIdleStrategy(idleStrategy)
            .senderIdleStrategy(setupResender.runWith(idleStrategy))
            .receiverIdleStrategy(idleStrategy)
            .sendChannelEndpointSupplier(setupResender::newEndpoint)
            .ipcTermBufferLength(IPC_TERM_LENGTH)
            .publicationTermBufferLength(PUBLICATION_TERM_LENGTH)
            .termBufferSparseFile(true)
            .spiesSimulateConnection(true)
            .receiveChannelEndpointSupplier((channel, dispatcher, status, ctx) -> new DatagramLengthFilter(
                channel, dispatcher, status, ctx, wakeupGroup,
                new CanvassPositionLimiter(new TermEndCache(clusterDir))))
            .errorHandler(errorHandler)
            .terminationHook(terminationHook);
    }

    private boolean isDedicated()
    {
        return Threading.DEDICATED == configuration.tuning().threading();
    }

    static int maxReplays(final long sharedMemoryBytes)
    {
        return (int)Math.max(MIN_REPLAYS, Math.min(MAX_REPLAYS, sharedMemoryBytes / SHARED_BYTES_PER_REPLAY));
    }

    /**
     * The archive context for a copy of a node's data. It needs no guard policies, because no leader asks it to
     * truncate.
     */
    Archive.Context archive()
    {
        return archive(ArchiveRequestGuard.Policies.NONE);
    }

    Archive.Context archive(final ArchiveRequestGuard.Policies policies)
    {
        final Archive.Context context = VerifyingReplayBuffer.install(new Archive.Context(), isDedicated());
        final ArchiveRequestGuard guard = new ArchiveRequestGuard(
            ArchiveAuthorisation.INSTANCE, ArchiveAuthorisation::isNode, archiveDir.toPath(), policies, buffers,
            new ReplyHostResolver(members, wakeups::wakeAll));
        final Supplier<IdleStrategy> idleStrategy =
            () -> configuration.idleMode().archiveStrategy(configuration.profile(), () -> wakeups.archive(context));
        return context
            .aeronDirectoryName(configuration.aeronDirectoryName())
            .archiveDir(archiveDir)
            .markFileDir(aeronDir)
            .epochClock(SlewedClock.INSTANCE)
            .deleteArchiveOnStart(false)
            .controlChannel(udp(configuration.self().archiveEndpoint()))
            .replicationChannel(replicationChannel())
            .archiveClientContext(new AeronArchive.Context()
                .controlResponseChannel(replicationChannel())
                .credentialsSupplier(principals.nodeCredentials()))
            .authenticatorSupplier(() -> ChallengeAuthenticator.ofArchive(principals))
            .authorisationServiceSupplier(() -> guard)
            .threadingMode(isDedicated() ? ArchiveThreadingMode.DEDICATED : ArchiveThreadingMode.SHARED)
            .threadFactory(guard.installingBefore(watch.threadFactory("archive")))
            .recorderThreadFactory(watch.threadFactory("recorder"))
            .replayerThreadFactory(watch.threadFactory("replayer"))
            .idleStrategySupplier(() -> guard.runWith(idleStrategy.get()))
            .recorderIdleStrategySupplier(idleStrategy)
            .replayerIdleStrategySupplier(idleStrategy)
            .fileSyncLevel(configuration.profile().fileSyncLevel())
            .catalogFileSyncLevel(configuration.profile().fileSyncLevel())
            .recordingEventsEnabled(false)
            .segmentFileLength(SEGMENT_LENGTH)
            .maxConcurrentReplays(maxReplays(LogBufferAllocator.nearestExisting(aeronDir).getTotalSpace()))
            .connectTimeoutNs(archiveTimeoutNs())
            .errorBufferLength(ERROR_BUFFER_LENGTH)
            // Disables the archive's check for low disk space, because Aeron stops the node when that check rejects a
            // recording. Snapshots check the free space themselves.
            .lowStorageSpaceThreshold(0)
            .errorHandler(errorHandler);
    }

    Archive launchArchive(final ArchiveRequestGuard.Policies policies)
    {
        final Archive archive = Archive.launch(archive(policies));
        DriverTimeoutExtender.extend(archive.context().aeron());
        return archive;
    }

    private long archiveTimeoutNs()
    {
        return Math.max(ARCHIVE_TIMEOUT_NS, TimeUnit.MILLISECONDS.toNanos(configuration.udp().pauseLimitMs()));
    }

    EventFsyncWorker eventDisk(final Archive archive)
    {
        return new EventFsyncWorker(
            archiveDir.toPath(), archive.context()::fileSyncLevel, configuration.profile().fileSyncLevel(),
            watch.threadFactory("event-disk"), errorHandler);
    }

    /** @param featureLevel the level that the node's service has reached. */
    ConsensusModule.Context consensusModule(final LongSupplier featureLevel)
    {
        final long leaderTimeoutNs = configuration.peers().leaderTimeout().toNanos();
        final ConsensusModule.Context context = new ConsensusModule.Context();
        return context
            .aeronDirectoryName(configuration.aeronDirectoryName())
            .clusterDir(clusterDir)
            .markFileDir(aeronDir)
            .deleteDirOnStart(false)
            .clusterMemberId(configuration.nodeId())
            .clusterMembers(configuration.clusterMembers())
            .ingressChannel(new ChannelUriStringBuilder()
                .media(CommonContext.UDP_MEDIA).termLength(PUBLICATION_TERM_LENGTH).nakDelay(INGRESS_NAK_DELAY).build())
            .logChannel(new ChannelUriStringBuilder()
                .media(CommonContext.UDP_MEDIA).termLength(LOG_TERM_LENGTH).alias("log").build())
            .replicationChannel(replicationChannel())
            .archiveContext(localArchive().idleStrategy(wakeups.awaitingArchive()))
            .fileSyncLevel(configuration.profile().fileSyncLevel())
            .epochClock(SlewedClock.INSTANCE)
            .clusterClock(new SlewedClusterClock())
            .timerServiceSupplier(wakeups::newTimerService)
            .maxConcurrentSessions(configuration.sessionLimits().total())
            .sessionTimeoutNs(TimeUnit.SECONDS.toNanos(10))
            .leaderHeartbeatTimeoutNs(leaderTimeoutNs)
            .leaderHeartbeatIntervalNs(configuration.peers().heartbeatIntervalNs())
            .electionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(500))
            .electionStatusIntervalNs(TimeUnit.MILLISECONDS.toNanos(20))
            .random(new OrderedNominationDelay(configuration.nodeId(), () -> context.electionCounter().get())
                .withoutLog(!RecordingLogFile.exists(clusterDir)))
            .startupCanvassTimeoutNs(Math.max(TimeUnit.SECONDS.toNanos(5), 2 * leaderTimeoutNs))
            .authenticatorSupplier(() -> ChallengeAuthenticator.ofCluster(principals, featureLevel))
            .authorisationServiceSupplier(() -> ClusterAuthorisation.INSTANCE)
            .threadFactory(watch.threadFactory("consensus-module"))
            .idleStrategySupplier(() ->
                consensusTasks.runWith(configuration.idleMode().strategy(() -> wakeups.consensusModule(context))))
            .errorHandler(errorHandler)
            .terminationHook(terminationHook);
    }

    ConsensusModule launchConsensusModule(final LongSupplier featureLevel, final MajorityClock clock)
    {
        final ConsensusModule consensusModule = ConsensusModule.launch(clock.configure(consensusModule(featureLevel)));
        DriverTimeoutExtender.extend(consensusModule.context().aeron());
        TakeoverHeartbeatSender.install(consensusModule, wakeups.awaitingDriver());
        StaleLeaderGuard.install(consensusModule);
        StaleAckFilter.install(consensusModule, consensusTasks);
        clock.attach(consensusModule, consensusTasks);
        wakeups.onLaunched(consensusModule);
        return consensusModule;
    }

    /** Call it before the service container is launched. */
    void guardIngress(
        final ConsensusModule consensusModule, final LongSupplier appliedPosition, final SuspectSessions suspects,
        final IngressThrottle throttle)
    {
        final IngressFlowController flow = new IngressFlowController(
            new LogPositionReader(consensusModule)::appendedPosition,
            consensusModule.context().commitPositionCounter()::getPlain, appliedPosition, System::nanoTime);
        final ReplyHostResolver replyHosts = new ReplyHostResolver(members, wakeups::wakeAll);
        ClientRequestInterceptor.install(
            consensusModule, (imageId, length) -> throttle.admit(imageId, length) && flow.admit(imageId, length),
            buffers, replyHosts, (ingress) -> new ProofFilter(suspects, ingress));
        consensusTasks.runAfterEachCycle(replyHosts);
        consensusTasks.runAfterEachCycle(flow);
        wakeups.pollWhile(() -> flow.hasHeld() || throttle.isEnabled());
    }

    AcceptedTerm acceptedTerm()
    {
        return Watermark.read(configuration.dataDir()).acceptedTerm();
    }

    SessionHostPrefetcher sessionHostPrefetcher(final ConsensusModule consensusModule)
    {
        return new SessionHostPrefetcher(consensusModule, consensusTasks, members);
    }

    ClusteredServiceContainer.Context container(final ClusteredService service)
    {
        final RejectedRecordingGuard guard = new RejectedRecordingGuard(System::nanoTime, SnapshotFailedException::new);
        return new ClusteredServiceContainer.Context()
            .aeronDirectoryName(configuration.aeronDirectoryName())
            .clusterDir(clusterDir)
            .markFileDir(aeronDir)
            .archiveContext(localArchive())
            .clusteredService(service)
            .serviceName("exchange")
            .epochClock(SlewedClock.INSTANCE)
            .threadFactory(watch.threadFactory("exchange-service"))
            .idleStrategySupplier(() ->
                guard.runWith(configuration.idleMode().strategy(() -> wakeups.service(service))))
            .errorHandler((error) -> onServiceError(error, guard))
            .terminationHook(terminationHook);
    }

    /** Passes in an Aeron client, because the container's default client wakes its conductor every 16 ms. */
    ClusteredServiceContainer launchContainer(final ClusteredService service)
    {
        final ClusteredServiceContainer.Context context = container(service);
        return ClusteredServiceContainer.launch(context
            .ownsAeronClient(true)
            .aeron(wakeupGroup.connect(new Aeron.Context()
                .aeronDirectoryName(context.aeronDirectoryName())
                .clientName(context.serviceName())
                .epochClock(context.epochClock())
                .awaitingIdleStrategy(wakeups.awaitingDriver())
                .errorHandler(context.errorHandler())
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE))));
    }

    private void onServiceError(final Throwable error, final RejectedRecordingGuard guard)
    {
        if (ErrorClassifier.isSnapshotFailure(error))
        {
            guard.onRejected();
            errorHandler.onError(new SnapshotFailedException(error.getMessage()));
        }
        else
        {
            errorHandler.onError(error);
            if (ErrorClassifier.isFailedJoin(error))
            {
                terminationHook.run();
            }
        }
    }

    @Override
    public ClusterBackup.Context clusterBackup(final ClusterBackupEventsListener listener)
    {
        return new ClusterBackup.Context()
            .aeronDirectoryName(configuration.aeronDirectoryName())
            .clusterDir(clusterDir)
            .clusterConsensusEndpoints(configuration.members().stream()
                .filter((member) -> member != configuration.self())
                .map(NodeConfiguration.Member::consensusEndpoint).collect(Collectors.joining(",")))
            .consensusChannel(udp(configuration.self().consensusEndpoint()))
            .catchupEndpoint(configuration.self().host() + ":0")
            .archiveContext(localArchive())
            .clusterArchiveContext(remoteArchive(configuration.self().archiveEndpoint()))
            .credentialsSupplier(principals.nodeCredentials())
            .epochClock(SlewedClock.INSTANCE)
            .eventsListener(listener)
            .errorHandler(errorHandler);
    }

    @Override
    public List<String> askPeers(final String path)
    {
        return configuration.members().stream().filter((member) -> member != configuration.self())
            .map((member) -> PeerHttpClient.get(member, path)).toList();
    }

    /** The base log position of each leadership term, as each peer reports it. */
    List<Map<Long, Long>> peerTerms()
    {
        return askPeers("/terms").stream().map(PeerHttpClient::numbers).toList();
    }

    @Override
    public AeronArchive connectArchive()
    {
        return DriverConnector.connect(localArchive());
    }

    @Override
    public AeronArchive connectArchive(final String endpoint)
    {
        return DriverConnector.connect(remoteArchive(endpoint));
    }

    AeronArchive.Context remoteArchive(final String endpoint)
    {
        return new AeronArchive.Context()
            .aeronDirectoryName(configuration.aeronDirectoryName())
            .controlRequestChannel(udp(endpoint))
            .controlResponseChannel(replicationChannel())
            .messageTimeoutNs(ARCHIVE_TIMEOUT_NS)
            .credentialsSupplier(principals.nodeCredentials());
    }

    @Override
    public String replicationChannel()
    {
        return udp(configuration.self().host() + ":0");
    }

    private AeronArchive.Context localArchive()
    {
        return localArchive(configuration.aeronDirectoryName(), principals).messageTimeoutNs(archiveTimeoutNs());
    }

    /** The context for connecting to the archive that shares the given media driver. */
    static AeronArchive.Context localArchive(final String aeronDirectoryName, final Principals principals)
    {
        return new AeronArchive.Context()
            .aeronDirectoryName(aeronDirectoryName)
            .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
            .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
            .controlResponseChannel(AeronArchive.Configuration.localControlChannel())
            .messageTimeoutNs(ARCHIVE_TIMEOUT_NS)
            .credentialsSupplier(principals.nodeCredentials())
            .lock(NoOpLock.INSTANCE);
    }

    private static String udp(final String endpoint)
    {
        return new ChannelUriStringBuilder().media(CommonContext.UDP_MEDIA).endpoint(endpoint).build();
    }
}
