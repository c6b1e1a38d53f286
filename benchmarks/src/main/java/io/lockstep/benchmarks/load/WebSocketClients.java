package io.lockstep.benchmarks.load;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;

import java.net.URI;
import java.util.function.Supplier;

/** Creates Netty WebSocket clients for the gateway. Stateless. */
public final class WebSocketClients
{
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    static
    {
        // Otherwise Netty logs every connection to standard output, among the results.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    }

    private WebSocketClients()
    {
    }

    /** Creates an event loop group. Calling this also runs the static initialiser that redirects Netty's log. */
    public static EventLoopGroup threads(final int count)
    {
        return new MultiThreadIoEventLoopGroup(count, NioIoHandler.newFactory());
    }

    /** Returns a bootstrap for connections to this path. {@code readers} supplies one handler per connection. */
    public static Bootstrap of(
        final EventLoopGroup group, final URI gateway, final String path, final Supplier<ChannelHandler> readers)
    {
        final URI url = URI.create("ws://" + gateway.getAuthority() + path);
        return new Bootstrap().group(group).channel(NioSocketChannel.class)
            .remoteAddress(gateway.getHost(), gateway.getPort())
            .option(ChannelOption.TCP_NODELAY, true)
            .handler(new ChannelInitializer<SocketChannel>()
            {
                @Override
                protected void initChannel(final SocketChannel channel)
                {
                    channel.pipeline().addLast(
                        new HttpClientCodec(),
                        new HttpObjectAggregator(MAX_MESSAGE_BYTES),
                        new WebSocketClientProtocolHandler(WebSocketClientProtocolConfig.newBuilder()
                        .webSocketUri(url).maxFramePayloadLength(MAX_MESSAGE_BYTES).build()),
                        readers.get());
                }
            });
    }
}
