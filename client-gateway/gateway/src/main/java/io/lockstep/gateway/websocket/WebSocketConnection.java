package io.lockstep.gateway.websocket;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.LingeringCloseHandler;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.gateway.stream.Subscription;
import io.lockstep.gateway.stream.Topic;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * The base of all WebSocket connections: subscriptions, ping and pong, and closing. A slow consumer is disconnected,
 * because its messages would pile up in the gateway. Pings detect a dead peer. Confined to its event loop.
 */
abstract class WebSocketConnection extends SimpleChannelInboundHandler<WebSocketFrame> implements Subscription.Reader
{
    static final int PING_SECONDS = 20;
    static final int PONG_SECONDS = 60;
    static final int LIFE_HOURS = 24;

    /** A close frame has room for 123 bytes of reason, and the reasons are ASCII. */
    private static final int MAX_REASON_CHARS = 123;
    private static final int BANNED = 418;
    private static final Logger LOGGER = LoggerFactory.getLogger(WebSocketConnection.class);

    private final StreamHub hub;
    private final TimeUnit timeUnit;
    private final Map<String, Subscription> subscriptions = new LinkedHashMap<>();
    /** Several listen keys may share a topic. Only the first subscription delivers its messages. */
    private final Map<String, Set<Subscription>> byTopic = new HashMap<>();
    private final IntConsumer meter;
    private StreamInterceptor interceptor = StreamInterceptor.NONE;
    private ChannelHandlerContext context;
    private Future<?> nextPing;
    private Future<?> end;
    private int pingsWithoutPong;
    /** Set once the connection is closing: no further message is read or written. */
    private boolean isClosing;

    /** {@code meter} charges request weight to the client's address, and throws above the limit. */
    WebSocketConnection(final StreamHub hub, final TimeUnit timeUnit, final IntConsumer meter)
    {
        this.hub = hub;
        this.timeUnit = timeUnit;
        this.meter = meter;
    }

    /** Called with each complete text or binary message. */
    abstract void onMessage(byte[] message);

    /** Called after a client's ping has been answered. */
    abstract void onPing();

    /** Sends the fields of the shutdown event in this connection's envelope. */
    abstract void announceShutdown(ResponseEncoder.Part event);

    /** Called at each ping interval, to end expired subscriptions. */
    void onPingInterval()
    {
    }

    /** Whether an API key or a listen key has opened one of its streams. */
    boolean readsAccounts()
    {
        return false;
    }

    /** Closes the connection if it reads an account, so that its client tries again. Callable from any thread. */
    final void endAccountStreams(final String reason)
    {
        context.executor().execute(() ->
        {
            if (readsAccounts())
            {
                close(WebSocketCloseStatus.TRY_AGAIN_LATER, reason);
            }
        });
    }

    /** Charges request weight. Throws HTTP 429 or 418 above the limit. */
    final void charge(final int weight)
    {
        meter.accept(weight);
    }

    /**
     * Charges weight for a frame that gets no response. Such a frame cannot be rejected with 429, so exceeding the
     * limit has no effect until the address is banned. A ban closes the connection.
     */
    private void chargeFrame()
    {
        try
        {
            charge(1);
        }
        catch (final ApiException ex)
        {
            if (BANNED == ex.httpStatus())
            {
                close(WebSocketCloseStatus.POLICY_VIOLATION, "this address is banned; " + ex.detail());
            }
        }
    }

    /** Charges weight for the fragments of a message, which the aggregator hides from this handler. */
    final ChannelHandler fragmentMeter()
    {
        return new ChannelInboundHandlerAdapter()
        {
            @Override
            public void channelRead(final ChannelHandlerContext meterContext, final Object message)
            {
                if (!isClosing && message instanceof WebSocketFrame frame && !frame.isFinalFragment())
                {
                    chargeFrame();
                }
                meterContext.fireChannelRead(message);
            }
        };
    }

    /** Whether the connection is closing or closed. */
    final boolean isClosing()
    {
        return isClosing;
    }

    final ChannelHandlerContext context()
    {
        return context;
    }

    /** The subscriptions, keyed by the name that the client used. */
    final Map<String, Subscription> subscriptions()
    {
        return subscriptions;
    }

    final void interceptWith(final StreamInterceptor newInterceptor)
    {
        interceptor = newInterceptor;
    }

    /** The reader for a new subscription. The key is that of a user data stream, and null for a market stream. */
    final Subscription.Reader readerOf(final Topic topic, final ApiKey key)
    {
        return interceptor.intercept(this, topic, key, context.channel(), this::endWithServer);
    }

    final void subscribe(final String name, final Subscription subscription)
    {
        if (!isClosing && null == subscriptions.putIfAbsent(name, subscription))
        {
            final Set<Subscription> ofTopic =
                byTopic.computeIfAbsent(subscription.topic().name(), (topic) -> new LinkedHashSet<>());
            ofTopic.add(subscription);
            hub.subscribe(ofTopic.iterator().next(), context.executor());
        }
    }

    /** Returns whether the subscription existed. */
    final boolean unsubscribe(final String name)
    {
        final Subscription subscription = subscriptions.remove(name);
        if (null != subscription)
        {
            final Set<Subscription> ofTopic = byTopic.get(subscription.topic().name());
            ofTopic.remove(subscription);
            if (ofTopic.isEmpty())
            {
                byTopic.remove(subscription.topic().name());
            }
            else
            {
                // Subscribe the topic's next subscription first, so that the topic is never without a subscriber.
                hub.subscribe(ofTopic.iterator().next(), context.executor());
            }
            hub.unsubscribe(subscription, context.executor());
        }
        return null != subscription;
    }

    final boolean reads(final Topic topic)
    {
        return byTopic.containsKey(topic.name());
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext handlerContext)
    {
        context = handlerContext;
        nextPing = context.executor().scheduleAtFixedRate(this::ping, PING_SECONDS, PING_SECONDS, TimeUnit.SECONDS);
        end = context.executor().schedule(
            () -> close(WebSocketCloseStatus.NORMAL_CLOSURE, "connections end after " + LIFE_HOURS + " hours"),
            LIFE_HOURS, TimeUnit.HOURS);
    }

    private void ping()
    {
        if (++pingsWithoutPong > PONG_SECONDS / PING_SECONDS)
        {
            context.close();
        }
        else if (!isClosing)
        {
            context.writeAndFlush(new PingWebSocketFrame());
            onPingInterval();
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext handlerContext)
    {
        isClosing = true;
        nextPing.cancel(false);
        end.cancel(false);
        unsubscribeAll();
    }

    private void unsubscribeAll()
    {
        subscriptions.values().forEach((subscription) -> hub.unsubscribe(subscription, context.executor()));
        subscriptions.clear();
        byTopic.clear();
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext handlerContext, final Object event)
    {
        if (event instanceof ChannelInputShutdownEvent)
        {
            context.close();
        }
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext handlerContext, final WebSocketFrame frame)
    {
        if (isClosing)
        {
            return;
        }
        if (frame instanceof CloseWebSocketFrame close)
        {
            endWith(close.retain());
        }
        else if (frame instanceof PingWebSocketFrame)
        {
            // RFC 6455 allows skipping pongs. They must not pile up for a client that does not read.
            if (context.channel().isWritable())
            {
                context.write(new PongWebSocketFrame(frame.content().retain()));
            }
            onPing();
            chargeFrame();
        }
        else if (frame instanceof PongWebSocketFrame)
        {
            // Only unsolicited pongs are charged.
            if (0 == pingsWithoutPong)
            {
                chargeFrame();
            }
            pingsWithoutPong = 0;
        }
        else
        {
            onMessage(ByteBufUtil.getBytes(frame.content()));
        }
    }

    /** Flushes the pongs of one read in one write. */
    @Override
    public void channelReadComplete(final ChannelHandlerContext handlerContext)
    {
        context.flush();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext handlerContext, final Throwable cause)
    {
        LOGGER.debug("connection {} failed", context.channel(), cause);
        if (cause instanceof CorruptedWebSocketFrameException violation)
        {
            close(violation.closeStatus(), violation.getMessage());
        }
        else if (cause instanceof TooLongFrameException)
        {
            close(WebSocketCloseStatus.MESSAGE_TOO_BIG, cause.getMessage());
        }
        else
        {
            context.close();
        }
    }

    @Override
    public void onFrame(final ByteBuf frame)
    {
        if (isClosing)
        {
            frame.release();
            return;
        }
        if (!context.channel().isWritable())
        {
            // The buffer may be full only because it has not been flushed yet.
            context.flush();
        }
        if (context.channel().isWritable())
        {
            context.write(frame, context.voidPromise());
            return;
        }
        frame.release();
        if (context.channel().isOpen())
        {
            LOGGER.info("disconnecting slow WebSocket consumer {}", context.channel().remoteAddress());
            context.close();
        }
    }

    @Override
    public long roomBytes()
    {
        return context.channel().bytesBeforeUnwritable() - context.channel().config().getWriteBufferLowWaterMark();
    }

    @Override
    public void onFramesEnd()
    {
        context.flush();
    }

    @Override
    public void onLoss()
    {
        close(WebSocketCloseStatus.INTERNAL_SERVER_ERROR, "events were lost: subscribe again");
    }

    /** Announces the gateway's shutdown and closes, so that the client can fail over to another gateway. */
    final void endWithServer()
    {
        context.executor().execute(() ->
        {
            announceShutdown(event("serverShutdown"));
            close(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE, "the gateway is stopping");
        });
    }

    /** The type and the time of an event that happens now. */
    final ResponseEncoder.Part event(final String type)
    {
        final long time = timeUnit.convert(System.currentTimeMillis(), TimeUnit.MILLISECONDS);
        return (json) ->
        {
            json.writeStringProperty("e", type);
            json.writeNumberProperty("E", time);
        };
    }

    /** Waits until the connection is closed or the timeout expires. Must not be called on its event loop. */
    final void awaitEnd(final long timeoutNs)
    {
        context.channel().closeFuture().awaitUninterruptibly(timeoutNs, TimeUnit.NANOSECONDS);
    }

    final void send(final byte[] json)
    {
        if (!isClosing)
        {
            context.writeAndFlush(new TextWebSocketFrame(Unpooled.wrappedBuffer(json)));
        }
    }

    final void close(final WebSocketCloseStatus status, final String reason)
    {
        if (!isClosing && context.channel().isActive())
        {
            endWith(new CloseWebSocketFrame(status, reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS))));
        }
    }

    private void endWith(final CloseWebSocketFrame closeFrame)
    {
        isClosing = true;
        unsubscribeAll();
        LingeringCloseHandler.after(context.writeAndFlush(closeFrame));
    }
}
