package io.lockstep.tools;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One FIX session in the gateway's plain profile. It answers test requests, and ends at a Logout. */
public final class FixClientConnection extends AsyncConnection
{
    /** The SenderCompID is unique, because the gateway may not yet have noticed the end of an earlier session. */
    private final FixClientCodec codec = new FixClientCodec(Integer.toHexString(ThreadLocalRandom.current().nextInt()));

    public FixClientConnection(final EventLoopGroup group)
    {
        super(group);
    }

    /**
     * Blocks until the gateway has accepted the Logon.
     *
     * @param tls null for plain TCP.
     * @param replies is called on the event loop with all messages of one read, including those of the session layer.
     */
    public void logOn(
        final InetSocketAddress address, final SSLContext tls, final ApiKey key, final long timeoutMs,
        final Consumer<List<FixReply>> replies, final String... logonFields) throws IOException
    {
        open(address, timeoutMs, null == tls ? new ChannelInboundHandlerAdapter() : tlsHandler(tls, address),
            new Reader(key, List.of(logonFields), replies));
    }

    private ChannelHandler tlsHandler(final SSLContext tls, final InetSocketAddress address)
    {
        final SSLEngine engine = tls.createSSLEngine(address.getHostString(), address.getPort());
        engine.setUseClientMode(true);
        final SslHandler handler = new SslHandler(engine);
        // The logon's timeout covers the handshake.
        handler.setHandshakeTimeoutMillis(0);
        handler.handshakeFuture().addListener((handshake) ->
        {
            if (!handshake.isSuccess())
            {
                cut(new IOException("TLS handshake failed: " + handshake.cause(), handshake.cause()));
            }
        });
        return handler;
    }

    /** Sends fields of the form {@code tag=value}, and returns the message's MsgSeqNum. */
    public synchronized long send(final String type, final List<String> fields)
    {
        write(Unpooled.wrappedBuffer(codec.encode(type, fields)));
        return codec.seqNum();
    }

    private final class Reader extends SimpleChannelInboundHandler<ByteBuf>
    {
        private static final int HEARTBEAT_INTERVAL_S = 60;

        private final ApiKey key;
        private final List<String> logonFields;
        private final Consumer<List<FixReply>> listener;
        private boolean isLoggedOn;

        private Reader(final ApiKey key, final List<String> logonFields, final Consumer<List<FixReply>> listener)
        {
            this.key = key;
            this.logonFields = logonFields;
            this.listener = listener;
        }

        @Override
        public void channelActive(final ChannelHandlerContext context)
        {
            send("A", Stream.concat(
                Stream.of("98=0", "108=" + HEARTBEAT_INTERVAL_S, "141=Y", "553=" + key.name(), "554=" + key.secret()),
                logonFields.stream()).toList());
        }

        @Override
        protected void channelRead0(final ChannelHandlerContext context, final ByteBuf bytes)
        {
            final List<FixReply> replies = new ArrayList<>();
            codec.decode(bytes.nioBuffer(), replies::add);
            listener.accept(replies);
            for (final FixReply reply : replies)
            {
                onReply(reply.type(), reply);
            }
        }

        private void onReply(final String type, final FixReply reply)
        {
            if ("A".equals(type))
            {
                isLoggedOn = true;
                onOpen();
            }
            else if ("5".equals(type) || !isLoggedOn)
            {
                cut(new IOException(reply.toString()));
            }
            else if ("1".equals(type))
            {
                send("0", List.of("112=" + reply.get(112)));
            }
        }
    }
}
