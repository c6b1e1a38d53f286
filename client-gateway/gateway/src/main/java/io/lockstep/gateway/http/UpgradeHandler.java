package io.lockstep.gateway.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;

/** Offers each request of a connection to whoever may take the connection over. Lives on its event loop. */
final class UpgradeHandler extends ChannelInboundHandlerAdapter
{
    private final ConnectionUpgrade upgrade;
    private final OpenConnections connections;
    private final RequestHandler requests;
    private boolean isRefused;

    UpgradeHandler(final ConnectionUpgrade upgrade, final OpenConnections connections, final RequestHandler requests)
    {
        this.upgrade = upgrade;
        this.connections = connections;
        this.requests = requests;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        if (isRefused)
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
                    // It never rests: whoever took it decides when it ends.
                    connections.beginAnswer(context.channel());
                    // Bytes behind the handshake may have closed the connection already.
                    if (context.channel().isActive())
                    {
                        context.pipeline().remove(IdleStateHandler.class);
                        context.pipeline().remove(RequestHandler.class);
                        context.pipeline().remove(this);
                    }
                    return;
                }
                case REFUSED ->
                {
                    request.release();
                    isRefused = true;
                    return;
                }
                default ->
                {
                    // Goes on to the routes.
                }
            }
        }
        context.fireChannelRead(message);
    }

    private ConnectionUpgrade.Result offer(final ChannelHandlerContext context, final FullHttpRequest request)
    {
        // Behind a request that is not answered yet, the handshake's answer would be taken for that one's.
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
