package io.lockstep.node.standby;

import io.aeron.Aeron;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.metrics.Scrape;
import io.lockstep.net.StatusServer;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.standby.HistoryGuard.Verdict;
import io.lockstep.node.storage.DataDirLock;
import io.lockstep.node.storage.HistoryMarker;
import io.lockstep.util.Threads;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static io.lockstep.net.StatusServer.TEXT;

/**
 * A standby: follows the cluster until it is promoted, and fences that cluster from then on. One thread does the
 * following; any thread may read the state.
 */
public final class Standby implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(Standby.class);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);
    /** On a bad link, a healthy leader may answer while the polls of its followers fail. */
    private static final long QUORUM_GRACE_MS = 3_000;
    /** How long a promotion waits for an old cluster that answers, but neither closes nor sends its log. */
    private static final long HANDOVER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private final Thread thread = new Thread(this::run, "standby");
    private final IntegrityStatus integrity = new IntegrityStatus();
    private final StandbyConfiguration configuration;
    private final StandbyFolder folder;
    private final DataDirLock lock;
    private final LagTracker lag;
    private final SiteMonitor site;
    private final SiteFence fence;
    private StatusServer statusServer;
    private ReplicaFollower follower;
    /** Null while the copy cannot be promoted, and from its promotion on. */
    private LogAcknowledger acknowledger;
    private boolean isSeeding;
    /** How the last leader that could be judged relates to the copy. */
    private Verdict lastVerdict = Verdict.PENDING;
    private volatile StandbyState state = StandbyState.CUT_OFF;
    private volatile int sourceId = Aeron.NULL_VALUE;
    private volatile long snapshotPosition = Aeron.NULL_VALUE;
    private volatile boolean isClosed;

    /**
     * Starts a standby.
     *
     * @throws IllegalStateException if another one runs on the same data directory.
     */
    public Standby(final StandbyConfiguration configuration)
    {
        this.configuration = configuration;
        folder = new StandbyFolder(configuration.dataDir());
        lock = new DataDirLock(configuration.dataDir());
        site = new SiteMonitor(configuration.nodes());
        fence = new SiteFence(configuration, folder, site);
        lag = new LagTracker(System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(replicaAgeMs()));
        try
        {
            folder.recover();
            isSeeding = !folder.hasReplica();
            folder.isFenceDue(configuration.fencesPayouts() && (isSeeding || folder.isFenceDue()));
            final StandbyMetrics metrics = new StandbyMetrics(configuration);
            statusServer = new StatusServer(
                configuration.httpHost(), configuration.httpPort(), TEXT, () -> status().notReadyReason())
                .page("/status", StatusServer.JSON, () -> status().json(integrity.missingHistoryBytes()))
                .page("/metrics", Scrape.CONTENT_TYPE, () -> metrics.text(status(), site.latest().leader(), integrity))
                .start();
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
        thread.start();
    }

    public StandbyStatus status()
    {
        final boolean isPromoted = StandbyState.PROMOTED == state;
        return new StandbyStatus(state, folder.hasReplica(), sourceId, lag.position(), snapshotPosition, lag.lagBytes(),
            lag.lagMs(), (isPromoted ? fence.oldNodes() : site.latest()).reports());
    }

    public int httpPort()
    {
        return statusServer.port();
    }

    /** Whether the standby has stopped on its own. */
    public boolean hasFailed()
    {
        return !isClosed && !thread.isAlive();
    }

    private void run()
    {
        while (!isClosed && StandbyState.PROMOTED != state)
        {
            try
            {
                if (folder.isPromotionRequested())
                {
                    promote();
                }
                else
                {
                    follow();
                }
            }
            catch (final DamagedFileException ex)
            {
                onDamagedCopy(ex.getMessage());
            }
            catch (final IOException | RuntimeException ex)
            {
                LOG.error("the copy has failed; reopening it", ex);
                enter(StandbyState.CUT_OFF);
                closeFollower();
                LockSupport.parkNanos(RETRY_NS);
            }
        }
        closeFollower();
        while (!isClosed)
        {
            LockSupport.park();
        }
    }

    /** A promotion goes on, so that the restore of the copy names the damage and the way around it. */
    private void onDamagedCopy(final String damage)
    {
        closeFollower();
        if (folder.isPromotionRequested() && !isSeeding)
        {
            folder.markPromoted("WARNING: the copy is damaged: " + damage);
            return;
        }

        if (!isSeeding)
        {
            integrity.onRepair("the copy is damaged: " + damage + "; making a new one beside it");
            // It cannot be compared with the cluster any more, so it is kept when the new copy replaces it.
            UncheckedIo.run(() -> StandbyFolder.markContinued(folder.replica(), false));
        }
        IoUtil.delete(folder.seed().toFile(), false);
        isSeeding = true;
        enter(StandbyState.SEEDING);
        LockSupport.parkNanos(RETRY_NS);
    }

    /** Returns the poll that it has acted on. */
    private SitePoll follow() throws IOException
    {
        if (null == follower)
        {
            openFollower();
        }
        final SitePoll poll = site.latest();
        final NodeReport leader = poll.leader();
        final Verdict verdict = follower.poll(poll);
        final boolean isFollowed = Verdict.CONTINUES == verdict;
        final boolean isDiverged = Verdict.DIVERGED == verdict;
        onVerdict(verdict, leader);
        sourceId = follower.sourceId();
        if (isFollowed)
        {
            lag.onPoll(poll);
        }
        if (!isSeeding)
        {
            final long completeAtNs = lag.completeAtNs();
            lag.onCopied(follower.logPosition());
            if (completeAtNs != lag.completeAtNs())
            {
                folder.markComplete(System.currentTimeMillis() - lag.lagMs());
            }
            snapshotPosition = follower.snapshotPosition();
        }
        final boolean awaitsFence = null != acknowledger && acknowledge(isFollowed ? leader : null);
        final boolean isReceiving = isFollowed && Aeron.NULL_VALUE != sourceId &&
            (poll.hasQuorum(leader) || lag.lagMs() < QUORUM_GRACE_MS);
        enter(isDiverged ? StandbyState.DIVERGED : isSeeding || awaitsFence ? StandbyState.SEEDING :
            isReceiving ? StandbyState.FOLLOWING : StandbyState.CUT_OFF);
        if (follower.isOutrun())
        {
            LOG.warn("the nodes have deleted what follows the copy; making a new one beside it");
            closeFollower();
            IoUtil.delete(folder.seed().toFile(), false);
            isSeeding = true;
        }
        else if (isSeeding && follower.isComplete())
        {
            closeFollower();
            folder.adoptSeed();
            isSeeding = false;
        }
        else
        {
            LockSupport.parkNanos(INTERVAL_NS);
        }
        return poll;
    }

    private void onVerdict(final Verdict verdict, final NodeReport leader)
    {
        if (Verdict.DOUBTED == verdict && verdict != lastVerdict)
        {
            LOG.warn("node {} claims to lead term {} at position {}, but may be stale or have another history; " +
                "waiting for a majority of the nodes to confirm a leader", leader.nodeId(), leader.termId(),
                leader.commitPosition());
        }
        lastVerdict = Verdict.PENDING == verdict ? lastVerdict : verdict;
    }

    /** Returns whether the payout fence is about to be set. */
    private boolean acknowledge(final NodeReport leader)
    {
        acknowledger.onCopied(leader, follower.logPosition());
        if (null != leader && !leader.canBeFenced() && 0 != leader.featureLevel())
        {
            // The cluster's feature level has no fence. Drop the request, so that a later raise of the level does not
            // set the fence unexpectedly.
            folder.isFenceDue(false);
        }
        return null != leader && leader.canBeFenced() && folder.isFenceDue();
    }

    private void closeAcknowledger()
    {
        CloseHelper.quietClose(acknowledger);
        acknowledger = null;
    }

    private void openFollower() throws IOException
    {
        follower =
            new ReplicaFollower(configuration, isSeeding ? folder.seed() : folder.replica(), isSeeding, integrity);
        acknowledger = isSeeding || folder.isPromotionRequested() ? null : new LogAcknowledger(configuration, folder);
    }

    private void closeFollower()
    {
        closeAcknowledger();
        CloseHelper.quietClose(follower);
        follower = null;
        sourceId = Aeron.NULL_VALUE;
    }

    private void promote() throws IOException
    {
        closeAcknowledger();
        fence.start();
        if (null == folder.promotionSummary())
        {
            final String handover = awaitHandover();
            if (isClosed)
            {
                return;
            }
            if (isSeeding || null == follower)
            {
                closeFollower();
                isSeeding = false;
                openFollower();
            }
            lag.onCopied(follower.seal());
            closeFollower();
            folder.setSeedAside();
            folder.markPromoted(handover + "; the copy ends at log position " + lag.position() + historyWarning() +
                (new HistoryMarker(folder.replica()).read().isEmpty() ? "" : ". WARNING: it lacks older events. " +
                "Link a backup as repair-from in a new node's data.dir, and the nodes fetch them"));
        }
        enter(StandbyState.PROMOTED);
    }

    private String historyWarning()
    {
        return switch (lastVerdict)
        {
            case DIVERGED ->
                ". WARNING: the cluster was restored or replaced, and the copy lacks all that it did since";
            case DOUBTED -> ". WARNING: the last leader that answered may have another history. If the cluster was " +
                "restored or wiped, the copy lacks all that it did since";
            case CONTINUES, PENDING -> "";
        };
    }

    /** If the old cluster answers, follows it until it is closed and the copy holds its log. Returns what happened. */
    private String awaitHandover() throws IOException
    {
        final long startNs = System.nanoTime();
        long deadlineNs = startNs + HANDOVER_TIMEOUT_NS;
        final HandoverTracker handover = new HandoverTracker(startNs);
        while (!isClosed && System.nanoTime() - deadlineNs < 0)
        {
            final long position = lag.position();
            handover.onPoll(follow());
            final NodeReport closed = handover.closure();
            if (null != closed && lag.holds(closed.receivedNs()))
            {
                return "the old cluster is closed, and the copy holds its log up to the closure";
            }
            if (handover.isOver(Verdict.DIVERGED == lastVerdict))
            {
                break;
            }
            deadlineNs = null != closed && position != lag.position() ?
                System.nanoTime() + HANDOVER_TIMEOUT_NS : deadlineNs;
        }
        final String age = folder.completeAtMs().isPresent() ?
            describeAge("known to be complete", lag.lagMs()) : describeAge("written", replicaAgeMs());
        if (null != handover.closure())
        {
            return "the old cluster is closed" + age;
        }
        return (null == site.latest().leader() ? "no leader of the old cluster answers" :
            "WARNING: the old cluster is running and could not be closed") + age;
    }

    private static String describeAge(final String event, final long ageMs)
    {
        return String.format(Locale.ROOT, ", and the copy was last %s %.1f s ago", event, ageMs / 1e3);
    }

    private long replicaAgeMs()
    {
        return Math.max(0, System.currentTimeMillis() - folder.replicaTimeMs());
    }

    private void enter(final StandbyState next)
    {
        if (next != state)
        {
            LOG.info("state: {}", next);
            state = next;
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        Threads.join(thread);
        CloseHelper.quietCloseAll(statusServer, fence, site, lock);
    }
}
