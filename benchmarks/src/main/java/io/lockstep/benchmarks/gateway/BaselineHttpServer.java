package io.lockstep.benchmarks.gateway;

import io.lockstep.tools.AsyncConnection;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A Netty server that returns a fixed response: the throughput baseline for the gateway. It runs as a separate process,
 * prints its port, and exits when its standard input closes.
 */
final class BaselineHttpServer
{
    private static final int MAX_REQUEST_BYTES = 16 * 1024;

    private BaselineHttpServer()
    {
    }

    /** The arguments are a file with the response body, and the number of event loops. */
    public static void main(final String[] args) throws IOException
    {
        // Call this first: it redirects Netty's log, so that standard output has only the port.
        final EventLoopGroup group = AsyncConnection.eventLoops(Integer.parseInt(args[1]));
        final ByteBuf body = Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(Files.readAllBytes(Path.of(args[0]))));
        final Channel server = new ServerBootstrap().group(group).channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(new ChannelInitializer<SocketChannel>()
            {
                @Override
                protected void initChannel(final SocketChannel channel)
                {
                    channel.pipeline().addLast(
                        new HttpServerCodec(), new HttpObjectAggregator(MAX_REQUEST_BYTES), new Answerer(body));
                }
            })
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).syncUninterruptibly().channel();
        System.out.println(((InetSocketAddress)server.localAddress()).getPort());
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static final class Answerer extends SimpleChannelInboundHandler<FullHttpRequest>
    {
        private final ByteBuf body;

        private Answerer(final ByteBuf body)
        {
            this.body = body;
        }

        @Override
        protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request)
        {
            final FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, body.duplicate());
            response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "application/json;charset=UTF-8")
                .setInt(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
            context.writeAndFlush(response, context.voidPromise());
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
        {
            context.close();
        }
    }
}
