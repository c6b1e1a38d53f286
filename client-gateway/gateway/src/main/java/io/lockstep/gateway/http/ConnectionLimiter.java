package io.lockstep.gateway.http;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.limits.AddressRateLimiter;
import io.netty.channel.Channel;
import io.netty.handler.timeout.IdleStateEvent;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits connections without letting idle ones lock others out: at a limit, a new connection evicts the one that has
 * been idle longest. A connection is idle while none of its requests is being answered. An address at its own limit
 * evicts only its own connections. Thread-safe.
 */
public final class ConnectionLimiter
{
    private final Set<Channel> idle = new LinkedHashSet<>();
    private final Map<Long, Client> byAddress = new HashMap<>();
    private final Map<Channel, Client> byChannel = new HashMap<>();
    private final int limit;
    private final int limitPerAddress;

    /** The connections of one address. */
    private static final class Client
    {
        private final Set<Channel> idle = new LinkedHashSet<>();
        private final Set<Channel> busy = new HashSet<>();
        private int count;
    }

    /** A limit per address of 0 means no limit. */
    ConnectionLimiter(final int limit, final int limitPerAddress)
    {
        this.limit = limit;
        this.limitPerAddress = 0 == limitPerAddress ? Integer.MAX_VALUE : limitPerAddress;
    }

    /** Null if the channel is not a socket. */
    public static InetAddress addressOf(final Channel channel)
    {
        return channel.remoteAddress() instanceof InetSocketAddress client ? client.getAddress() : null;
    }

    public void add(final Channel channel)
    {
        final long address = AddressRateLimiter.keyOf(addressOf(channel));
        final Channel leaving = addAndChoose(channel, address);
        channel.closeFuture().addListener((future) -> remove(channel, address));
        if (null != leaving)
        {
            // The connection's own event loop decides whether to close it, because the connection may have become busy
            // by now.
            leaving.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
        }
    }

    private synchronized Channel addAndChoose(final Channel channel, final long address)
    {
        final Client client = byAddress.computeIfAbsent(address, (key) -> new Client());
        byChannel.put(channel, client);
        final Channel ownLongest =
            ++client.count > limitPerAddress && !client.idle.isEmpty() ? client.idle.iterator().next() : null;
        markIdle(channel, client);
        final Channel leaving = null == ownLongest && byChannel.size() > limit ? idle.iterator().next() : ownLongest;
        if (null != leaving)
        {
            unmarkIdle(leaving, byChannel.get(leaving));
        }
        return leaving;
    }

    /** Throws a 429 if the channel's address has all its permitted connections in use. */
    public synchronized void requireRoom(final Channel channel)
    {
        final Client client = byChannel.get(channel);
        if (null != client && client.busy.size() >= limitPerAddress)
        {
            throw ApiErrors.tooManyConnections(limitPerAddress);
        }
    }

    public synchronized void beginAnswer(final Channel channel)
    {
        final Client client = byChannel.get(channel);
        if (null != client)
        {
            unmarkIdle(channel, client);
            client.busy.add(channel);
        }
    }

    synchronized void endAnswer(final Channel channel)
    {
        final Client client = byChannel.get(channel);
        if (null != client)
        {
            client.busy.remove(channel);
            markIdle(channel, client);
        }
    }

    private void markIdle(final Channel channel, final Client client)
    {
        idle.add(channel);
        client.idle.add(channel);
    }

    private void unmarkIdle(final Channel channel, final Client client)
    {
        idle.remove(channel);
        client.idle.remove(channel);
    }

    private synchronized void remove(final Channel channel, final long address)
    {
        final Client client = byChannel.remove(channel);
        unmarkIdle(channel, client);
        client.busy.remove(channel);
        if (0 == --client.count)
        {
            byAddress.remove(address);
        }
    }
}
