package io.lockstep.tools;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A TCP connection that an event loop reads. Only opening blocks. It never reconnects, and never sends a message again.
 * Thread-safe.
 */
public abstract class AsyncConnection
{
    static
    {
        // Otherwise Netty logs every connection to standard output, among the results.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    }

    private final Channel channel = new NioSocketChannel();
    private final CompletableFuture<Boolean> isOpened = new CompletableFuture<>();
    private final AtomicReference<Throwable> closeCause = new AtomicReference<>();

    AsyncConnection(final EventLoopGroup group)
    {
        group.register(channel).syncUninterruptibly();
        channel.closeFuture().addListener((closed) ->
        {
            closeCause.compareAndSet(null, new EOFException("connection closed by the server"));
            isOpened.complete(false);
        });
    }

    /** Creates event loops on daemon threads. */
    public static EventLoopGroup eventLoops(final int count)
    {
        return new MultiThreadIoEventLoopGroup(
            count, new DefaultThreadFactory("event-loop", true), NioIoHandler.newFactory());
    }

    /** Connects, and blocks until a handler calls {@link #onOpen}. On a failure the connection is closed. */
    final void open(final InetSocketAddress address, final long timeoutMs, final ChannelHandler... handlers)
        throws IOException
    {
        channel.config().setConnectTimeoutMillis(0).setOption(ChannelOption.TCP_NODELAY, true);
        channel.pipeline().addLast(handlers).addLast(new ChannelInboundHandlerAdapter()
        {
            @Override
            public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
            {
                // Netty wraps the errors of TLS.
                cut(cause.getCause() instanceof IOException ? cause.getCause() : cause);
            }
        });
        // The listener is added first, so that it records the cause before Netty closes the channel.
        channel.connect(address, channel.newPromise().addListener((connected) ->
        {
            if (!connected.isSuccess())
            {
                cut(connected.cause());
            }
        }));
        if (!isOpened.completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS).join())
        {
            cut(new SocketTimeoutException("not open after " + timeoutMs + " ms"));
            throw new IOException(closeCause.get().getMessage(), closeCause.get());
        }
    }

    final void onOpen()
    {
        isOpened.complete(true);
    }

    /** Messages leave in the order of the calls. */
    final void write(final Object message)
    {
        if (channel.eventLoop().inEventLoop())
        {
            // A direct write would overtake those that other threads have queued.
            channel.eventLoop().execute(() -> channel.writeAndFlush(message));
        }
        else
        {
            channel.writeAndFlush(message);
        }
    }

    /** Calls the action once on the event loop. Its argument is an {@link IOException} unless decoding failed. */
    public final void onClose(final Consumer<Throwable> action)
    {
        channel.closeFuture().addListener((closed) -> action.accept(closeCause.get()));
    }

    /** Returns false on back pressure, and once the connection is closed. */
    public final boolean isWritable()
    {
        return channel.isWritable();
    }

    /** Closes the socket as a crash does, without a closing message of TLS or WebSocket. */
    public final void cut()
    {
        cut(new IOException("connection cut by the client"));
    }

    final void cut(final Throwable cause)
    {
        closeCause.compareAndSet(null, cause);
        final ChannelHandlerContext first = channel.pipeline().firstContext();
        (null == first ? channel : first).close();
    }
}
