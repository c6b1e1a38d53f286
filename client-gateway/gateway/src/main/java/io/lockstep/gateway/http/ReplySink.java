package io.lockstep.gateway.http;

import io.lockstep.gateway.error.ApiException;
import io.netty.channel.Channel;

/** Receives the finished response, on any thread. */
public interface ReplySink
{
    void send(int httpStatus, String contentType, String body);

    /** The client's connection, or null if unknown. */
    default Channel channel()
    {
        return null;
    }

    /** Adds a response header. Called before {@link #send}. */
    default void header(final String name, final String value)
    {
        // Not every protocol has headers.
    }

    /** Receives the error that the response reports. Called before {@link #send}. */
    default void error(final ApiException reason)
    {
        // A client needs only the response body.
    }
}
