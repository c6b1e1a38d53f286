package io.lockstep.client.feed;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;

/** Copies of packets, by number. Their space is reused once the store is empty. */
final class PacketStore
{
    private static final long MISSING = -1;

    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private final Long2LongHashMap offsets = new Long2LongHashMap(MISSING);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedPacketDecoder packet = new FeedPacketDecoder();
    private int usedBytes;

    /** Keeps the first copy of each number. */
    void put(final long number, final DirectBuffer buffer, final int offset, final int length)
    {
        if (offsets.isEmpty())
        {
            usedBytes = 0;
        }
        if (!offsets.containsKey(number))
        {
            bytes.putBytes(usedBytes, buffer, offset, length);
            offsets.put(number, usedBytes);
            usedBytes += length;
        }
    }

    /** Returns a flyweight that is valid until the next call, or null. */
    FeedPacketDecoder get(final long number)
    {
        return at(offsets.get(number));
    }

    /** As {@link #get(long)}, and forgets the packet. */
    FeedPacketDecoder remove(final long number)
    {
        return at(offsets.remove(number));
    }

    void removeUpTo(final long number)
    {
        final Long2LongHashMap.KeyIterator numbers = offsets.keySet().iterator();
        while (numbers.hasNext())
        {
            if (numbers.nextValue() <= number)
            {
                numbers.remove();
            }
        }
    }

    void clear()
    {
        offsets.clear();
    }

    int usedBytes()
    {
        return offsets.isEmpty() ? 0 : usedBytes;
    }

    private FeedPacketDecoder at(final long offset)
    {
        return MISSING == offset ? null : packet.wrapAndApplyHeader(bytes, (int)offset, header);
    }
}
