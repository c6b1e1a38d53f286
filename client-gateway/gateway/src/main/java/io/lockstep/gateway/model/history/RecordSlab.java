package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * Stores serialized records in reusable slots of a fixed size. History entries survive young collections, so as objects
 * they would fill the old generation, and each full collection would have to mark them. A long record takes a chain of
 * slots. The slab never shrinks. Not thread-safe.
 */
public final class RecordSlab
{
    private static final int CHUNK_BITS = 9;
    private static final int CHUNK_MASK = (1 << CHUNK_BITS) - 1;
    /**
     * Each slot begins with a link: the record's next slot, or in its last slot the bitwise complement of the number of
     * bytes used.
     */
    private static final int LINK_LENGTH = Integer.BYTES;
    private static final int NO_SLOT = -1;

    private final int payloadLength;
    private final int slotLength;
    private UnsafeBuffer[] chunks = new UnsafeBuffer[1];
    private int slotCount;
    private int firstFreeSlot = NO_SLOT;

    /** @param payloadLength the bytes of a record that fit in one slot. */
    public RecordSlab(final int payloadLength)
    {
        this.payloadLength = payloadLength;
        this.slotLength = LINK_LENGTH + payloadLength;
    }

    /** Includes the free slots. */
    public long heapBytes()
    {
        return (long)slotCount * slotLength;
    }

    /** Copies what has been written to the image. Returns the record's first slot. */
    public int add(final ModelSerializer record)
    {
        final int first = claim();
        int slot = first;
        for (int offset = 0; slot >= 0; offset += payloadLength)
        {
            final int rest = record.length() - offset;
            final int link = rest > payloadLength ? claim() : ~rest;
            chunkOf(slot).putBytes(indexOf(slot, 0), record.array(), offset, Math.min(rest, payloadLength));
            link(slot, link);
            slot = link;
        }
        return first;
    }

    /** Overwrites the first slot with that of a record of the same length. */
    public void replaceFirstSlot(final int first, final ModelSerializer record)
    {
        chunkOf(first).putBytes(indexOf(first, 0), record.array(), 0, Math.min(record.length(), payloadLength));
    }

    public void free(final int first)
    {
        int slot = first;
        while (slot >= 0)
        {
            final int next = linkOf(slot);
            link(slot, firstFreeSlot);
            firstFreeSlot = slot;
            slot = next;
        }
    }

    /** Appends the record to an image that is being written. */
    public void copy(final int first, final ModelSerializer image)
    {
        for (int slot = first; slot >= 0; slot = linkOf(slot))
        {
            final int link = linkOf(slot);
            image.append(chunkOf(slot), indexOf(slot, 0), link < 0 ? ~link : payloadLength);
        }
    }

    /** Returns an image that reads the record. It is valid until the record is freed. */
    public ModelSerializer reader(final int first)
    {
        if (linkOf(first) < 0)
        {
            return ModelSerializer.of(chunkOf(first).byteArray(), indexOf(first, 0), ~linkOf(first));
        }
        final ModelSerializer joined = ModelSerializer.empty();
        copy(first, joined);
        return joined.reader();
    }

    /** Reads a field of the record's first slot. */
    public long getLong(final int first, final int offset)
    {
        return chunkOf(first).getLong(indexOf(first, offset));
    }

    /** Reads a field of the record's first slot. */
    public int getInt(final int first, final int offset)
    {
        return chunkOf(first).getInt(indexOf(first, offset));
    }

    /** Reads a field of the record's first slot. */
    public short getShort(final int first, final int offset)
    {
        return chunkOf(first).getShort(indexOf(first, offset));
    }

    /** Reads a field of the record's first slot. */
    public void getBytes(final int first, final int offset, final byte[] target, final int length)
    {
        chunkOf(first).getBytes(indexOf(first, offset), target, 0, length);
    }

    private int claim()
    {
        if (NO_SLOT != firstFreeSlot)
        {
            final int slot = firstFreeSlot;
            firstFreeSlot = linkOf(slot);
            return slot;
        }
        if (0 == (slotCount & CHUNK_MASK))
        {
            final int chunk = slotCount >>> CHUNK_BITS;
            if (chunk == chunks.length)
            {
                chunks = Arrays.copyOf(chunks, 2 * chunk);
            }
            chunks[chunk] = new UnsafeBuffer(new byte[slotLength << CHUNK_BITS]);
        }
        return slotCount++;
    }

    private UnsafeBuffer chunkOf(final int slot)
    {
        return chunks[slot >>> CHUNK_BITS];
    }

    private int indexOf(final int slot, final int offset)
    {
        return (slot & CHUNK_MASK) * slotLength + LINK_LENGTH + offset;
    }

    private int linkOf(final int slot)
    {
        return getInt(slot, -LINK_LENGTH);
    }

    private void link(final int slot, final int link)
    {
        chunkOf(slot).putInt(indexOf(slot, -LINK_LENGTH), link);
    }
}
