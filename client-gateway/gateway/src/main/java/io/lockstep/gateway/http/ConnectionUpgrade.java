package io.lockstep.gateway.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;

/** Takes connections over whose clients ask for another protocol. Any event loop. */
public interface ConnectionUpgrade
{
    /** Takes none. */
    ConnectionUpgrade NONE = (context, request, roomCheck) -> Result.NOT_ASKED;

    /** What became of a request. */
    enum Result
    {
        /** It is a request like any other, for the routes. */
        NOT_ASKED,
        /** It was answered, and the connection closes. */
        REFUSED,
        /** From here on the connection speaks the other protocol. */
        TAKEN
    }

    /**
     * Look at a request.
     *
     * @param context   of the connection, to answer through and to put handlers behind.
     * @param request   to look at; not to be released.
     * @param roomCheck throws an {@link io.lockstep.gateway.ApiException} if the connection may not be taken.
     * @return what became of it.
     */
    Result take(ChannelHandlerContext context, FullHttpRequest request, Runnable roomCheck);
}
