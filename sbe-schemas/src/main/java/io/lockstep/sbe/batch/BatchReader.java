package io.lockstep.sbe.batch;

import io.lockstep.sbe.client.CommandBatchDecoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.common.GroupSizeEncodingDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Objects;

import static io.lockstep.sbe.batch.BatchFormat.ENTRIES_OFFSET;
import static io.lockstep.sbe.batch.BatchFormat.ENTRY_HEADER_LENGTH;
import static io.lockstep.sbe.batch.BatchFormat.MAX_LENGTH;
import static io.lockstep.sbe.batch.BatchFormat.MAX_MESSAGES;
import static io.lockstep.sbe.batch.BatchFormat.MAX_MESSAGE_LENGTH;
import static io.lockstep.sbe.batch.BatchFormat.MAX_UNPACKED_LENGTH;
import static io.lockstep.sbe.batch.BatchFormat.PACKED_HEADER_LENGTH;
import static io.lockstep.sbe.batch.BatchFormat.PACKING_OFFSET;
import static io.lockstep.sbe.batch.BatchFormat.PAIR_LENGTH;
import static io.lockstep.sbe.batch.BatchFormat.UNPACKED_CAPACITY;
import static io.lockstep.sbe.batch.BatchFormat.ZEROS_OFFSET;
import static io.lockstep.sbe.batch.BatchFormat.getWord;
import static io.lockstep.sbe.batch.BatchFormat.offHeap;
import static io.lockstep.sbe.batch.BatchFormat.putWord;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Checks a whole CommandBatch or ReplyBatch, and then gives its messages. The input may be anything. The result depends
 * on nothing but that input, because every node must read the same commands. Allocation-free, not thread-safe.
 */
public final class BatchReader
{
    private static final int NIBBLE_COUNT = 16;

    /** Words are read whole, so there is room for a pair beyond the limit. Those bytes are masked. */
    private final UnsafeBuffer encoded = offHeap(MAX_LENGTH + PAIR_LENGTH + 1);
    private final UnsafeBuffer unpacked = offHeap(UNPACKED_CAPACITY);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GroupSizeEncodingDecoder group = new GroupSizeEncodingDecoder();
    private final int[] offsets = new int[MAX_MESSAGES];
    private final int[] lengths = new int[MAX_MESSAGES];
    private DirectBuffer messages;
    private boolean isPacked;
    private int count;

    /** Returns false if the batch is malformed or beyond a limit. The caller has checked its template. */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length)
    {
        count = 0;
        if (length < ENTRIES_OFFSET || length > MAX_LENGTH)
        {
            return false;
        }
        final int blockLength = header.wrap(buffer, offset).blockLength();
        final int entries = ENTRIES_OFFSET + blockLength - CommandBatchDecoder.BLOCK_LENGTH;
        final int packing = buffer.getByte(offset + PACKING_OFFSET);
        isPacked = Packing.XOR.value() == packing;
        if (0 != header.version() || entries < ENTRIES_OFFSET || entries > length ||
            !isPacked && Packing.NONE.value() != packing)
        {
            return false;
        }
        final int size = group.wrap(buffer, offset + entries - GroupSizeEncodingDecoder.ENCODED_LENGTH).numInGroup();
        if (0 != group.blockLength() || size > MAX_MESSAGES ||
            !findEntries(buffer, offset + entries, offset + length, size) ||
            isPacked && !unpackAll(buffer, offset, length, size))
        {
            return false;
        }
        messages = isPacked ? unpacked : buffer;
        count = size;
        return true;
    }

    private boolean findEntries(final DirectBuffer buffer, final int first, final int limit, final int size)
    {
        int at = first;
        for (int i = 0; i < size; i++)
        {
            if (limit - at < ENTRY_HEADER_LENGTH)
            {
                return false;
            }
            final int length = buffer.getShort(at, LITTLE_ENDIAN) & 0xFFFF;
            if (0 == length || !isPacked && length > MAX_MESSAGE_LENGTH)
            {
                return false;
            }
            offsets[i] = at + ENTRY_HEADER_LENGTH;
            lengths[i] = length;
            at += ENTRY_HEADER_LENGTH + length;
        }
        return at == limit;
    }

    /** Replaces each entry's place with that of its unpacked message. */
    private boolean unpackAll(final DirectBuffer buffer, final int offset, final int length, final int size)
    {
        encoded.putBytes(0, buffer, offset, length);
        int message = 0;
        for (int i = 0; i < size; i++)
        {
            final int data = offsets[i] - offset;
            final int limit = data + lengths[i];
            final int packedHeader = (int)getWord(encoded.addressOffset() + data);
            final int messageLength = packedHeader & 0xFFFF;
            final int distance = packedHeader >>> Short.SIZE & 0xFF;
            final int paddedLength = BatchFormat.paddedLength(messageLength);
            if (lengths[i] < PACKED_HEADER_LENGTH || 0 == messageLength || messageLength > MAX_MESSAGE_LENGTH ||
                message + paddedLength > MAX_UNPACKED_LENGTH || distance > i ||
                0 != distance && messageLength != lengths[i - distance])
            {
                return false;
            }
            final int reference = 0 == distance ? ZEROS_OFFSET : offsets[i - distance];
            if (!unpack(data + PACKED_HEADER_LENGTH, limit, message, reference, paddedLength))
            {
                return false;
            }
            offsets[i] = message;
            lengths[i] = messageLength;
            message += paddedLength;
        }
        return true;
    }

    /** Returns false unless the packed data is valid, and ends exactly at the limit. */
    private boolean unpack(
        final int data, final int limit, final int message, final int reference, final int paddedLength)
    {
        // These checks, with the limit test in the loop, keep the unchecked word accesses inside their buffers.
        Objects.checkFromIndexSize(message, paddedLength, MAX_UNPACKED_LENGTH);
        Objects.checkFromIndexSize(reference, paddedLength, UNPACKED_CAPACITY);
        Objects.checkIndex(limit + PAIR_LENGTH, encoded.capacity());
        final long end = encoded.addressOffset() + limit;
        final long toReference = reference - message;
        long at = encoded.addressOffset() + data;
        for (long word = unpacked.addressOffset() + message, last = word + paddedLength; word != last;
            word += PAIR_LENGTH)
        {
            if (at >= end)
            {
                return false;
            }
            final int control = UnsafeApi.getByte(at++);
            long first = getWord(word + toReference);
            long second = getWord(word + toReference + Long.BYTES);
            if (0 != control)
            {
                final int firstLength = control & NIBBLE_COUNT - 1;
                final int secondLength = control >>> 4 & NIBBLE_COUNT - 1;
                if (firstLength > Long.BYTES || secondLength > Long.BYTES)
                {
                    return false;
                }
                first ^= difference(at, firstLength);
                second ^= difference(at + firstLength, secondLength);
                at += firstLength + secondLength;
            }
            putWord(word, first);
            putWord(word + Long.BYTES, second);
        }
        return at == end;
    }

    private static long difference(final long at, final int length)
    {
        // Shift twice, because Java treats a shift by 64 bits as a shift by 0.
        return Long.rotateRight(getWord(at) & ~(-1L << 4 * length << 4 * length), 1);
    }

    /** The form of the last valid batch. */
    public Packing packing()
    {
        return isPacked ? Packing.XOR : Packing.NONE;
    }

    /** The number of messages; 0 after a malformed batch. */
    public int count()
    {
        return count;
    }

    /** Holds all messages, until the next batch. */
    public DirectBuffer buffer()
    {
        return messages;
    }

    public int offset(final int index)
    {
        return offsets[index];
    }

    public int length(final int index)
    {
        return lengths[index];
    }
}
