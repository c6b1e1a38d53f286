package io.lockstep.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;

/** Buffers for answers. Any thread. */
public final class AnswerBuffers
{
    private static final int MAX_HEAP_BYTES = 64 * 1024;

    private AnswerBuffers()
    {
    }

    /**
     * The event loop copies a heap buffer off-heap before it writes. The caller's thread does that for a long answer.
     *
     * @param context of the connection.
     * @param bytes   of the answer.
     * @return a buffer that the caller must write or release.
     */
    public static ByteBuf of(final ChannelHandlerContext context, final byte[] bytes)
    {
        return bytes.length <= MAX_HEAP_BYTES ?
            Unpooled.wrappedBuffer(bytes) : context.alloc().ioBuffer(bytes.length).writeBytes(bytes);
    }
}
