package io.lockstep.sbe.archive;

import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.io.ByteArrayOutputStream;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Compresses or expands the events of one file. Events are fixed records of slowly changing numbers, so each word is
 * stored as its difference from an earlier one, and the result is deflated. The chain hashes do not compress. They are
 * left out, and the reader computes them. An instance is used once.
 */
final class EventCompressor
{
    private static final int TEMPLATE_OFFSET = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int TEMPLATES = 256;
    private static final int MAX_WORDS = EventStream.MAX_EVENT_LENGTH / Long.BYTES;
    /** Words 1 to 4 are the sequence number, the log position, the time and the term, which all templates share. */
    private static final int LAST_SHARED_WORD = 4;
    private static final int CHUNK_LENGTH = 64 * 1024;
    private static final int MAX_PACKED_LENGTH = 2 * EventStream.MAX_EVENT_LENGTH;
    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 1 << VARINT_BITS;

    private final long[] previous = new long[TEMPLATES * MAX_WORDS];
    private final byte[] chunk = new byte[CHUNK_LENGTH];
    private int position;
    private int limit;

    /** Appends the compressed form of verified events, each of which follows its length. */
    void compress(final DirectBuffer events, final int from, final int to, final ByteArrayOutputStream out)
    {
        final Deflater deflater = new Deflater();
        try
        {
            final byte[] deflated = new byte[CHUNK_LENGTH];
            int offset = from;
            while (!deflater.finished())
            {
                if (offset < to && deflater.needsInput())
                {
                    offset = pack(events, offset, to);
                    deflater.setInput(chunk, 0, position);
                }
                if (offset == to)
                {
                    deflater.finish();
                }
                out.write(deflated, 0, deflater.deflate(deflated));
            }
        }
        finally
        {
            deflater.end();
        }
    }

    /** Fills the chunk, and returns the offset of the first event that it lacks. */
    private int pack(final DirectBuffer events, final int from, final int to)
    {
        position = 0;
        int offset = from;
        while (offset < to && position <= CHUNK_LENGTH - MAX_PACKED_LENGTH)
        {
            final int length = events.getInt(offset, LITTLE_ENDIAN);
            offset += Integer.BYTES;
            final int template = events.getByte(offset + TEMPLATE_OFFSET) & 0xFF;
            chunk[position++] = (byte)template;
            putVarint(length);
            for (int at = 0; at < length - EventChain.HASH_LENGTH; at += Long.BYTES)
            {
                final int hashBytes = Math.max(0, at + Long.BYTES - (length - EventChain.HASH_LENGTH));
                final long word = events.getLong(offset + at, LITTLE_ENDIAN) & -1L >>> Byte.SIZE * hashBytes;
                final int slot = slot(template, at);
                final long difference = word - previous[slot];
                previous[slot] = word;
                putVarint(difference << 1 ^ difference >> Long.SIZE - 1);
            }
            offset += length;
        }
        return offset;
    }

    private static int slot(final int template, final int offset)
    {
        final int word = offset / Long.BYTES;
        return word > 0 && word <= LAST_SHARED_WORD ? word : template * MAX_WORDS + word;
    }

    private void putVarint(final long value)
    {
        long rest = value;
        for (; 0 != rest >>> VARINT_BITS; rest >>>= VARINT_BITS)
        {
            chunk[position++] = (byte)(rest | VARINT_MORE);
        }
        chunk[position++] = (byte)rest;
    }

    /**
     * Fills a range with events, each after its length. It inflates no more than fits there.
     *
     * @param firstHash the chain hash of the first event.
     * @throws DataFormatException unless the input has exactly the events that fill the range.
     */
    void expand(
        final Inflater input, final long firstHash, final MutableDirectBuffer events, final int from, final int to)
        throws DataFormatException
    {
        long hash = firstHash;
        int offset = from;
        while (offset < to)
        {
            final int template = nextByte(input);
            final long length = nextVarint(input);
            final int event = offset + Integer.BYTES;
            if (length < EventFile.MIN_EVENT_LENGTH || length > Math.min(EventStream.MAX_EVENT_LENGTH, to - event))
            {
                throw new DataFormatException("an event of " + length + " bytes does not fit at offset " + offset);
            }
            events.putInt(offset, (int)length, LITTLE_ENDIAN);
            for (int at = 0; at < length - EventChain.HASH_LENGTH; at += Long.BYTES)
            {
                final long zigZag = nextVarint(input);
                final int slot = slot(template, at);
                previous[slot] += zigZag >>> 1 ^ -(zigZag & 1);
                events.putLong(event + at, previous[slot], LITTLE_ENDIAN);
            }
            hash = from == offset ? hash : EventChain.next(hash, events, event, (int)length);
            offset = event + (int)length;
            events.putLong(offset - EventChain.HASH_LENGTH, hash, LITTLE_ENDIAN);
        }
        if (position < limit || input.inflate(chunk) > 0 || !input.finished() || input.getRemaining() > 0)
        {
            throw new DataFormatException("it does not end after its last event");
        }
    }

    private long nextVarint(final Inflater input) throws DataFormatException
    {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += VARINT_BITS)
        {
            final int part = nextByte(input);
            value |= (long)(part & VARINT_MORE - 1) << shift;
            if (part < VARINT_MORE)
            {
                return value;
            }
        }
        throw new DataFormatException("a number has more than " + Long.SIZE + " bits");
    }

    private int nextByte(final Inflater input) throws DataFormatException
    {
        if (position == limit)
        {
            position = 0;
            limit = input.inflate(chunk);
            if (0 == limit)
            {
                throw new DataFormatException("it ends before its last event");
            }
        }
        return chunk[position++] & 0xFF;
    }
}
