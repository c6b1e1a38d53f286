package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.ReferenceData;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;

/**
 * The read model and how far it is: fed by the event stream on the agent's thread, its progress visible to all. It must
 * not skip what it could not take: then it stops, and the gateway says that it is not ready.
 */
final class ModelFeed implements EventHandler
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ModelFeed.class);
    private static final int EVENT_LIMIT = 256;
    private static final long ESTIMATE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final ReadModel model = new ReadModel();
    private ModelObserver observer = ModelObserver.NONE;
    private boolean isObserved;
    private EventFeed feed;
    /** Where the last event begins in the stream, and the hash before it. */
    private long before;
    private long beforeHash;
    private long after;
    private long afterHash;
    private long readEventSeq;
    private long begunEventSeq;
    private long nextEstimateNs;
    private volatile long heapBytes;
    private volatile ReferenceData referenceData = ReferenceData.EMPTY;
    private volatile boolean hasCaughtUp;
    private volatile String fault;
    private volatile long eventSeq;
    private volatile long versionGaps;
    private volatile long behindSinceNs;

    void attach(final EventFeed eventFeed)
    {
        feed = eventFeed;
    }

    void observe(final ModelObserver modelObserver)
    {
        observer = modelObserver;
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
        if (seq > model.eventSeq())
        {
            model.apply(buffer, offset);
        }
        before = after;
        beforeHash = afterHash;
        after = endPosition;
        afterHash = chainHash;
        readEventSeq = seq;
    }

    /**
     * Begin with what is known already, and take the events after a checkpoint. A known event that comes again proves
     * that both are of one history.
     */
    void begin(final ReadModel known, final Checkpoint checkpoint)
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

    /** Go on with a model that is at the same event, and knows more of the past. */
    void take(final ModelFeed other)
    {
        model.take(other.model);
        before = other.before;
        beforeHash = other.beforeHash;
    }

    /** Whether the model is as it should be, so that a start may begin with it. */
    boolean isSound()
    {
        return hasCaughtUp && null == fault && 0 == model.versionGapCount() && model.isAtCommandBoundary();
    }

    /** Before the last event that the model has; null while no event was read. */
    Checkpoint checkpointBefore()
    {
        return readEventSeq == model.eventSeq() && (before > 0 || 1 == readEventSeq) ?
            new Checkpoint(readEventSeq - 1, before, beforeHash) : null;
    }

    /** Of the last event. */
    long chainHash()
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

    int poll()
    {
        if (null != fault)
        {
            return 0;
        }
        try
        {
            final int work = feed.poll(EVENT_LIMIT);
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

    /** Compare with the last event that the cluster told of; it counts as caught up once it was there. */
    void track(final long nowNs, final long seenEventSeq, final boolean isProbed)
    {
        if (null == fault && isProbed && !hasCaughtUp && seenEventSeq < begunEventSeq)
        {
            feed.refuse("it has event " + begunEventSeq + ", and the cluster is at " + seenEventSeq);
        }
        if (eventSeq >= seenEventSeq)
        {
            if (0 != behindSinceNs)
            {
                behindSinceNs = 0;
            }
            if (isProbed && !hasCaughtUp && readEventSeq >= eventSeq && eventSeq >= begunEventSeq)
            {
                hasCaughtUp = true;
                LOGGER.info("read model has caught up at event {}", eventSeq);
            }
        }
        else if (0 == behindSinceNs)
        {
            behindSinceNs = nowNs;
        }
        if (hasCaughtUp && null == fault && model.isAtCommandBoundary())
        {
            tellObserver(nowNs);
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

    /** The time until {@link #track} has work without a new event. */
    long idleTimeoutNs(final long nowNs)
    {
        if (!isObserved || null != fault || !model.isAtCommandBoundary())
        {
            return Long.MAX_VALUE;
        }
        return feed.isSaving() ? ModelObserver.POLL_INTERVAL_NS : observer.idleTimeoutNs(nowNs);
    }

    private void tellObserver(final long nowNs)
    {
        if (!isObserved)
        {
            isObserved = true;
            observer.onReady(model, nowNs);
            model.listen(observer);
        }
        observer.onCycle(nowNs);
    }

    void close()
    {
        feed.close();
    }

    /** For the agent's thread only. */
    ReadModel model()
    {
        return model;
    }

    /** The last event of the last whole command. */
    long eventSeq()
    {
        return eventSeq;
    }

    ReferenceData referenceData()
    {
        return referenceData;
    }

    boolean hasCaughtUp()
    {
        return hasCaughtUp;
    }

    /** Why it has stopped; null while it has not. */
    String fault()
    {
        return fault;
    }

    /** The estimated size of the model, at most a second old. */
    long heapBytes()
    {
        return heapBytes;
    }

    long versionGaps()
    {
        return versionGaps;
    }

    /** Since when it lacks what the cluster told of; 0 when it does not. */
    long behindSinceNs()
    {
        return behindSinceNs;
    }

    /** The first event that a gateway reads when it starts again. */
    long neededEventSeq()
    {
        return feed.neededEventSeq();
    }
}
