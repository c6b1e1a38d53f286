package io.lockstep.gateway.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;

import java.util.concurrent.TimeUnit;

/**
 * Closes a connection without losing its last response. Closing a socket while the client still sends causes a TCP
 * reset, which can discard unread data. So this handler shuts down the output first, and discards input until the
 * client closes or a timeout expires. Confined to the connection's event loop.
 */
public final class LingeringCloseHandler extends ChannelInboundHandlerAdapter
{
    static final int LINGER_SECONDS = 10;

    private LingeringCloseHandler()
    {
    }

    /** Closes the connection after the given write. No further request is answered. */
    public static void after(final ChannelFuture lastWrite)
    {
        final Channel channel = lastWrite.channel();
        if (!(channel instanceof DuplexChannel duplex) || duplex.isInputShutdown())
        {
            lastWrite.addListener((written) -> channel.close());
            return;
        }
        channel.pipeline().addFirst(new LingeringCloseHandler());
        channel.config().setAutoRead(true);
        lastWrite.addListener((written) ->
        {
            final SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (null == tls)
            {
                end(duplex);
            }
            else
            {
                tls.closeOutbound().addListener((sent) -> end(duplex));
            }
        });
    }

    private static void end(final DuplexChannel channel)
    {
        channel.shutdownOutput();
        final Future<?> timeout =
            channel.eventLoop().schedule(() -> channel.close(), LINGER_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener((closed) -> timeout.cancel(false));
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        ReferenceCountUtil.release(message);
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        // Swallow the event. The later handlers have nothing more to write, and they must not react by turning off
        // auto-read.
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        // The client has closed its side, or the connection is being evicted.
        if (event instanceof ChannelInputShutdownEvent || event instanceof IdleStateEvent)
        {
            context.close();
        }
    }
}
