package io.lockstep.gateway.http;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.limits.RateUsage;
import io.netty.channel.Channel;
import java.util.List;

/** Receives the finished response, on any thread. */
public interface ReplySink
{
    void send(int httpStatus, String contentType, String body);

    /** The client's connection, or null if unknown. */
    default Channel channel()
    {
        return null;
    }

    /** Adds a response header; an empty value removes it. Called before {@link #send}. */
    default void header(final String name, final String value)
    {
        // Not every protocol has headers.
    }

    /** Receives the order rates of a request that places orders. Called before {@link #send}. */
    default void orderCounts(final List<RateUsage> counts)
    {
        // HTTP has them in headers.
    }

    /** Receives the error that the response reports. Called before {@link #send}. */
    default void error(final ApiException reason)
    {
        // A client needs only the response body.
    }
}
