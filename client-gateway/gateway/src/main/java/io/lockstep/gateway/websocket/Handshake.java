package io.lockstep.gateway.websocket;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.LingeringCloseHandler;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;

import java.util.List;
import java.util.regex.Pattern;

/** Validates and performs the WebSocket opening handshake of RFC 6455, section 4.2. Stateless. */
public final class Handshake
{
    private static final String VERSION = "13";
    /** Base64 of 16 bytes. */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{22}==");

    /**
     * Sends the handshake response before installing the frame decoder. Netty does the reverse, so it may answer a
     * frame that arrives early before it has sent the handshake response.
     */
    private static final class Handshaker extends WebSocketServerHandshaker13
    {
        private Handshaker(final WebSocketDecoderConfig decoder)
        {
            super(null, null, decoder);
        }

        private void upgrade(final ChannelHandlerContext context, final FullHttpRequest request)
        {
            // Netty throws if the Upgrade header lists several protocols, although the RFC allows that.
            request.headers().set(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET);
            context.write(newHandshakeResponse(request, null)).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            context.pipeline().remove(HttpObjectAggregator.class);
            context.pipeline().replace(HttpResponseEncoder.class, "wsencoder", newWebSocketEncoder());
            context.flush();
            if (context.channel().isActive())
            {
                context.pipeline().replace(HttpRequestDecoder.class, "wsdecoder", newWebsocketDecoder());
            }
        }
    }

    private Handshake()
    {
    }

    /** Returns the decoded URI of a valid handshake request; throws for any other request. */
    public static QueryStringDecoder check(final FullHttpRequest request)
    {
        final HttpHeaders headers = request.headers();
        if (!headers.containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true))
        {
            throw new ApiException(
                426, -1000, "An unknown error occurred while processing the request.",
                "Upgrade: this path is for WebSocket clients", null);
        }
        require(HttpMethod.GET.equals(request.method()) && HttpVersion.HTTP_1_1.equals(request.protocolVersion()),
            "request line: must be a GET of HTTP/1.1");
        require(headers.contains(HttpHeaderNames.HOST), "Host: must be there");
        require(headers.containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true),
            "Connection: must be Upgrade");
        require(List.of(VERSION).equals(headers.getAll(HttpHeaderNames.SEC_WEBSOCKET_VERSION)),
            "Sec-WebSocket-Version: must be " + VERSION);
        require(KEY.matcher(String.join(",", headers.getAll(HttpHeaderNames.SEC_WEBSOCKET_KEY))).matches(),
            "Sec-WebSocket-Key: must be there once, and be 16 bytes in base64");
        final QueryStringDecoder uri = new QueryStringDecoder(request.uri());
        try
        {
            // Force the lazy decoding of path and query, to detect malformed escapes here.
            uri.path();
            uri.parameters();
            return uri;
        }
        catch (final IllegalArgumentException ex)
        {
            throw malformed("percent-encoding: must be two hex digits each");
        }
    }

    public static void accept(
        final ChannelHandlerContext context, final FullHttpRequest request, final int maxFrameBytes)
    {
        final WebSocketDecoderConfig decoder = WebSocketDecoderConfig.newBuilder()
            .maxFramePayloadLength(maxFrameBytes)
            // The connection's handler sends the close frame itself.
            .closeOnProtocolViolation(false).build();
        new Handshaker(decoder).upgrade(context, request);
    }

    public static void reject(final ChannelHandlerContext context, final ApiException error, final long usedWeight)
    {
        final byte[] body = ResponseEncoder.write((json) -> ResponseEncoder.error(json, error));
        final FullHttpResponse response = new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(error.httpStatus()), Unpooled.wrappedBuffer(body));
        response.headers()
            .set(HttpHeaderNames.CONTENT_TYPE, "application/json;charset=UTF-8")
            .setInt(HttpHeaderNames.CONTENT_LENGTH, body.length)
            .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
            .set(HttpHeaderNames.SEC_WEBSOCKET_VERSION, VERSION)
            .set("X-MBX-USED-WEIGHT", usedWeight)
            .set("X-MBX-USED-WEIGHT-1M", usedWeight);
        if (426 == error.httpStatus())
        {
            response.headers().set(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET);
        }
        if (error.retryAfterSeconds() > 0)
        {
            response.headers().set(HttpHeaderNames.RETRY_AFTER, error.retryAfterSeconds());
        }
        LingeringCloseHandler.after(context.writeAndFlush(response));
    }

    private static void require(final boolean isMet, final String rule)
    {
        if (!isMet)
        {
            throw malformed(rule);
        }
    }

    private static ApiException malformed(final String rule)
    {
        return ApiErrors.badRequest(-1100, "Illegal characters found in a parameter.", rule);
    }
}
