package io.lockstep.settlement.export;

import io.lockstep.client.event.EventView;
import org.agrona.DirectBuffer;

/** A flyweight over one replayed event, valid until the next event. Single-threaded. */
public final class RecordedEvent
{
    private final EventView view = new EventView();
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private long chainHash;

    /**
     * @param eventOffset of the SBE message header.
     * @param eventLength including the chain hash.
     */
    public RecordedEvent wrap(
        final DirectBuffer source, final int eventOffset, final int eventLength, final long hash)
    {
        buffer = source;
        offset = eventOffset;
        length = eventLength;
        chainHash = hash;
        view.wrap(source, eventOffset);
        return this;
    }

    public EventView view()
    {
        return view;
    }

    /** Returns the chain hash, unsigned. */
    public long chainHash()
    {
        return chainHash;
    }

    /** Returns a copy of the encoded event. */
    public byte[] bytes()
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
