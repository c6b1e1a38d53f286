package io.lockstep.gateway.badday;

import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.AttributeKey;

/** What the subscriptions of one WebSocket share. Only its event loop writes it. */
final class ConnectionState
{
    private static final AttributeKey<ConnectionState> ATTRIBUTE = AttributeKey.valueOf(ConnectionState.class, "state");

    /** The API key of the connection's user data stream; null if it has none. */
    String apiKey;
    /** Set by an injected close, which takes effect a little later. */
    volatile boolean isCut;

    private ConnectionState()
    {
    }

    static ConnectionState of(final Channel channel)
    {
        channel.attr(ATTRIBUTE).setIfAbsent(new ConnectionState());
        return channel.attr(ATTRIBUTE).get();
    }

    /** Whether the client will read no further response. A client that hangs up only shuts down the server's input. */
    static boolean isGone(final Channel channel)
    {
        return null != channel && (!channel.isActive() || of(channel).isCut ||
            channel instanceof DuplexChannel duplex && duplex.isInputShutdown());
    }
}
