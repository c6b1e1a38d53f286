package io.lockstep.tools;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.function.Consumer;

/** One WebSocket connection for text messages, without TLS. */
public final class WebSocketClientConnection extends AsyncConnection
{
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    public WebSocketClientConnection(final EventLoopGroup group)
    {
        super(group);
    }

    /**
     * Blocks until the handshake is complete.
     *
     * @param gateway its host and port are used.
     * @param messages is called on the event loop. The buffer is valid only during the call.
     */
    public void open(final URI gateway, final String path, final long timeoutMs, final Consumer<ByteBuf> messages)
        throws IOException
    {
        final WebSocketClientProtocolConfig config = WebSocketClientProtocolConfig.newBuilder()
            .webSocketUri("ws://" + gateway.getAuthority() + path).generateOriginHeader(false)
            .maxFramePayloadLength(MAX_MESSAGE_BYTES).handshakeTimeoutMillis(timeoutMs).build();
        open(new InetSocketAddress(gateway.getHost(), gateway.getPort()), timeoutMs,
            new HttpClientCodec(), new HttpObjectAggregator(MAX_MESSAGE_BYTES),
            new WebSocketClientProtocolHandler(config), new WebSocketFrameAggregator(MAX_MESSAGE_BYTES),
            new Reader(messages));
    }

    public void send(final String text)
    {
        write(new TextWebSocketFrame(text));
    }

    private final class Reader extends SimpleChannelInboundHandler<TextWebSocketFrame>
    {
        private final Consumer<ByteBuf> messages;

        private Reader(final Consumer<ByteBuf> messages)
        {
            this.messages = messages;
        }

        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event)
        {
            if (WebSocketClientProtocolHandler.ClientHandshakeStateEvent.HANDSHAKE_COMPLETE == event)
            {
                onOpen();
            }
        }

        @Override
        protected void channelRead0(final ChannelHandlerContext context, final TextWebSocketFrame frame)
        {
            messages.accept(frame.content());
        }
    }
}
