package io.lockstep.service.codec;

import io.lockstep.core.types.ApiKeyState;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Copies the sealed bytes of an API key between the wire and the core, without allocating. */
public final class SealedFields
{
    private SealedFields()
    {
    }

    /** Reads nothing if the length is out of range. The core rejects such a key. */
    public static void get(final DirectBuffer buffer, final int index, final int length, final ApiKeyState key)
    {
        key.sealedLength = length;
        if (length <= ApiKeyState.MAX_SEALED_LENGTH)
        {
            for (int i = 0; i < length; i++)
            {
                final int shift = i % Long.BYTES * Byte.SIZE;
                final long earlier = 0 == shift ? 0 : key.sealed[i / Long.BYTES];
                key.sealed[i / Long.BYTES] = earlier | (buffer.getByte(index + i) & 0xFFL) << shift;
            }
        }
    }

    /** Writes the sealed bytes, and pads them with zeros to the field's length. */
    public static void put(final MutableDirectBuffer buffer, final int index, final int length, final ApiKeyState key)
    {
        for (int i = 0; i < length; i++)
        {
            final long word = i < key.sealedLength ? key.sealed[i / Long.BYTES] : 0;
            buffer.putByte(index + i, (byte)(word >>> i % Long.BYTES * Byte.SIZE));
        }
    }
}
