package io.lockstep.gateway.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;

/** Takes over connections that request a protocol upgrade, such as WebSocket. Called on any event loop. */
public interface ConnectionUpgrade
{
    /** Never upgrades. */
    ConnectionUpgrade NONE = (context, request, roomCheck) -> Result.NOT_ASKED;

    enum Result
    {
        /** The request is not an upgrade, and goes on to the routes. */
        NOT_ASKED,
        /** The upgrade was rejected with a response, and the connection closes. */
        REJECTED,
        /** The connection now speaks the other protocol. */
        TAKEN
    }

    /**
     * Upgrades the connection if the request asks for it.
     *
     * @param request must not be released.
     * @param roomCheck throws an {@code ApiException} if the address has reached its connection limit.
     */
    Result take(ChannelHandlerContext context, FullHttpRequest request, Runnable roomCheck);
}
