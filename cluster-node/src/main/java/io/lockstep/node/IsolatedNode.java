package io.lockstep.node;

import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.lockstep.aeronpatch.MutedSendEndpoint;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.aeronpatch.SessionIdRaiser;
import io.lockstep.node.security.Principals;
import io.lockstep.node.tuning.AgentThreadTracker;
import io.lockstep.service.FatalEntryException;
import io.lockstep.service.snapshot.SnapshotFailedException;
import io.lockstep.service.status.ServiceCounters;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a data directory as a cluster of one member that only this process can use. It sends no datagram, and its
 * secrets exist only in memory. The sessions in its log take no commands, because Aeron closes them when a cluster
 * starts. Not thread-safe.
 */
final class IsolatedNode implements AutoCloseable
{
    private static final String LOOPBACK = "127.0.0.1";
    private static final String PRINCIPAL_ID = "restore";
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final ServiceStatus status = new ServiceStatus();
    private final AgentThreadTracker threads = new AgentThreadTracker();
    private final Principals principals = Principals.withRandomSecrets(PRINCIPAL_ID);
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final Consumer<String> progress;
    private final Path dataDir;
    private final NodeContexts contexts;
    private MediaDriver mediaDriver;
    private Archive archive;
    private ConsensusModule consensusModule;
    private ClusteredServiceContainer container;
    private NodeCounters counters;
    private long logEnd;
    private volatile FatalEntryException fatal;
    private volatile Throwable lastError;

    /** Changes the recordings before the node starts. */
    interface Editor
    {
        void edit(AeronArchive archive) throws IOException;
    }

    IsolatedNode(final Path dataDir, final Consumer<String> progress)
    {
        this.progress = progress;
        this.dataDir = dataDir;
        contexts = new NodeContexts(configuration(dataDir), principals, threads, this::onError, this::onTermination);
    }

    Path dataDir()
    {
        return dataDir;
    }

    private static NodeConfiguration configuration(final Path dataDir)
    {
        final Properties properties = new Properties();
        properties.setProperty("node.id", "0");
        properties.setProperty("cluster.members", LOOPBACK + ":" + NodeBackup.findPorts(LOOPBACK));
        properties.setProperty("data.dir", dataDir.toString());
        // In shared memory, a crash would leave the driver's files behind for good.
        properties.setProperty("aeron.dir", dataDir.resolve("driver").toString());
        properties.setProperty("principals.file", "unused");
        properties.setProperty("profile", "fast");
        properties.setProperty("idle", "park");
        return NodeConfiguration.of(properties);
    }

    /** Starts only the archive. Call it once, after {@link BackupVerifier} and before {@link #start}. */
    void open(final Editor editor)
    {
        mediaDriver = MediaDriver.launch(contexts.mediaDriver().sendChannelEndpointSupplier(MutedSendEndpoint::new));
        counters = new NodeCounters(mediaDriver);
        archive = Archive.launch(contexts.archive());
        try (AeronArchive client = contexts.connectArchive())
        {
            UncheckedIo.run(() -> editor.edit(client));
            try (RecordingLog recordingLog = RecordingLogFile.open(contexts.clusterDir()))
            {
                logEnd = client.getStopPosition(recordingLog.findLastTermRecordingId());
            }
        }
    }

    /** Where the log ended before the start. */
    long logEnd()
    {
        return logEnd;
    }

    /** Loads the snapshot, replays the log, and returns once the node leads a new term. */
    void start(final ClusteredService service)
    {
        ExchangeNode.recover(contexts);
        consensusModule = ConsensusModule.launch(
            contexts.consensusModule(status::featureLevel).isIpcIngressAllowed(true));
        container = contexts.launchContainer(service);

        long logPosition = -1;
        while (!isLeader())
        {
            // The timeout restarts after each 64 MiB, so that a long replay does not time out.
            final long reached = logPosition;
            await("the log to be replayed", () -> isLeader() || status.logPosition() > reached + (64 << 20));
            logPosition = status.logPosition();
        }
        await("the new term", () ->
            null != status.termStart() && status.termStart().leadershipTermId() == counters.leadershipTermId());
    }

    private boolean isLeader()
    {
        return status.isStarted() && Cluster.Role.LEADER == counters.role();
    }

    ServiceStatus status()
    {
        return status;
    }

    void raiseSessionIds(final long floor) throws InterruptedException
    {
        SessionIdRaiser.raise(consensusModule, contexts.consensusTasks(), floor);
    }

    /** Opens a session with the role ADMIN. */
    AeronCluster connect(final EgressListener listener)
    {
        return AeronCluster.connect(new AeronCluster.Context()
            .aeronDirectoryName(mediaDriver.aeronDirectoryName())
            .ingressChannel(CommonContext.IPC_CHANNEL)
            .egressChannel(CommonContext.IPC_CHANNEL)
            .credentialsSupplier(principals.credentials(PRINCIPAL_ID))
            .egressListener(listener)
            .errorHandler(this::onError)
            .messageTimeoutNs(TimeUnit.MINUTES.toNanos(1)));
    }

    /** Returns once the service has seen every session close, and has cancelled the orders that depend on one. */
    void awaitNoSessions()
    {
        // The gauge is updated at each tick, and may be stale until the next.
        status.requestMark();
        await("the old sessions to end",
            () -> null != status.mark() && 0 == status.counters().stock(ServiceCounters.Stock.SESSIONS));
    }

    void takeSnapshot()
    {
        final long count = counters.snapshotCount();
        await("the snapshot to begin", counters::requestSnapshot);
        await("the snapshot", () -> counters.snapshotCount() > count);
    }

    /** @throws IllegalStateException if the node fails first, or the wait times out. */
    void await(final String what, final BooleanSupplier condition)
    {
        final long beginNs = System.nanoTime();
        long reportedNs = beginNs;
        while (!condition.getAsBoolean())
        {
            if (null != threads.findEnded())
            {
                onTermination();
            }
            if (null != fatal)
            {
                throw fatal;
            }
            if (null != failure.get())
            {
                throw new IllegalStateException(failure.get());
            }
            final long nowNs = System.nanoTime();
            if (nowNs - beginNs > TIMEOUT_NS)
            {
                throw new IllegalStateException("timed out waiting for " + what + lastErrorText());
            }
            if (nowNs - reportedNs > REPORT_INTERVAL_NS)
            {
                reportedNs = nowNs;
                progress.accept("waiting for " + what + ", at event " + status.eventSeq());
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    /** Other errors are expected: the hosts of the old sessions may be unknown on this machine. */
    private void onError(final Throwable error)
    {
        if (error instanceof FatalEntryException entry)
        {
            fatal = entry;
        }
        final boolean isWarning = error instanceof AeronException event &&
            AeronException.Category.WARN == event.category();
        if (!isWarning && !(error instanceof AgentTerminationException && null != lastError))
        {
            lastError = error;
        }
        if (error instanceof SnapshotFailedException ||
            !isWarning && (error instanceof ArchiveException || error instanceof ClusterException))
        {
            failure.compareAndSet(null, error.getMessage());
        }
    }

    private void onTermination()
    {
        failure.compareAndSet(null, "the node stopped" + lastErrorText());
    }

    private String lastErrorText()
    {
        return null == lastError ? "" : "; last error: " + lastError;
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(consensusModule, container, archive, mediaDriver);
    }
}
