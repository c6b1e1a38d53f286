package io.lockstep.projection.compact;

import io.lockstep.sbe.common.MessageHeaderDecoder;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Compresses events. Each 64-bit word is stored as its difference from the same word of the previous event of that
 * template. Events are fixed records of slowly changing numbers, so this needs no library, and equal events always
 * give equal bytes. Single-threaded and reused.
 */
final class EventPacker
{
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int TEMPLATE = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int TEMPLATES = 256;
    private static final int NIBBLE = 4;
    private static final byte[] NONE = {};

    private final byte[][] previous = new byte[TEMPLATES][];
    private byte[] out = new byte[1 << 16];
    private int length;

    EventPacker begin()
    {
        Arrays.fill(previous, NONE);
        length = 0;
        return this;
    }

    EventPacker put(final long number)
    {
        WORD.set(out, length, number);
        length += Long.BYTES;
        return this;
    }

    EventPacker put(final List<byte[]> events)
    {
        events.forEach(this::put);
        return this;
    }

    CompactRow row(final CompactKey key, final long eventSeq, final long timeNs)
    {
        return CompactRow.of(key, eventSeq, timeNs, out, length);
    }

    private void put(final byte[] event)
    {
        if (length + 2 * event.length + 4 * Long.BYTES > out.length)
        {
            out = Arrays.copyOf(out, 2 * (out.length + event.length));
        }
        final byte[] before = previous[event[TEMPLATE] & 0xFF];
        previous[event[TEMPLATE] & 0xFF] = event;
        out[length++] = event[TEMPLATE];
        out[length++] = (byte)event.length;
        out[length++] = (byte)(event.length >>> Byte.SIZE);
        for (int at = 0; at < event.length; at += 2 * Long.BYTES)
        {
            final int sizesAt = length++;
            final int first = putDifference(word(event, at) - word(before, at));
            final int secondAt = at + Long.BYTES;
            final int second = putDifference(word(event, secondAt) - word(before, secondAt));
            out[sizesAt] = (byte)(first | second << NIBBLE);
        }
    }

    private int putDifference(final long difference)
    {
        final long zigZag = difference << 1 ^ difference >> (Long.SIZE - 1);
        final int size = Long.BYTES - Long.numberOfLeadingZeros(zigZag) / Byte.SIZE;
        WORD.set(out, length, zigZag);
        length += size;
        return size;
    }

    /** Bytes beyond the end count as 0. */
    private static long word(final byte[] bytes, final int at)
    {
        if (at + Long.BYTES <= bytes.length)
        {
            return (long)WORD.get(bytes, at);
        }
        long word = 0;
        for (int i = bytes.length - 1; i >= at; i--)
        {
            word = word << Byte.SIZE | bytes[i] & 0xFF;
        }
        return word;
    }

    static List<byte[]> unpack(final byte[] data, final int from, final int end)
    {
        final List<byte[]> events = new ArrayList<>();
        final byte[][] previous = new byte[TEMPLATES][];
        int next = from;
        while (next < end)
        {
            final int template = data[next] & 0xFF;
            final byte[] before = null == previous[template] ? NONE : previous[template];
            final byte[] event = new byte[data[next + 1] & 0xFF | (data[next + 2] & 0xFF) << Byte.SIZE];
            next += 3;
            for (int pair = 0; pair < event.length; pair += 2 * Long.BYTES)
            {
                int sizes = data[next++] & 0xFF;
                for (int at = pair; at < pair + 2 * Long.BYTES; at += Long.BYTES, sizes >>>= NIBBLE)
                {
                    final int size = sizes & 0xF;
                    final long zigZag = 0 == size ? 0 : word(data, next) & -1L >>> (Long.SIZE - Byte.SIZE * size);
                    next += size;
                    setWord(event, at, word(before, at) + (zigZag >>> 1 ^ -(zigZag & 1)));
                }
            }
            previous[template] = event;
            events.add(event);
        }
        return events;
    }

    private static void setWord(final byte[] bytes, final int at, final long word)
    {
        if (at + Long.BYTES <= bytes.length)
        {
            WORD.set(bytes, at, word);
        }
        else
        {
            for (int i = at; i < bytes.length; i++)
            {
                bytes[i] = (byte)(word >>> Byte.SIZE * (i - at));
            }
        }
    }
}
