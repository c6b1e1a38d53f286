package io.lockstep.gateway.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Encodes a message as WebSocket frames once for all subscribers on an event loop. Server frames are not masked, so
 * subscribers can share the bytes. Confined to one event loop.
 */
final class SharedFrameEncoder
{
    private static final int FINAL_TEXT = 0x81;
    private static final int MAX_BYTE_LENGTH = 125;
    private static final int TWO_BYTES = 126;
    private static final int EIGHT_BYTES = 127;
    private static final int MAX_HEADER_BYTES = 10;

    private final ByteBufAllocator allocator;
    private final byte[] json;
    private final Map<String, ByteBuf> frames = new HashMap<>(4);

    SharedFrameEncoder(final ByteBufAllocator allocator, final byte[] json)
    {
        this.allocator = allocator;
        this.json = json;
    }

    /** Returns the frame whose JSON envelope starts with {@code opening}. The caller owns one reference. */
    ByteBuf in(final String opening)
    {
        return frames.computeIfAbsent(opening, this::write).retainedDuplicate();
    }

    private ByteBuf write(final String opening)
    {
        final byte[] before = opening.getBytes(StandardCharsets.UTF_8);
        final int length = before.length + json.length + (0 == before.length ? 0 : 1);
        final ByteBuf frame = allocator.directBuffer(MAX_HEADER_BYTES + length).writeByte(FINAL_TEXT);
        if (length <= MAX_BYTE_LENGTH)
        {
            frame.writeByte(length);
        }
        else if (length <= 0xFFFF)
        {
            frame.writeByte(TWO_BYTES).writeShort(length);
        }
        else
        {
            frame.writeByte(EIGHT_BYTES).writeLong(length);
        }
        frame.writeBytes(before).writeBytes(json);
        return 0 == before.length ? frame : frame.writeByte('}');
    }

    void release()
    {
        frames.values().forEach(ByteBuf::release);
    }
}
