package io.lockstep.gateway.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.TooLongHttpContentException;

/**
 * Aggregates a request and its body. An oversized request is passed on without its body and marked as failed, so that
 * it is rejected in pipeline order.
 */
final class RequestAggregator extends HttpObjectAggregator
{
    RequestAggregator(final int maxBodyBytes)
    {
        super(maxBodyBytes, true);
    }

    @Override
    protected void handleOversizedMessage(final ChannelHandlerContext context, final HttpMessage oversized)
    {
        final DefaultFullHttpRequest rejected =
            new DefaultFullHttpRequest(oversized.protocolVersion(), HttpMethod.POST, "/");
        rejected.setDecoderResult(DecoderResult.failure(new TooLongHttpContentException("body: too large")));
        context.fireChannelRead(rejected);
    }
}
