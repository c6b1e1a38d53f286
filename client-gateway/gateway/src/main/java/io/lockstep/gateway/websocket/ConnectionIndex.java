package io.lockstep.gateway.websocket;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Indexes connections by the API key or listen key that they read with. Keys are invalidated on the cluster agent's
 * thread, which must not spend time on unaffected connections. A connection leaves the index when it closes.
 * Thread-safe.
 *
 * @param <K> identifies a key.
 */
final class ConnectionIndex<K>
{
    private final Map<K, Map<Channel, Entry>> entries = new HashMap<>();

    private record Entry(Runnable onEnd, ChannelFutureListener onClose)
    {
    }

    /** Has no effect if the channel is there already. {@code onEnd} is called on any thread, and must not block. */
    synchronized void add(final K key, final Channel channel, final Runnable onEnd)
    {
        final Entry entry = new Entry(onEnd, (closed) -> remove(key, channel));
        if (null == entries.computeIfAbsent(key, (ignore) -> new HashMap<>(2)).putIfAbsent(channel, entry))
        {
            channel.closeFuture().addListener(entry.onClose());
        }
    }

    synchronized void remove(final K key, final Channel channel)
    {
        final Map<Channel, Entry> ofKey = entries.get(key);
        final Entry entry = null == ofKey ? null : ofKey.remove(channel);
        if (null != entry)
        {
            entries.remove(key, Map.of());
            channel.closeFuture().removeListener(entry.onClose());
        }
    }

    /** Notifies a key's connections that the key is no longer valid. */
    void end(final K key)
    {
        entriesOf(key).forEach((entry) -> entry.onEnd().run());
    }

    private synchronized List<Entry> entriesOf(final K key)
    {
        return List.copyOf(entries.getOrDefault(key, Map.of()).values());
    }
}
