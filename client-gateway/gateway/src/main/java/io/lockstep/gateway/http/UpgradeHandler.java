package io.lockstep.gateway.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;

/** Offers each request of a connection to the {@link ConnectionUpgrade}. Confined to the connection's event loop. */
final class UpgradeHandler extends ChannelInboundHandlerAdapter
{
    private final ConnectionUpgrade upgrade;
    private final ConnectionLimiter connections;
    private final RequestHandler requests;
    private boolean isRejected;

    UpgradeHandler(final ConnectionUpgrade upgrade, final ConnectionLimiter connections, final RequestHandler requests)
    {
        this.upgrade = upgrade;
        this.connections = connections;
        this.requests = requests;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        if (isRejected)
        {
            ReferenceCountUtil.release(message);
            return;
        }
        if (message instanceof FullHttpRequest request && request.decoderResult().isSuccess())
        {
            switch (offer(context, request))
            {
                case TAKEN ->
                {
                    request.release();
                    // Mark an upgraded connection as busy, so that it is never evicted. Its new handler decides when it
                    // closes.
                    connections.beginAnswer(context.channel());
                    // Bytes that followed the handshake may already have closed the connection.
                    if (context.channel().isActive())
                    {
                        context.pipeline().remove(IdleStateHandler.class);
                        context.pipeline().remove(RequestHandler.class);
                        context.pipeline().remove(this);
                    }
                    return;
                }
                case REJECTED ->
                {
                    request.release();
                    isRejected = true;
                    return;
                }
                default ->
                {
                    // Not an upgrade: pass it on to the routes.
                }
            }
        }
        context.fireChannelRead(message);
    }

    private ConnectionUpgrade.Result offer(final ChannelHandlerContext context, final FullHttpRequest request)
    {
        // Do not upgrade while an earlier request is pending: the client would mistake the handshake's response for the
        // response to that request.
        if (!requests.isIdle())
        {
            return ConnectionUpgrade.Result.NOT_ASKED;
        }
        try
        {
            return upgrade.take(context, request, () -> connections.requireRoom(context.channel()));
        }
        catch (final RuntimeException | Error ex)
        {
            request.release();
            throw ex;
        }
    }
}
