package io.lockstep.gateway.api;

import io.lockstep.gateway.security.ApiKey;

import java.net.InetAddress;

/** Lets a gateway for testing inject faults into requests. Called on any event loop. */
public interface RequestInterceptor
{
    /** Changes nothing. */
    RequestInterceptor NONE = (call, apiKey, handler) -> handler;

    /**
     * Returns the handler to run for an admitted request, or throws its error response.
     *
     * @param apiKey the key that the request names, or null. On a public route it has not been verified.
     */
    Router.Handler intercept(HttpCall call, String apiKey, Router.Handler handler);

    /** Throws to reject WebSocket API traffic that has no route: a handshake, whose key is null, or a logon. */
    default void admit(final String name, final ApiKey key, final InetAddress address)
    {
    }

    /** The offset of the simulated server clock for this key's requests, in microseconds; positive if it is ahead. */
    default long clockOffsetUs(final ApiKey key)
    {
        return 0;
    }
}
