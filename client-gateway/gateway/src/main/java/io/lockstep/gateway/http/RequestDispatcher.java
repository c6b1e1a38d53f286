package io.lockstep.gateway.http;

import io.lockstep.gateway.error.ApiException;

import java.net.InetAddress;

/** The API behind the HTTP server. Its methods are called on any event loop, and must not block. */
public interface RequestDispatcher
{
    /** Handles a request. The sink gets exactly one response, on any thread. */
    void dispatch(RawRequest request, ReplySink sink);

    /** Sends the response for an error that the server has found before dispatching. */
    void reject(ApiException error, InetAddress address, ReplySink sink);

    /**
     * Charges weight for traffic without a route, such as a malformed request or a WebSocket handshake. Throws a 429 or
     * 418 beyond the limit. A null address is exempt.
     */
    void charge(InetAddress address, int weight);

    /** The value of the {@code Allow} header. */
    String allowedMethods(String path);

    /** The tracker of unread responses, shared by HTTP and WebSocket. */
    SlowClientTracker unsentAnswers();
}
