package io.lockstep.gateway.follow;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.HistoryMark;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;

/**
 * Applies the event stream to the read model on the agent's thread, and publishes its progress to other threads. It
 * never skips an event: if one cannot be applied, the feed stops and the gateway reports not ready.
 */
public final class ModelUpdater implements EventHandler
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ModelUpdater.class);
    /** The maximum number of events per poll. It bounds how long commands and replies wait. */
    public static final int EVENT_LIMIT = 256;
    private static final long ESTIMATE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * How long a starting model keeps trying to reach the latest event, once it has all events that predate the
     * gateway's start.
     */
    private static final long CHASE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long NOT_PROBED = -1;

    private final ReadModel model = new ReadModel();
    private final KeyPrefetcher keys = new KeyPrefetcher(this);
    private final OrderPrefetcher orders = new OrderPrefetcher(this);
    private ModelObserver observer = ModelObserver.NONE;
    private EventRecorder recorder = EventRecorder.NONE;
    private volatile boolean isObserved;
    private EventFeed feed;
    /** Null for a model that serves no client. */
    private HistoryMark mark;
    /** The stream position and the chain hash before the last event. */
    private long before;
    private long beforeHash;
    private long after;
    private long afterHash;
    private long readEventSeq;
    private long begunEventSeq;
    /** The cluster's last event when the gateway started, and the last time at which the model lacked it. */
    private long startEventSeq = NOT_PROBED;
    private long lackedStartNs;
    private long nextEstimateNs;
    private volatile long heapBytes;
    private volatile ReferenceData referenceData = ReferenceData.EMPTY;
    private volatile boolean hasCaughtUp;
    private volatile String fault;
    private volatile long eventSeq;
    private volatile long versionGaps;
    private volatile long behindSinceNs;

    public void attach(final EventFeed eventFeed)
    {
        feed = eventFeed;
    }

    public void markIn(final HistoryMark historyMark)
    {
        mark = historyMark;
    }

    public void observe(final ModelObserver modelObserver)
    {
        observer = ModelObserver.NONE == observer ? modelObserver : new ModelObserverPair(observer, modelObserver);
    }

    /** Replaces the recorder, which gets the events that have not been read yet. */
    public void record(final EventRecorder eventRecorder)
    {
        recorder = eventRecorder;
        recorder.follow(model, readEventSeq, afterHash);
        listen();
    }

    private void listen()
    {
        model.listen(isObserved ? new ModelObserverPair(recorder, observer) : recorder);
    }

    @Override
    public void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long seq,
        final long endPosition,
        final long chainHash)
    {
        markSeen(buffer, offset, seq, chainHash, after, afterHash);
        keys.beforeModelEvent(seq);
        if (seq > model.eventSeq())
        {
            model.apply(buffer, offset);
        }
        recorder.onEvent(buffer, offset, seq, chainHash);
        before = after;
        beforeHash = afterHash;
        after = endPosition;
        afterHash = chainHash;
        readEventSeq = seq;
    }

    /** See {@link HistoryMark#onEvent}. */
    void markSeen(
        final DirectBuffer buffer,
        final int offset,
        final long seq,
        final long chainHash,
        final long positionBefore,
        final long hashBefore)
    {
        if (null != mark)
        {
            mark.onEvent(buffer, offset, seq, chainHash, positionBefore, hashBefore);
        }
    }

    EventFeed openTail(final Checkpoint checkpoint, final EventHandler handler)
    {
        return feed.openTail(checkpoint, handler);
    }

    public KeyPrefetcher keys()
    {
        return keys;
    }

    public OrderPrefetcher orders()
    {
        return orders;
    }

    /**
     * Starts from a restored model and expects the events after the checkpoint. The first of them may already be in the
     * model. Reading such an event again verifies that the model was built from this event stream.
     */
    public void begin(final ReadModel known, final Checkpoint checkpoint)
    {
        model.take(known);
        before = 0;
        beforeHash = 0;
        after = checkpoint.position();
        afterHash = checkpoint.chainHash();
        readEventSeq = checkpoint.eventSeq();
        begunEventSeq = Math.max(model.eventSeq(), model.restoredEventSeq());
        heapBytes = model.heapBytes();
        publish();
    }

    /** Takes the history of a model that is at the same event. */
    public void take(final ModelUpdater other)
    {
        if (other.model.hasOnlyTrades())
        {
            model.takeTrades(other.model);
        }
        else
        {
            model.take(other.model);
        }
        before = other.before;
        beforeHash = other.beforeHash;
    }

    /** Whether the model is consistent, so that it may be saved for the next start. */
    public boolean isSound()
    {
        return hasCaughtUp && null == fault && 0 == model.versionGapCount() && model.isAtCommandBoundary();
    }

    /** The checkpoint before the model's last event; null until an event has been read. */
    public Checkpoint checkpointBefore()
    {
        return readEventSeq == model.eventSeq() && (before > 0 || 1 == readEventSeq) ?
            new Checkpoint(readEventSeq - 1, before, beforeHash) : null;
    }

    /** The last event that has been read. */
    public Checkpoint checkpoint()
    {
        return new Checkpoint(readEventSeq, after, afterHash);
    }

    public long readEventSeq()
    {
        return readEventSeq;
    }

    /** The chain hash after the last event. */
    public long chainHash()
    {
        return afterHash;
    }

    private void publish()
    {
        if (model.eventSeq() != eventSeq && model.isAtCommandBoundary())
        {
            eventSeq = model.eventSeq();
            referenceData = model.referenceData();
            versionGaps = model.versionGapCount();
        }
    }

    public int poll()
    {
        if (null != fault)
        {
            return 0;
        }
        try
        {
            final int work = feed.poll(EVENT_LIMIT);
            if (work >= EVENT_LIMIT)
            {
                finishCommand();
            }
            publish();
            return work;
        }
        catch (final RuntimeException ex)
        {
            fault = String.valueOf(ex.getMessage());
            LOGGER.error("read model stopped at event {}", model.eventSeq(), ex);
            return 1;
        }
    }

    /**
     * Reads on to the end of the current command. Reads and streams run only between commands, and under steady load
     * every full batch could end in the middle of one.
     */
    private void finishCommand()
    {
        int left = EVENT_LIMIT;
        while (left > 0 && !model.isAtCommandBoundary() && feed.poll(1) > 0)
        {
            left--;
        }
    }

    /**
     * Tracks the model's lag behind the highest eventSeq in the cluster's replies. The model has caught up once it has
     * reached that event for the first time. Under overload that never happens, so after a timeout it is treated as
     * caught up but lagging.
     */
    public void track(final long nowNs, final long seenEventSeq, final boolean isProbed)
    {
        if (null == fault && isProbed && !hasCaughtUp && seenEventSeq < begunEventSeq)
        {
            feed.rejectStart("it is at event " + begunEventSeq + ", ahead of the cluster at " + seenEventSeq);
        }
        if (eventSeq >= seenEventSeq)
        {
            if (0 != behindSinceNs)
            {
                behindSinceNs = 0;
            }
        }
        else if (0 == behindSinceNs)
        {
            behindSinceNs = nowNs;
        }
        if (isProbed && !hasCaughtUp)
        {
            trackStart(nowNs, seenEventSeq);
        }
        if (hasCaughtUp && null == fault && model.isAtCommandBoundary())
        {
            recorder.onCaughtUp(afterHash);
            notifyObserver(nowNs);
            feed.onCycle(nowNs);
        }
        else if (null != fault)
        {
            observer.onStopped(nowNs);
        }
        if (0 == heapBytes || nowNs - nextEstimateNs >= 0)
        {
            nextEstimateNs = nowNs + ESTIMATE_INTERVAL_NS;
            heapBytes = Math.max(1, model.heapBytes());
        }
    }

    private void trackStart(final long nowNs, final long seenEventSeq)
    {
        if (NOT_PROBED == startEventSeq || eventSeq < startEventSeq)
        {
            startEventSeq = NOT_PROBED == startEventSeq ? seenEventSeq : startEventSeq;
            lackedStartNs = nowNs;
        }
        if (readEventSeq >= eventSeq && eventSeq >= begunEventSeq &&
            (eventSeq >= seenEventSeq || nowNs - lackedStartNs >= CHASE_TIMEOUT_NS))
        {
            hasCaughtUp = true;
            if (null != mark)
            {
                mark.beginAt(checkpoint());
            }
            LOGGER.info("read model has caught up at event {}{}", eventSeq,
                eventSeq >= seenEventSeq ? "" : ", but lags behind event " + seenEventSeq);
        }
    }

    /** The time until {@link #track} must run again if no event arrives. */
    public long idleTimeoutNs(final long nowNs)
    {
        if (!isObserved || null != fault || !model.isAtCommandBoundary())
        {
            return Long.MAX_VALUE;
        }
        return feed.isSaving() ? ModelObserver.POLL_INTERVAL_NS : observer.idleTimeoutNs(nowNs);
    }

    /** The cluster's reply has accepted an order. It usually arrives before the event does. */
    public void onAcceptance(final OrderInfo order, final long acceptedEventSeq, final long accountSeq)
    {
        if (isObserved && null == fault && model.isAtCommandBoundary() && acceptedEventSeq > model.eventSeq())
        {
            observer.onEarlyAcceptance(order, acceptedEventSeq, accountSeq, model.referenceData());
        }
    }

    private void notifyObserver(final long nowNs)
    {
        if (!isObserved)
        {
            observer.onReady(model, nowNs);
            isObserved = true;
            listen();
        }
        observer.onCycle(nowNs);
    }

    public void close()
    {
        keys.close();
        orders.close();
        feed.close();
    }

    /** For the agent's thread only. */
    public ReadModel model()
    {
        return model;
    }

    /** The last event of the last complete command. */
    public long eventSeq()
    {
        return eventSeq;
    }

    public ReferenceData referenceData()
    {
        return referenceData;
    }

    public boolean hasCaughtUp()
    {
        return hasCaughtUp;
    }

    /** The reason why the feed has stopped, or null while it runs. */
    public String fault()
    {
        return fault;
    }

    /** The estimated size of the model, at most a second old. */
    public long heapBytes()
    {
        return heapBytes;
    }

    /** Whether the model has caught up, and the observer has begun to follow it. */
    public boolean isObserved()
    {
        return isObserved;
    }

    public long versionGaps()
    {
        return versionGaps;
    }

    /** When the model began to lag behind the cluster's replies; 0 if it is current. */
    public long behindSinceNs()
    {
        return behindSinceNs;
    }

    /** The first event that the gateway must read after a restart. */
    public long neededEventSeq()
    {
        return feed.neededEventSeq();
    }
}
