package io.lockstep.gateway.feed;

import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.metrics.Histogram;
import io.lockstep.projection.feed.FeedTranslator;
import io.lockstep.projection.feed.PacketSink;
import io.lockstep.projection.feed.PublicOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The feed's duty cycle. It translates events and sends the increments first. Between commands it then sends heartbeats
 * and snapshots, answers lookups and takes checkpoints. Nothing in it waits for a reader or a disk.
 */
final class FeedAgent implements Agent
{
    private static final Logger LOGGER = LoggerFactory.getLogger(FeedAgent.class);
    private static final long HEARTBEAT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long SNAPSHOT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /**
     * Copying the books delays the increments, so the pause before the next copy is at least this multiple of the last
     * copy's duration.
     */
    private static final int COPY_INTERVAL_FACTOR = 50;
    private static final long MAX_COPY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final AeronFeedPublisher udp;
    private final WebSocketFeedPublisher webSockets;
    private final CheckpointStore checkpoints;
    private final long checkpointIntervalNs;
    private final NanoClock clock;
    private final FeedSource source;
    private final PacketSink sender = this::send;
    private final Queue<Lookup> lookups = new ConcurrentLinkedQueue<>();
    private final Histogram copyDurations = new Histogram();
    private final AtomicLong packetCount = new AtomicLong();
    private PacketBuffer snapshot;
    private long snapshotSequence;
    private long sessionId;
    private long gapCount;
    private long lastPacketCount;
    private long heartbeatDeadlineNs;
    private long snapshotDeadlineNs;
    private long statusDeadlineNs;
    private long checkpointDeadlineNs;
    private volatile FeedStatus status = FeedStatus.STARTING;

    private record Lookup(FeedLookupSigner.Query query, CompletableFuture<String> result)
    {
    }

    /** @param sources creates the source, given the sink of its increments. */
    FeedAgent(
        final Function<PacketSink, FeedSource> sources,
        final AeronFeedPublisher udp,
        final WebSocketFeedPublisher webSockets,
        final CheckpointStore checkpoints,
        final long checkpointIntervalNs,
        final NanoClock clock)
    {
        this.udp = udp;
        this.webSockets = webSockets;
        this.checkpoints = checkpoints;
        this.checkpointIntervalNs = checkpointIntervalNs;
        this.clock = clock;
        heartbeatDeadlineNs = clock.nanoTime();
        snapshotDeadlineNs = heartbeatDeadlineNs;
        statusDeadlineNs = heartbeatDeadlineNs;
        checkpointDeadlineNs = heartbeatDeadlineNs + checkpointIntervalNs;
        source = sources.apply(sender);
    }

    @Override
    public int doWork()
    {
        if (FeedState.FAILED == status.state())
        {
            return 0;
        }
        try
        {
            int workCount = source.poll();
            workCount += udp.poll();
            final long nowNs = clock.nanoTime();
            source.checkForPause(nowNs);
            final FeedState state = source.state();
            if (source.translator().isBetweenCommands())
            {
                if (FeedState.LIVE == state)
                {
                    workCount += sendHeartbeat(nowNs) + sendSnapshot(nowNs) + answerLookups();
                }
                saveCheckpoint(nowNs);
            }
            webSockets.flush();
            if (state != status.state() || nowNs - statusDeadlineNs >= 0)
            {
                statusDeadlineNs = nowNs + STATUS_INTERVAL_NS;
                publishStatus(state);
            }
            return workCount;
        }
        catch (final RuntimeException | Error ex)
        {
            status = new FeedStatus(
                FeedState.FAILED, -1, status.eventSeq(), status.sessionId(), status.sequence(), status.orderCount());
            LOGGER.error("the feed cannot continue; see docs/operating/feed.md", ex);
            return 0;
        }
    }

    private void send(final DirectBuffer buffer, final int offset, final int length)
    {
        udp.send(buffer, offset, length);
        checkContinuity();
        webSockets.send(buffer, offset, length);
        packetCount.lazySet(packetCount.get() + 1);
    }

    /**
     * Disconnects the WebSocket readers after a new session or a gap. They then need a snapshot, and get one only when
     * they connect.
     */
    private void checkContinuity()
    {
        if (sessionId != source.translator().sessionId() || gapCount != source.gapCount())
        {
            gapCount = source.gapCount();
            sessionId = source.translator().sessionId();
            snapshot = null;
            webSockets.disconnectAll();
        }
    }

    private int sendHeartbeat(final long nowNs)
    {
        final boolean isDue = lastPacketCount == packetCount.get() && nowNs - heartbeatDeadlineNs >= 0;
        if (isDue)
        {
            source.translator().heartbeat(sender);
        }
        if (lastPacketCount != packetCount.get())
        {
            lastPacketCount = packetCount.get();
            heartbeatDeadlineNs = nowNs + HEARTBEAT_INTERVAL_NS;
        }
        return isDue ? 1 : 0;
    }

    private int sendSnapshot(final long nowNs)
    {
        if (nowNs - snapshotDeadlineNs < 0 || !udp.wantsSnapshot() && !webSockets.wantsSnapshot())
        {
            return 0;
        }
        checkContinuity();
        final FeedTranslator translator = source.translator();
        if (null == snapshot || snapshotSequence != translator.sequence())
        {
            snapshot = new PacketBuffer();
            snapshotSequence = translator.sequence();
            translator.snapshot(snapshot);
        }
        snapshotDeadlineNs = endCopy(nowNs, SNAPSHOT_INTERVAL_NS);
        if (udp.wantsSnapshot())
        {
            udp.beginSnapshot(snapshot);
        }
        if (webSockets.wantsSnapshot())
        {
            webSockets.beginSnapshot(snapshot);
        }
        return 1;
    }

    private void saveCheckpoint(final long nowNs)
    {
        if (nowNs - checkpointDeadlineNs >= 0 && !checkpoints.isWriting())
        {
            final long beginNs = clock.nanoTime();
            source.saveCheckpoint();
            checkpointDeadlineNs = endCopy(beginNs, checkpointIntervalNs);
        }
    }

    /** Returns the earliest time of the next copy. */
    private long endCopy(final long beginNs, final long intervalNs)
    {
        final long endNs = clock.nanoTime();
        copyDurations.record(endNs - beginNs);
        source.onCopyEnd(endNs);
        // The pause is capped. Otherwise one stall of the whole process during a copy would suspend recovery for
        // minutes.
        return endNs + Math.max(intervalNs, Math.min(COPY_INTERVAL_FACTOR * (endNs - beginNs), MAX_COPY_INTERVAL_NS));
    }

    /**
     * Looks an order up once the feed is live and has reached the query's event. Thread-safe.
     *
     * @return the JSON for the order's owner. The caller can cancel the query by completing this future.
     */
    CompletableFuture<String> lookUp(final FeedLookupSigner.Query query)
    {
        final Lookup lookup = new Lookup(query, new CompletableFuture<>());
        lookups.add(lookup);
        lookup.result().whenComplete((json, failure) -> lookups.remove(lookup));
        return lookup.result();
    }

    private int answerLookups()
    {
        if (lookups.isEmpty())
        {
            return 0;
        }
        int count = 0;
        for (final Lookup lookup : lookups)
        {
            if (source.translator().lastEventSeq() >= lookup.query().minEventSeq() &&
                lookup.result().complete(answer(lookup.query())))
            {
                count++;
            }
        }
        return count;
    }

    /** Another account's order gets the answer of an order that does not exist. */
    private String answer(final FeedLookupSigner.Query query)
    {
        final FeedTranslator translator = source.translator();
        final PublicOrder order = translator.order(query.orderId());
        final boolean isShown = null != order && order.accountId() == query.accountId();
        return new JsonWriter().beginObject()
            .field("orderId", query.orderId())
            .field("publicOrderId", isShown ? order.publicOrderId() : -1)
            .field("sessionId", Long.toString(translator.sessionId()))
            .field("sequence", translator.sequence())
            .endObject().toString();
    }

    private void publishStatus(final FeedState state)
    {
        final FeedTranslator translator = source.translator();
        status = new FeedStatus(state, source.node(), translator.lastEventSeq(), translator.sessionId(),
            translator.sequence(), translator.orderCount());
    }

    /** Thread-safe, as are the two methods below. */
    FeedStatus status()
    {
        return status;
    }

    long packetCount()
    {
        return packetCount.get();
    }

    Histogram copyDurations()
    {
        return copyDurations;
    }

    @Override
    public void onClose()
    {
        source.close();
        if (FeedState.FAILED != status.state())
        {
            source.saveCheckpoint();
        }
    }

    @Override
    public String roleName()
    {
        return "feed";
    }
}
