package io.lockstep.gateway.follow;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Provides the API keys that are in force. Normally they are the read model's. While the model lags, a second event
 * tail prefetches the events, which is much cheaper than applying them, and updates a copy of the keys. The model
 * itself is not touched, so it may be saved meanwhile.
 * <p>
 * The keys always include every change up to {@link #eventSeq}, and never revert to an older state. If neither tail
 * advances, they go stale and are rejected. Only {@link #keys} may be called off the agent's thread.
 */
public final class KeyPrefetcher implements EventHandler, AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(KeyPrefetcher.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final EventView view = new EventView();
    private final ModelUpdater updater;
    private BiConsumer<SealedKey, SealedKey> listener;
    private EventFeed tail;
    private boolean hasFailed;
    private long failedNs;
    /** The last event that was read ahead of the model, with its stream position and chain hash. */
    private long aheadEventSeq;
    private long position;
    private long chainHash;
    /** Null while the model's keys have every change that was read. */
    private volatile SealedKeys copy;

    KeyPrefetcher(final ModelUpdater updater)
    {
        this.updater = updater;
    }

    public SealedKeys keys()
    {
        final SealedKeys ahead = copy;
        return null == ahead ? updater.model().apiKeys() : ahead;
    }

    public long eventSeq()
    {
        return Math.max(aheadEventSeq, updater.eventSeq());
    }

    /** The listener gets each change once, when it comes into force. */
    public void listen(final BiConsumer<SealedKey, SealedKey> keyListener)
    {
        listener = keyListener;
        updater.model().listenToKeys((old, key) ->
        {
            if (null == copy)
            {
                keyListener.accept(old, key);
            }
        });
    }

    /**
     * Drops the copy before the model passes the last prefetched event. At that point the model's keys equal the copy,
     * and must take over before they change again.
     */
    void beforeModelEvent(final long eventSeq)
    {
        if (eventSeq > aheadEventSeq && null != copy)
        {
            copy = null;
        }
    }

    /**
     * @param isWanted whether to start reading ahead.
     * @param isNeedless whether to stop.
     */
    public int poll(final long nowNs, final boolean isWanted, final boolean isNeedless)
    {
        if (null != tail && isNeedless)
        {
            LOGGER.info("the API keys follow the read model again, at event {}", updater.eventSeq());
            close();
        }
        try
        {
            if (null == tail && isWanted && (!hasFailed || nowNs - failedNs >= RETRY_NS))
            {
                final Checkpoint start = aheadEventSeq > updater.model().eventSeq() ?
                    new Checkpoint(aheadEventSeq, position, chainHash) : updater.checkpoint();
                position = start.position();
                chainHash = start.chainHash();
                tail = updater.openTail(start, this);
                if (null != tail)
                {
                    LOGGER.warn("the read model lags; reading API keys ahead from event {}", start.eventSeq());
                }
            }
            return null == tail ? 0 : tail.poll(ModelUpdater.EVENT_LIMIT);
        }
        catch (final RuntimeException ex)
        {
            LOGGER.warn("cannot read the API keys ahead of the read model: {}", ex.toString());
            hasFailed = true;
            failedNs = nowNs;
            close();
            return 1;
        }
    }

    @Override
    public void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long eventHash)
    {
        if (eventSeq > updater.model().eventSeq())
        {
            // Record the event as seen, so that a leader that lacks it cannot confirm the keys as current.
            updater.markSeen(buffer, offset, eventSeq, eventHash, position, chainHash);
            switch (view.wrap(buffer, offset).requireKnownOrSkippable().type())
            {
                case API_KEY_CHANGED -> writableKeys().apply(view.apiKeyChanged());
                case API_KEY_REVOKED -> writableKeys().apply(view.apiKeyRevoked());
                case LISTEN_KEY_CHANGED -> writableKeys().apply(view.listenKeyChanged());
                case CLOSURE_CHANGED -> writableKeys().apply(view.closure());
                default ->
                {
                    // No other event changes a key.
                }
            }
            aheadEventSeq = eventSeq;
        }
        position = endPosition;
        chainHash = eventHash;
    }

    /**
     * Copies the model's keys at the first prefetched change. They are current, because no key has changed between the
     * model's event and this one.
     */
    private SealedKeys writableKeys()
    {
        if (null == copy)
        {
            final SealedKeys keys = updater.model().apiKeys().copy();
            keys.listen(listener);
            copy = keys;
        }
        return copy;
    }

    /** Ends the second tail. The copy stays in force until the model has its changes. */
    @Override
    public void close()
    {
        CloseHelper.quietClose(tail);
        tail = null;
    }
}
