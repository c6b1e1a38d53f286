package io.lockstep.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;

/** Wraps response bodies in Netty buffers. Thread-safe. */
public final class ResponseBuffers
{
    private static final int MAX_HEAP_BYTES = 64 * 1024;

    private ResponseBuffers()
    {
    }

    /**
     * A large body is copied off-heap on the caller's thread, which spares the event loop that copy. The caller must
     * write or release the buffer.
     */
    public static ByteBuf of(final ChannelHandlerContext context, final byte[] bytes)
    {
        return bytes.length <= MAX_HEAP_BYTES ?
            Unpooled.wrappedBuffer(bytes) : context.alloc().ioBuffer(bytes.length).writeBytes(bytes);
    }
}
