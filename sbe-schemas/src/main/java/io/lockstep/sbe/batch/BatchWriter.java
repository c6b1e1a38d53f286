package io.lockstep.sbe.batch;

import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.lockstep.sbe.batch.BatchFormat.COUNT_OFFSET;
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

/** Gathers messages into a CommandBatch or a ReplyBatch. Allocation-free, not thread-safe. */
public final class BatchWriter
{
    /** How many messages back to search for a reference message. Messages of the same type have the same length. */
    private static final int MAX_DISTANCE = 8;

    /** A message is packed before it is known to fit, so there is room for one beyond the limit. */
    private final UnsafeBuffer encoded = offHeap(MAX_LENGTH + 2 * MAX_MESSAGE_LENGTH);
    private final UnsafeBuffer unpacked = offHeap(UNPACKED_CAPACITY);
    private final int[] offsets = new int[MAX_MESSAGES];
    private final int[] lengths = new int[MAX_MESSAGES];
    private boolean isPacked;
    private int maxLength;
    private int count;
    private int encodedLength;
    private int unpackedLength;

    /** @param templateId that of CommandBatch or of ReplyBatch. */
    public BatchWriter(final int templateId)
    {
        new MessageHeaderEncoder().wrap(encoded, 0).blockLength(CommandBatchEncoder.BLOCK_LENGTH)
            .templateId(templateId).schemaId(CommandBatchEncoder.SCHEMA_ID).version(0);
        begin(Packing.NONE, MAX_LENGTH);
    }

    /**
     * Drops all messages, and sets the form of the next batches.
     *
     * @param maxLength in bytes; at most {@link BatchFormat#MAX_LENGTH} are used.
     */
    public void begin(final Packing packing, final int maxLength)
    {
        isPacked = Packing.XOR == packing;
        this.maxLength = Math.min(maxLength, MAX_LENGTH);
        encoded.putByte(PACKING_OFFSET, (byte)packing.value());
        clear();
    }

    /** Drops all messages. */
    public void clear()
    {
        count = 0;
        encodedLength = ENTRIES_OFFSET;
        unpackedLength = 0;
    }

    /** Returns false, and changes nothing, if the message does not fit. It may not even fit an empty batch. */
    public boolean add(final DirectBuffer buffer, final int offset, final int length)
    {
        final int paddedLength = BatchFormat.paddedLength(length);
        if (MAX_MESSAGES == count || length < 1 || length > MAX_MESSAGE_LENGTH ||
            unpackedLength + paddedLength > MAX_UNPACKED_LENGTH)
        {
            return false;
        }
        final int data = encodedLength + ENTRY_HEADER_LENGTH;
        if (isPacked || 0 == count)
        {
            putWord(unpacked.addressOffset() + unpackedLength + paddedLength - PAIR_LENGTH, 0L);
            putWord(unpacked.addressOffset() + unpackedLength + paddedLength - Long.BYTES, 0L);
            unpacked.putBytes(unpackedLength, buffer, offset, length);
        }
        final int end = isPacked ? pack(data, length, paddedLength) : data + length;
        if (end > maxLength)
        {
            return false;
        }
        if (!isPacked)
        {
            encoded.putBytes(data, buffer, offset, length);
        }
        encoded.putShort(encodedLength, (short)(end - data), LITTLE_ENDIAN);
        offsets[count] = unpackedLength;
        lengths[count++] = length;
        encodedLength = end;
        unpackedLength += paddedLength;
        return true;
    }

    /** Returns the end of the packed data. {@link #add} has checked that both buffers have room. */
    private int pack(final int data, final int length, final int paddedLength)
    {
        final int distance = distanceToReference(length);
        final int reference = 0 == distance ? ZEROS_OFFSET : offsets[count - distance];
        putWord(encoded.addressOffset() + data, distance << Short.SIZE | length);
        final long message = unpacked.addressOffset() + unpackedLength;
        final long start = encoded.addressOffset();
        return (int)(packPairs(
            message, reference - unpackedLength, paddedLength, start + data + PACKED_HEADER_LENGTH) - start);
    }

    /** Works on addresses, which take half the instructions of an array and an index. Returns the end address. */
    private static long packPairs(final long message, final long toReference, final int length, final long target)
    {
        long at = target;
        for (long word = message, end = message + length; word != end; word += PAIR_LENGTH)
        {
            final long firstXor = getWord(word) ^ getWord(word + toReference);
            final long secondXor = getWord(word + Long.BYTES) ^ getWord(word + toReference + Long.BYTES);
            if (0 == (firstXor | secondXor))
            {
                putWord(at++, 0);
                continue;
            }
            // Rotate the sign bit to the bottom. SBE's null differs from a small value in that bit, and then packs into
            // few bytes.
            final long first = Long.rotateLeft(firstXor, 1);
            final long second = Long.rotateLeft(secondXor, 1);
            final long firstLength = significantBytes(first);
            final long secondLength = significantBytes(second);
            putWord(at, secondLength << 4 | firstLength);
            putWord(at + 1, first);
            at += 1 + firstLength;
            putWord(at, second);
            at += secondLength;
        }
        return at;
    }

    private static int significantBytes(final long word)
    {
        return Long.BYTES - (Long.numberOfLeadingZeros(word) >>> 3);
    }

    private int distanceToReference(final int length)
    {
        for (int distance = 1, last = Math.min(count, MAX_DISTANCE); distance <= last; distance++)
        {
            if (length == lengths[count - distance])
            {
                return distance;
            }
        }
        return 0;
    }

    /** The number of messages in the batch. */
    public int count()
    {
        return count;
    }

    /** Holds what to send, from offset 0: the batch, or its message alone if it has exactly one. */
    public DirectBuffer buffer()
    {
        encoded.putShort(COUNT_OFFSET, (short)count, LITTLE_ENDIAN);
        return 1 == count ? unpacked : encoded;
    }

    /** The length in bytes of what {@link #buffer()} holds. */
    public int length()
    {
        return 1 == count ? lengths[0] : encodedLength;
    }
}
