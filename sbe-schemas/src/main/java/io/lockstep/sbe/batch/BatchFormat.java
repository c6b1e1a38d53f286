package io.lockstep.sbe.batch;

import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.common.GroupSizeEncodingEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** The limits and the layout that CommandBatch and ReplyBatch share. */
public final class BatchFormat
{
    /** The most messages in a batch. */
    public static final int MAX_MESSAGES = 128;
    /** The longest batch in bytes. With its envelopes it fits Aeron's smallest term, and a datagram of 8 KiB. */
    public static final int MAX_LENGTH = 8_000;
    /** The longest message in a batch, in bytes before packing. */
    public static final int MAX_MESSAGE_LENGTH = 2_048;
    /** The most bytes to which a packed batch expands. Each message counts with its {@link #paddedLength}. */
    public static final int MAX_UNPACKED_LENGTH = 32 * 1024;

    static final int PACKING_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + CommandBatchEncoder.packingEncodingOffset();
    static final int GROUP_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + CommandBatchEncoder.BLOCK_LENGTH;
    static final int COUNT_OFFSET = GROUP_OFFSET + GroupSizeEncodingEncoder.numInGroupEncodingOffset();
    static final int ENTRIES_OFFSET = GROUP_OFFSET + GroupSizeEncodingEncoder.ENCODED_LENGTH;
    /** Each entry begins with the length of its data. */
    static final int ENTRY_HEADER_LENGTH = Short.BYTES;
    /** Packed data begins with the message's length, and the distance to its reference. */
    static final int PACKED_HEADER_LENGTH = Short.BYTES + Byte.BYTES;
    /** One control byte describes two words. */
    static final int PAIR_LENGTH = 2 * Long.BYTES;
    /**
     * The buffer of unpacked messages ends with zeros. They serve as the reference for a message that has no earlier
     * one.
     */
    static final int ZEROS_OFFSET = MAX_UNPACKED_LENGTH;
    static final int UNPACKED_CAPACITY = ZEROS_OFFSET + MAX_MESSAGE_LENGTH;

    private BatchFormat()
    {
    }

    /** Whether a message has the header of this template of the client protocol. */
    public static boolean hasTemplate(
        final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= MessageHeaderDecoder.ENCODED_LENGTH &&
            (CommandBatchEncoder.SCHEMA_ID << Short.SIZE | templateId) ==
            buffer.getInt(offset + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
    }

    static UnsafeBuffer offHeap(final int capacity)
    {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(capacity));
    }

    /** Reads a word without a bounds check, which would double the cost of packing. */
    static long getWord(final long address)
    {
        return UnsafeApi.getLongUnaligned(null, address, false);
    }

    /** Writes a word without a bounds check. */
    static void putWord(final long address, final long word)
    {
        UnsafeApi.putLongUnaligned(null, address, word, false);
    }

    /** A message's length, rounded up to whole pairs of words. */
    public static int paddedLength(final int length)
    {
        return length + PAIR_LENGTH - 1 & -PAIR_LENGTH;
    }
}
