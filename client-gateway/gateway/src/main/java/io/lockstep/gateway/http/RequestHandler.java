package io.lockstep.gateway.http;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.JsonWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpContentException;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Dispatches the requests of one connection in order, and writes their responses. Confined to its event loop. */
final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest>
{
    private static final Logger LOGGER = LoggerFactory.getLogger(RequestHandler.class);
    private static final String API_KEY = "X-MBX-APIKEY";
    private static final String TIME_UNIT = "X-MBX-TIME-UNIT";
    private static final String JSON = "application/json;charset=UTF-8";
    private static final String KEEP_ALIVE = "timeout=" + ConnectionInitializer.KEEP_ALIVE_SECONDS;
    private static final int MAX_WAITING = 16;

    private final RequestDispatcher dispatcher;
    private final ConnectionLimiter connections;
    private final Queue<QueuedRequest> waiting = new ArrayDeque<>(4);
    private final RequestBurstLimiter turn = new RequestBurstLimiter();
    private boolean isBusy;
    private boolean isServing;
    private boolean isClosing;
    private boolean isInputShut;

    /**
     * A queued request, or the reason why it could not be parsed. In that case the connection closes after the
     * response.
     */
    private record QueuedRequest(RawRequest request, boolean isKeepAlive, ParseError parseError)
    {
        boolean isHead()
        {
            return null != request && HttpMethod.HEAD.name().equals(request.method());
        }
    }

    /** Receives a response on any thread, and writes it on the event loop. */
    private final class Reply implements ReplySink
    {
        private final ChannelHandlerContext context;
        private final QueuedRequest asked;
        /** Alternating names and values. */
        private final List<String> headers = new ArrayList<>(4);

        private Reply(final ChannelHandlerContext context, final QueuedRequest asked)
        {
            this.context = context;
            this.asked = asked;
        }

        @Override
        public Channel channel()
        {
            return context.channel();
        }

        @Override
        public void header(final String name, final String value)
        {
            headers.add(name);
            headers.add(value);
        }

        @Override
        public void send(final int httpStatus, final String contentType, final String body)
        {
            // Encode on the rendering thread, so that a large response costs the event loop only its write.
            final ByteBuf content = ResponseBuffers.of(context, body.getBytes(StandardCharsets.UTF_8));
            if (context.executor().inEventLoop())
            {
                write(context, asked, httpStatus, contentType, content, headers);
            }
            else
            {
                context.executor().execute(() -> write(context, asked, httpStatus, contentType, content, headers));
            }
        }
    }

    private enum ParseError
    {
        MALFORMED(400, -1100, "Illegal characters found in a parameter.", "not an HTTP/1.1 request"),
        LINE_TOO_LONG(400, -1100, "Illegal characters found in a parameter.",
            "request line: at most " + ConnectionInitializer.MAX_LINE_BYTES + " bytes; SUBSCRIBE to further streams"),
        HEADERS_TOO_LONG(400, -1100, "Illegal characters found in a parameter.",
            "headers: at most " + ConnectionInitializer.MAX_HEADER_BYTES + " bytes"),
        TOO_LARGE(413, -1130, "Data sent for a parameter is not valid.", "body: too large");

        private final int httpStatus;
        private final String body;

        ParseError(final int httpStatus, final int code, final String message, final String detail)
        {
            this.httpStatus = httpStatus;
            this.body = new JsonWriter().beginObject()
                .field("code", code).field("msg", message).field("detail", detail).endObject().toString();
        }

        /** The cause is null if the request is well-formed, but of another protocol. */
        private static ParseError of(final Throwable cause)
        {
            if (cause instanceof TooLongHttpLineException)
            {
                return LINE_TOO_LONG;
            }
            if (cause instanceof TooLongHttpHeaderException)
            {
                return HEADERS_TOO_LONG;
            }
            return cause instanceof TooLongHttpContentException ? TOO_LARGE : MALFORMED;
        }
    }

    RequestHandler(final RequestDispatcher dispatcher, final ConnectionLimiter connections)
    {
        this.dispatcher = dispatcher;
        this.connections = connections;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request)
    {
        if (isClosing)
        {
            return;
        }
        final HttpVersion version = request.protocolVersion();
        if (request.decoderResult().isFailure() || 1 != version.majorVersion() ||
            !"HTTP".equals(version.protocolName()))
        {
            waiting.add(new QueuedRequest(null, false, ParseError.of(request.decoderResult().cause())));
        }
        else
        {
            final String uri = request.uri();
            final int question = uri.indexOf('?');
            final RawRequest raw = new RawRequest(
                request.method().name(),
                question < 0 ? uri : uri.substring(0, question),
                question < 0 ? "" : uri.substring(question + 1),
                request.headers().get(API_KEY),
                request.headers().get(HttpHeaderNames.CONTENT_TYPE),
                request.headers().get(TIME_UNIT),
                request.headers().get(HttpHeaderNames.ACCEPT),
                ByteBufUtil.getBytes(request.content()),
                ConnectionLimiter.addressOf(context.channel()));
            waiting.add(new QueuedRequest(raw, HttpUtil.isKeepAlive(request), null));
        }
        serve(context);
    }

    /** Whether all requests so far are answered and the connection is not closing. */
    boolean isIdle()
    {
        return !isBusy && !isClosing && waiting.isEmpty();
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext context)
    {
        turn.onReadComplete();
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        isClosing = true;
        waiting.clear();
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        if (event instanceof ChannelInputShutdownEvent)
        {
            // The client has half-closed. Answer its pending requests before closing.
            isInputShut = true;
        }
        if (!isBusy && (event instanceof IdleStateEvent || isInputShut && waiting.isEmpty()))
        {
            context.close();
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        serve(context);
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        LOGGER.debug("connection {} failed", context.channel(), cause);
        context.close();
    }

    /**
     * Serves one request at a time, and none while the channel is unwritable. It loops instead of recursing, because a
     * synchronous response calls this method again.
     */
    private void serve(final ChannelHandlerContext context)
    {
        if (isServing)
        {
            return;
        }
        isServing = true;
        while (!isBusy && !isClosing && !waiting.isEmpty() && context.channel().isWritable() &&
            turn.tryTake(context, () -> serve(context)))
        {
            answer(context, waiting.remove());
        }
        isServing = false;
        if (isInputShut && !isBusy && waiting.isEmpty())
        {
            context.channel().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        context.channel().config().setAutoRead(waiting.size() < MAX_WAITING);
    }

    private void answer(final ChannelHandlerContext context, final QueuedRequest next)
    {
        isBusy = true;
        try
        {
            connections.requireRoom(context.channel());
            if (null != next.parseError())
            {
                dispatcher.charge(ConnectionLimiter.addressOf(context.channel()), 1);
            }
        }
        catch (final ApiException ex)
        {
            dispatcher.reject(
                ex, ConnectionLimiter.addressOf(context.channel()),
                new Reply(context, new QueuedRequest(next.request(), false, null)));
            return;
        }
        connections.beginAnswer(context.channel());
        if (null != next.parseError())
        {
            new Reply(context, next).send(next.parseError().httpStatus, JSON, next.parseError().body);
        }
        else
        {
            dispatcher.dispatch(next.request(), new Reply(context, next));
        }
    }

    private void write(
        final ChannelHandlerContext context,
        final QueuedRequest asked,
        final int httpStatus,
        final String contentType,
        final ByteBuf body,
        final List<String> headers)
    {
        isBusy = false;
        connections.endAnswer(context.channel());
        final int length = body.readableBytes();
        // A response to HEAD has no body, but keeps the body's length.
        final ByteBuf content = asked.isHead() ? body.clear() : body;
        final FullHttpResponse response = new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(httpStatus), content);
        response.headers()
            .set(HttpHeaderNames.CONTENT_TYPE, contentType)
            .setInt(HttpHeaderNames.CONTENT_LENGTH, length)
            .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
            .set(HttpHeaderNames.CONNECTION,
                asked.isKeepAlive() ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
        if (asked.isKeepAlive())
        {
            response.headers().set("Keep-Alive", KEEP_ALIVE);
        }
        if (429 == httpStatus || 503 == httpStatus)
        {
            response.headers().setInt(HttpHeaderNames.RETRY_AFTER, 1);
        }
        for (int i = 0; i < headers.size(); i += 2)
        {
            if (headers.get(i + 1).isEmpty())
            {
                response.headers().remove(headers.get(i));
            }
            else
            {
                response.headers().set(headers.get(i), headers.get(i + 1));
            }
        }
        if (405 == httpStatus)
        {
            response.headers().set(HttpHeaderNames.ALLOW, dispatcher.allowedMethods(asked.request().path()));
        }
        final ChannelFuture written = context.writeAndFlush(response);
        dispatcher.unsentAnswers().track(written, length);
        if (asked.isKeepAlive())
        {
            serve(context);
        }
        else
        {
            isClosing = true;
            waiting.clear();
            LingeringCloseHandler.after(written);
        }
    }
}
