package io.lockstep.gateway.feed;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.EventTail;
import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import io.lockstep.projection.feed.FeedTranslator;
import io.lockstep.projection.feed.PacketSink;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Feeds a translator with events from the leader, which has them one network hop earlier than the followers. It starts
 * from the newest checkpoint that matches the cluster's history, or else from the first event, or else from a node
 * snapshot. Only a start from a snapshot begins a new feed session. Not thread-safe.
 */
final class FeedSource implements EventHandler, AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(FeedSource.class);
    private static final int EVENT_LIMIT = 64;
    /** How long the nodes may lack the event at which a start point continues, before the next one is tried. */
    private static final long PROOF_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    /**
     * If the process pauses for longer than this, the events buffered in the replay are too old to be published as
     * current.
     */
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final LeaderTracker leader;
    private final List<String> archives;
    private final Supplier<EventTail.Context> tailContexts;
    private final Supplier<SnapshotModelBuilder> snapshots;
    private final CheckpointStore checkpoints;
    private final CatchUpFilter increments;
    private final NanoClock clock;
    private final EventView event = new EventView();
    private FeedTranslator translator;
    private EventTail tail;
    private int tailLeaderId = LeaderTracker.NONE;
    /** The checkpoint whose last event has not been read again yet, or null. */
    private FeedCheckpoint unproven;
    private boolean isOtherHistory;
    private boolean prefersSnapshot;
    private long startEventSeq;
    private long eventSeq;
    private long position;
    private long chainHash;
    private long previousPosition;
    private long previousHash;
    private long runningTimeNs;

    /**
     * @param snapshots fetches the nodes' snapshot, or returns null if the feed may not begin with one.
     * @param increments gets the packets that a {@link CatchUpFilter} lets through.
     */
    FeedSource(
        final LeaderTracker leader,
        final List<String> archives,
        final Supplier<EventTail.Context> tailContexts,
        final Supplier<SnapshotModelBuilder> snapshots,
        final CheckpointStore checkpoints,
        final PacketSink increments,
        final NanoClock clock)
    {
        this.leader = leader;
        this.archives = archives;
        this.tailContexts = tailContexts;
        this.snapshots = snapshots;
        this.checkpoints = checkpoints;
        this.increments = new CatchUpFilter(increments);
        this.clock = clock;
        beginWithNextCheckpoint();
    }

    /**
     * Makes a feed without a checkpoint try a node snapshot before it tries the first event. Call it before the first
     * poll.
     */
    FeedSource preferSnapshot(final boolean isPreferred)
    {
        prefersSnapshot = isPreferred;
        return this;
    }

    private void beginWithNextCheckpoint()
    {
        // Frees the heap for the next state.
        translator = null;
        unproven = null;
        unproven = checkpoints.loadNext(increments);
        translator = null == unproven ? new FeedTranslator(increments) : unproven.translator();
        beginAt(null == unproven ? Checkpoint.START : unproven.before());
    }

    private void beginAt(final Checkpoint start)
    {
        startEventSeq = start.eventSeq();
        eventSeq = start.eventSeq();
        position = start.position();
        chainHash = start.chainHash();
        isOtherHistory = false;
        tailLeaderId = LeaderTracker.NONE;
    }

    /** @throws RuntimeException if the feed cannot continue. */
    int poll()
    {
        final int sessionWork = leader.poll();
        if (leader.leaderId() != tailLeaderId)
        {
            followLeader();
        }
        if (null == tail)
        {
            return sessionWork;
        }
        if (null != unproven)
        {
            return sessionWork + pollProof();
        }
        if (!tail.isCaughtUp())
        {
            increments.onBehind();
        }
        final int eventWork = 0 == eventSeq ? pollFirstEvent() : tail.poll(EVENT_LIMIT);
        if (!increments.isCurrent() && 0 == eventWork && tail.isCaughtUp() && translator.isBetweenCommands())
        {
            increments.onCaughtUp();
            LOGGER.info("caught up at event {}, sequence {}", eventSeq, translator.sequence());
        }
        return sessionWork + eventWork;
    }

    private int pollFirstEvent()
    {
        if (prefersSnapshot)
        {
            prefersSnapshot = false;
            if (beginAtSnapshot("start.at.snapshot is true"))
            {
                return 1;
            }
        }
        try
        {
            return tail.poll(1);
        }
        catch (final TailHaltedException ex)
        {
            if (!beginAtSnapshot(ex.getMessage()))
            {
                throw ex;
            }
            return 1;
        }
    }

    private boolean beginAtSnapshot(final String reason)
    {
        final SnapshotModelBuilder snapshot = snapshots.get();
        if (null == snapshot)
        {
            return false;
        }
        LOGGER.warn("a new session begins with the nodes' snapshot at event {}, because {}",
            snapshot.eventSeq(), reason);
        translator = snapshot.feedTranslator(increments);
        beginAt(new Checkpoint(snapshot.eventSeq(), snapshot.eventPosition(), snapshot.chainHash()));
        return true;
    }

    private int pollProof()
    {
        try
        {
            final int workCount = tail.poll(1);
            if (!isOtherHistory)
            {
                return workCount;
            }
            checkpoints.rejectLoaded("its chain hash differs from the cluster's at event " + (eventSeq + 1));
        }
        catch (final TailHaltedException ex)
        {
            checkpoints.rejectLoaded(ex.getMessage());
        }
        beginWithNextCheckpoint();
        return 1;
    }

    private void followLeader()
    {
        CloseHelper.quietClose(tail);
        tailLeaderId = leader.leaderId();
        final EventTail.Context context = tailContexts.get()
            .checkpoint(new Checkpoint(eventSeq, position, chainHash))
            .leaderPresent(leader::isConnected)
            .handler(this);
        if (null != unproven || 0 == eventSeq)
        {
            context.behindTimeoutNs(PROOF_TIMEOUT_NS);
        }
        if (null == unproven)
        {
            context.archives(String.join(",", archives)).nodeOrder(
                IntStream.range(0, archives.size()).map((i) -> (tailLeaderId + i) % archives.size()).toArray());
        }
        else
        {
            // Tail only the leader, whose answer is authoritative. A tail of all nodes would wait forever while one of
            // them is down.
            context.archives(archives.get(tailLeaderId));
        }
        tail = EventTail.launch(context);
    }

    @Override
    public void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long nextEventSeq,
        final long endPosition,
        final long nextChainHash)
    {
        checkForPause(clock.nanoTime());
        if (null == unproven)
        {
            translator.onEvent(event.wrap(buffer, offset));
            if (0 == eventSeq)
            {
                endTrial();
            }
        }
        else if (unproven.lastHash() == nextChainHash)
        {
            unproven = null;
            endTrial();
        }
        else
        {
            isOtherHistory = true;
            return;
        }
        previousPosition = position;
        previousHash = chainHash;
        eventSeq = nextEventSeq;
        position = endPosition;
        chainHash = nextChainHash;
    }

    /**
     * Call it in each duty cycle, before {@link #state()}. A replay may survive a pause of the process, and does not
     * show how far behind it then is. So a pause is treated as a disconnect: the next poll launches a new tail, which
     * asks the node for its position.
     */
    void checkForPause(final long nowNs)
    {
        final long pauseNs = nowNs - runningTimeNs;
        runningTimeNs = nowNs;
        if (pauseNs > MAX_PAUSE_NS && node() >= 0)
        {
            LOGGER.warn("paused for {} ms; silent until caught up", TimeUnit.NANOSECONDS.toMillis(pauseNs));
            increments.onBehind();
            tailLeaderId = LeaderTracker.NONE;
        }
    }

    /**
     * Keeps the time spent copying the books from counting as a process pause. Otherwise each snapshot of large books
     * would cause a gap, which would trigger the next snapshot.
     */
    void onCopyEnd(final long nowNs)
    {
        runningTimeNs = nowNs;
    }

    /** Makes the next poll tail any node, with the default timeout. */
    private void endTrial()
    {
        tailLeaderId = LeaderTracker.NONE;
    }

    FeedTranslator translator()
    {
        return translator;
    }

    /** The node whose events are read; -1 for none. */
    int node()
    {
        return null == unproven && null != tail && EventTail.State.FOLLOWING == tail.state() ? tail.currentNode() : -1;
    }

    FeedState state()
    {
        if (!leader.isConnected() || node() < 0 && null == unproven)
        {
            return FeedState.CUT_OFF;
        }
        return increments.isCurrent() && node() >= 0 && 0 != translator.sessionId() ?
            FeedState.LIVE : FeedState.CATCHING_UP;
    }

    /** How often increments were dropped after the feed had been cut off from the cluster. */
    long gapCount()
    {
        return increments.gapCount();
    }

    /** Writes a checkpoint if the state has changed, and if it is at the end of a command. */
    void saveCheckpoint()
    {
        if (eventSeq > Math.max(startEventSeq, checkpoints.savedEventSeq()) && translator.isBetweenCommands())
        {
            checkpoints.save(new FeedCheckpoint(
                new Checkpoint(eventSeq - 1, previousPosition, previousHash), chainHash, translator));
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(tail, leader);
    }
}
