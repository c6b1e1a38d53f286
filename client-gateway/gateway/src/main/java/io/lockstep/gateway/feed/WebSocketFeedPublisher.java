package io.lockstep.gateway.feed;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.ConnectionUpgrade;
import io.lockstep.gateway.websocket.Handshake;
import io.lockstep.projection.feed.PacketSink;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Serves the feed over WebSocket: a snapshot, then every later packet, each as one binary frame. A reader that cannot
 * take a packet is disconnected, so a connection never has a gap. The agent's thread hands packets to the server's
 * single event loop, which frames them once for all readers.
 */
final class WebSocketFeedPublisher implements ConnectionUpgrade
{
    static final String PATH = "/feed";

    private static final Logger LOGGER = LoggerFactory.getLogger(WebSocketFeedPublisher.class);
    private static final int MAX_CONTROL_BYTES = 125;
    /** Bounds the increments that wait for the event loop, and separately the snapshots that wait for readers. */
    private static final long MAX_QUEUED_BYTES = 64L << 20;
    /**
     * At least this many snapshots are kept whatever their size, so that admitting new readers never evicts the readers
     * of the previous snapshot.
     */
    private static final int MIN_SNAPSHOTS = 2;
    private static final long SNAPSHOT_TIMEOUT_S = 30;

    private final int maxPendingBytes;
    private final Set<Channel> joining = ConcurrentHashMap.newKeySet();
    private final AtomicInteger readerCount = new AtomicInteger();
    private final AtomicLong incrementBytes = new AtomicLong();
    private final AtomicLong slowCount = new AtomicLong();
    /** Newest first. Confined to the event loop. */
    private final Deque<WebSocketFeedConnection> readers = new ArrayDeque<>();
    /** Confined to the agent's thread, as are the two fields below. */
    private final PacketBuffer batch = new PacketBuffer();
    private EventLoop eventLoop;
    private boolean hasAdmitted;

    WebSocketFeedPublisher(final int maxPendingBytes)
    {
        this.maxPendingBytes = maxPendingBytes;
    }

    @Override
    public Result take(final ChannelHandlerContext context, final FullHttpRequest request, final Runnable roomCheck)
    {
        if (!PATH.equals(request.uri()))
        {
            return Result.NOT_ASKED;
        }
        try
        {
            roomCheck.run();
            Handshake.check(request);
        }
        catch (final ApiException ex)
        {
            Handshake.reject(context, ex, 0);
            return Result.REJECTED;
        }
        final Channel channel = context.channel();
        context.pipeline().addLast(new ControlFrameHandler());
        Handshake.accept(context, request, MAX_CONTROL_BYTES);
        joining.add(channel);
        channel.closeFuture().addListener((closed) -> joining.remove(channel));
        return Result.TAKEN;
    }

    /** Queues an increment or a heartbeat until the next {@link #flush}. */
    void send(final DirectBuffer buffer, final int offset, final int length)
    {
        if (hasAdmitted && readerCount.get() > 0)
        {
            batch.onPacket(buffer, offset, length);
        }
    }

    void flush()
    {
        if (0 == batch.limit())
        {
            return;
        }
        if (incrementBytes.get() > MAX_QUEUED_BYTES)
        {
            slowCount.addAndGet(readerCount.get());
            disconnectAll();
            return;
        }
        final PacketBuffer packets = batch.copy();
        batch.clear();
        incrementBytes.addAndGet(packets.limit());
        eventLoop.execute(() -> broadcast(packets));
    }

    /** Ends the connections that have had their snapshot. */
    void disconnectAll()
    {
        batch.clear();
        if (hasAdmitted)
        {
            hasAdmitted = false;
            eventLoop.execute(() -> List.copyOf(readers).forEach((reader) -> disconnect(reader.channel())));
        }
    }

    boolean wantsSnapshot()
    {
        return !joining.isEmpty();
    }

    /** Admits the waiting readers. The snapshot must include every packet so far, and must not change any more. */
    void beginSnapshot(final PacketBuffer snapshot)
    {
        flush();
        final List<Channel> admitted = joining.stream().filter(joining::remove).toList();
        if (!admitted.isEmpty())
        {
            hasAdmitted = true;
            readerCount.addAndGet(admitted.size());
            eventLoop = admitted.get(0).eventLoop();
            eventLoop.execute(() -> admit(admitted, snapshot));
        }
    }

    private void admit(final List<Channel> admitted, final PacketBuffer snapshot)
    {
        for (final Channel channel : admitted)
        {
            final WebSocketFeedConnection reader = new WebSocketFeedConnection(channel, maxPendingBytes, snapshot,
                channel.eventLoop().schedule(() -> dropSlow(channel), SNAPSHOT_TIMEOUT_S, TimeUnit.SECONDS));
            readers.addFirst(reader);
            channel.closeFuture().addListener((closed) ->
            {
                readers.remove(reader);
                readerCount.decrementAndGet();
            });
            reader.start();
        }
        dropOldSnapshots();
    }

    /** Evicts the readers of the oldest snapshots, so that a stalled reader cannot block a new one. */
    private void dropOldSnapshots()
    {
        final Set<PacketBuffer> kept = new HashSet<>();
        long totalBytes = 0;
        for (final WebSocketFeedConnection reader : List.copyOf(readers))
        {
            final PacketBuffer snapshot = reader.snapshot();
            if (null != snapshot && !kept.contains(snapshot))
            {
                totalBytes += snapshot.limit();
                if (kept.size() < MIN_SNAPSHOTS || totalBytes <= MAX_QUEUED_BYTES)
                {
                    kept.add(snapshot);
                }
                else
                {
                    dropSlow(reader.channel());
                }
            }
        }
    }

    private void broadcast(final PacketBuffer packets)
    {
        final ByteBuf frames = ByteBufAllocator.DEFAULT.directBuffer(packets.limit());
        final PacketSink framer = WebSocketFeedConnection.framerInto(frames);
        int cursor = 0;
        while (cursor < packets.limit())
        {
            cursor = packets.read(cursor, framer);
        }
        for (final WebSocketFeedConnection reader : readers.toArray(WebSocketFeedConnection[]::new))
        {
            if (!reader.offer(frames))
            {
                dropSlow(reader.channel());
            }
        }
        frames.release();
        incrementBytes.addAndGet(-packets.limit());
    }

    private void dropSlow(final Channel channel)
    {
        if (channel.isOpen())
        {
            LOGGER.info("disconnecting slow WebSocket reader {}", channel.remoteAddress());
            slowCount.incrementAndGet();
            disconnect(channel);
        }
    }

    /** Bypasses the TLS handler, which would wait for the unread bytes. */
    private static void disconnect(final Channel channel)
    {
        channel.unsafe().close(channel.voidPromise());
    }

    /** Thread-safe. */
    int connectionCount()
    {
        return readerCount.get() + joining.size();
    }

    /** The readers that were disconnected as too slow. Thread-safe. */
    long slowCount()
    {
        return slowCount.get();
    }

    /** Answers pings and the closing handshake. A reader has nothing else to say. */
    private static final class ControlFrameHandler extends SimpleChannelInboundHandler<WebSocketFrame>
    {
        @Override
        protected void channelRead0(final ChannelHandlerContext context, final WebSocketFrame frame)
        {
            if (frame instanceof PingWebSocketFrame)
            {
                if (context.channel().isWritable())
                {
                    context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
                }
            }
            else if (!(frame instanceof PongWebSocketFrame))
            {
                context.writeAndFlush(frame instanceof CloseWebSocketFrame ? frame.retain() :
                    new CloseWebSocketFrame(WebSocketCloseStatus.INVALID_MESSAGE_TYPE, "the feed takes no messages"));
                context.close();
            }
        }

        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event)
        {
            if (event instanceof ChannelInputShutdownEvent)
            {
                context.close();
            }
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
        {
            LOGGER.debug("connection {} failed", context.channel(), cause);
            context.close();
        }
    }
}
