package io.lockstep.gateway.websocket;

import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.stream.Subscription;
import io.lockstep.gateway.stream.Topic;
import io.netty.channel.Channel;

/** Lets a gateway for testing inject faults into streams. Called on the connection's event loop. */
public interface StreamInterceptor
{
    /** Changes nothing. */
    StreamInterceptor NONE = (reader, topic, key, channel, shutdown) -> reader;

    /**
     * Returns the reader of a new subscription.
     *
     * @param reader writes to the connection.
     * @param key the API key that opened a user data stream; null for a market stream.
     * @param shutdown ends the connection as a stopping gateway does.
     */
    Subscription.Reader intercept(
        Subscription.Reader reader, Topic topic, ApiKey key, Channel channel, Runnable shutdown);
}
