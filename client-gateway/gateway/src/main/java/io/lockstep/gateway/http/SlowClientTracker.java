package io.lockstep.gateway.http;

import io.lockstep.gateway.limits.AddressRateLimiter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds the memory of responses that slow clients have not read. Beyond the limit, the address with the most unread
 * bytes loses the connection that has been stalled longest. A single response always fits. Thread-safe.
 */
public final class SlowClientTracker
{
    public static final long MAX_BYTES = 64L << 20;

    private static final Logger LOGGER = LoggerFactory.getLogger(SlowClientTracker.class);

    private final Map<Long, Backlog> byAddress = new HashMap<>();
    private final long maxBytes;
    private long bytes;
    private int count;

    private static final class Backlog
    {
        private final Map<ChannelFuture, Integer> writes = new LinkedHashMap<>();
        private long bytes;
    }

    public SlowClientTracker(final long maxBytes)
    {
        this.maxBytes = maxBytes;
    }

    /** Counts a flushed response of {@code length} bytes until the socket has accepted it. */
    public void track(final ChannelFuture write, final int length)
    {
        if (write.isDone())
        {
            return;
        }
        final long address = AddressRateLimiter.keyOf(ConnectionLimiter.addressOf(write.channel()));
        final List<Channel> evicted = addAndEvict(address, write, length);
        write.addListener((done) -> remove(address, write));
        for (final Channel channel : evicted)
        {
            LOGGER.info("disconnecting slow client {}: too many unread response bytes", channel.remoteAddress());
            // Bypass the TLS handler, which would wait for the unread bytes before closing.
            channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
        }
    }

    private synchronized List<Channel> addAndEvict(final long address, final ChannelFuture write, final int length)
    {
        final Backlog backlog = byAddress.computeIfAbsent(address, (key) -> new Backlog());
        backlog.writes.put(write, length);
        backlog.bytes += length;
        bytes += length;
        count++;
        final List<Channel> evicted = new ArrayList<>();
        while (bytes > maxBytes && count > 1)
        {
            final Map.Entry<Long, Backlog> largest =
                Collections.max(byAddress.entrySet(), Comparator.comparingLong((entry) -> entry.getValue().bytes));
            final ChannelFuture oldest = largest.getValue().writes.keySet().iterator().next();
            remove(largest.getKey(), oldest);
            evicted.add(oldest.channel());
        }
        return evicted;
    }

    private synchronized void remove(final long address, final ChannelFuture write)
    {
        final Backlog backlog = byAddress.get(address);
        final Integer length = null == backlog ? null : backlog.writes.remove(write);
        if (null != length)
        {
            backlog.bytes -= length;
            bytes -= length;
            count--;
            if (backlog.writes.isEmpty())
            {
                byAddress.remove(address);
            }
        }
    }
}
