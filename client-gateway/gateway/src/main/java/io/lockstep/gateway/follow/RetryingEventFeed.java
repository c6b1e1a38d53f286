package io.lockstep.gateway.follow;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * An event tail that reopens at its last event after a failure. It serves backfills that must not be aborted, because
 * that would delete the stored reports. It gives up if the handler fails, if the events are permanently gone, or after
 * ten minutes without an event.
 */
public final class RetryingEventFeed implements EventFeed, EventHandler
{
    static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);

    private static final Logger LOGGER = LoggerFactory.getLogger(RetryingEventFeed.class);
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(10);

    private final BiFunction<Checkpoint, EventHandler, EventFeed> tails;
    private final EventHandler handler;
    private final NanoClock clock;
    private EventFeed tail;
    private long eventSeq;
    private long position;
    private long chainHash;
    private boolean isInHandler;
    private boolean isFailing;
    private long firstFailureNs;
    private long retryNs;

    public RetryingEventFeed(
        final BiFunction<Checkpoint, EventHandler, EventFeed> tails,
        final Checkpoint start,
        final EventHandler handler,
        final NanoClock clock)
    {
        this.tails = tails;
        this.handler = handler;
        this.clock = clock;
        eventSeq = start.eventSeq();
        position = start.position();
        chainHash = start.chainHash();
    }

    @Override
    public int poll(final int eventLimit)
    {
        if (null == tail && isFailing && clock.nanoTime() - retryNs < 0)
        {
            return 0;
        }
        try
        {
            if (null == tail)
            {
                tail = tails.apply(new Checkpoint(eventSeq, position, chainHash), this);
            }
            return tail.poll(eventLimit);
        }
        catch (final RuntimeException ex)
        {
            final long nowNs = clock.nanoTime();
            firstFailureNs = isFailing ? firstFailureNs : nowNs;
            isFailing = true;
            final boolean isGone = ex instanceof TailHaltedException && null != tail && !tail.hasEventArchive();
            if (isInHandler || isGone || nowNs - firstFailureNs >= TIMEOUT_NS)
            {
                throw ex;
            }
            LOGGER.warn("cannot backfill the reports after event {} yet: {}", eventSeq, ex.toString());
            retryNs = nowNs + Math.min(nowNs - firstFailureNs, MAX_BACKOFF_NS);
            close();
            return 1;
        }
    }

    @Override
    public void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long seq,
        final long endPosition,
        final long eventHash)
    {
        isInHandler = true;
        handler.onEvent(buffer, offset, length, seq, endPosition, eventHash);
        isInHandler = false;
        isFailing = false;
        eventSeq = seq;
        position = endPosition;
        chainHash = eventHash;
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(tail);
        tail = null;
    }
}
