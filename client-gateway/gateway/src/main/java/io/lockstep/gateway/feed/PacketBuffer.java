package io.lockstep.gateway.feed;

import io.lockstep.projection.feed.PacketSink;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** A list of packets in one buffer that grows. Each is preceded by its length. Not thread-safe. */
final class PacketBuffer implements PacketSink
{
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private int limit;

    @Override
    public void onPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        bytes.putInt(limit, length);
        bytes.putBytes(limit + Integer.BYTES, buffer, offset, length);
        limit += Integer.BYTES + length;
    }

    void clear()
    {
        limit = 0;
    }

    /** The cursor after the last packet. The first packet is at cursor 0. */
    int limit()
    {
        return limit;
    }

    /** Passes the packet at a cursor to the sink, and returns the next cursor. */
    int read(final int cursor, final PacketSink sink)
    {
        final int length = bytes.getInt(cursor);
        sink.onPacket(bytes, cursor + Integer.BYTES, length);
        return cursor + Integer.BYTES + length;
    }

    PacketBuffer copy()
    {
        final PacketBuffer copy = new PacketBuffer();
        copy.bytes.putBytes(0, bytes, 0, limit);
        copy.limit = limit;
        return copy;
    }
}
