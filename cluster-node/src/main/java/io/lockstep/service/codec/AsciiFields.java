package io.lockstep.service.codec;

import io.lockstep.core.types.Code16;
import io.lockstep.core.types.Name;
import io.lockstep.core.types.RequestId;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.UnsafeApi;

import java.nio.ByteOrder;

/** Copies fixed-length ASCII fields between the wire and the core, eight bytes at a time and without allocating. */
public final class AsciiFields
{
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private AsciiFields()
    {
    }

    public static void get(final DirectBuffer buffer, final int index, final RequestId id)
    {
        id.set(
            buffer.getLong(index, ORDER),
            buffer.getLong(index + 8, ORDER),
            buffer.getLong(index + 16, ORDER),
            buffer.getLong(index + 24, ORDER),
            buffer.getInt(index + 32, ORDER));
    }

    public static void put(final MutableDirectBuffer buffer, final int index, final RequestId id)
    {
        buffer.putLong(index, id.word0(), ORDER);
        buffer.putLong(index + 8, id.word1(), ORDER);
        buffer.putLong(index + 16, id.word2(), ORDER);
        buffer.putLong(index + 24, id.word3(), ORDER);
        buffer.putInt(index + 32, id.word4(), ORDER);
    }

    /** Writes an id off-heap, without bounds checks. */
    public static void put(final long address, final RequestId id)
    {
        UnsafeApi.putLongUnaligned(null, address, id.word0(), false);
        UnsafeApi.putLongUnaligned(null, address + 8, id.word1(), false);
        UnsafeApi.putLongUnaligned(null, address + 16, id.word2(), false);
        UnsafeApi.putLongUnaligned(null, address + 24, id.word3(), false);
        UnsafeApi.putIntUnaligned(null, address + 32, id.word4(), false);
    }

    public static void get(final DirectBuffer buffer, final int index, final Name name)
    {
        for (int i = 0; i < Name.WORDS; i++)
        {
            name.word(i, buffer.getLong(index + i * Long.BYTES, ORDER));
        }
    }

    public static void put(final MutableDirectBuffer buffer, final int index, final Name name)
    {
        for (int i = 0; i < Name.WORDS; i++)
        {
            buffer.putLong(index + i * Long.BYTES, name.word(i), ORDER);
        }
    }

    public static Code16 getCode(final DirectBuffer buffer, final int index)
    {
        return new Code16(buffer.getLong(index, ORDER), buffer.getLong(index + 8, ORDER));
    }

    public static void put(final MutableDirectBuffer buffer, final int index, final Code16 code)
    {
        buffer.putLong(index, code.word0(), ORDER);
        buffer.putLong(index + 8, code.word1(), ORDER);
    }
}
