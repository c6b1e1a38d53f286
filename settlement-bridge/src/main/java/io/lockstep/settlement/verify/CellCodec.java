package io.lockstep.settlement.verify;

import com.datastax.oss.driver.api.core.data.ByteUtils;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

/**
 * Normalises, hashes and packs column values for comparison. A normalised value is null, a Long, a String, or a
 * BigInteger beyond 64 bits; a timestamp is a Long of milliseconds, and a blob is a String of hex digits. A range of
 * events has millions of rows, so each row is packed into a few dozen bytes.
 */
final class CellCodec
{
    private static final byte NULL = 0;
    private static final byte NUMBER = 1;
    private static final byte TEXT = 2;
    private static final byte BIG_NUMBER = 3;
    private static final int VARINT_BITS = 7;
    private static final int VARINT_MASK = 0x7F;
    private static final int VARINT_MORE = 0x80;

    private CellCodec()
    {
    }

    static Object normalise(final Object value)
    {
        if (null == value || value instanceof Long)
        {
            return value;
        }
        if (value instanceof BigInteger big && big.bitLength() >= Long.SIZE)
        {
            return big;
        }
        if (value instanceof ByteBuffer blob)
        {
            return ByteUtils.toHexString(blob);
        }
        if (value instanceof Number number)
        {
            return number.longValue();
        }
        return value instanceof Instant time ? (Object)time.toEpochMilli() : value.toString();
    }

    /** A 64-bit hash of the first {@code count} normalised values. */
    static long hash(final Object[] values, final int count)
    {
        long hash = 0x9E3779B97F4A7C15L;
        for (int i = 0; i < count; i++)
        {
            if (values[i] instanceof Long number)
            {
                hash = mix(hash, number);
            }
            else
            {
                final String text = String.valueOf(values[i]);
                hash = mix(hash, ~text.length());
                for (int c = 0; c < text.length(); c++)
                {
                    hash = mix(hash, text.charAt(c));
                }
            }
        }
        return hash;
    }

    private static long mix(final long before, final long value)
    {
        long hash = (before ^ value) * 0xFF51AFD7ED558CCDL;
        hash = (hash ^ hash >>> 32) * 0xC4CEB9FE1A85EC53L;
        return hash ^ hash >>> 29;
    }

    static byte[] pack(final Object[] values, final ByteBuffer scratch)
    {
        scratch.clear();
        for (final Object value : values)
        {
            if (null == value)
            {
                scratch.put(NULL);
            }
            else if (value instanceof Long number)
            {
                putVarint(scratch.put(NUMBER), number);
            }
            else
            {
                final byte[] text = value.toString().getBytes(StandardCharsets.UTF_8);
                putVarint(scratch.put(value instanceof BigInteger ? BIG_NUMBER : TEXT), text.length);
                scratch.put(text);
            }
        }
        return Arrays.copyOf(scratch.array(), scratch.position());
    }

    static Object[] unpack(final byte[] packed, final int count)
    {
        final ByteBuffer in = ByteBuffer.wrap(packed);
        final Object[] values = new Object[count];
        for (int i = 0; i < count; i++)
        {
            final byte type = in.get();
            if (NUMBER == type)
            {
                values[i] = varint(in);
            }
            else if (NULL != type)
            {
                final int length = (int)varint(in);
                final String text = new String(packed, in.position(), length, StandardCharsets.UTF_8);
                in.position(in.position() + length);
                values[i] = BIG_NUMBER == type ? new BigInteger(text) : text;
            }
        }
        return values;
    }

    private static void putVarint(final ByteBuffer out, final long value)
    {
        long zigzag = value << 1 ^ value >> Long.SIZE - 1;
        while (0 != zigzag >>> VARINT_BITS)
        {
            out.put((byte)(zigzag | VARINT_MORE));
            zigzag >>>= VARINT_BITS;
        }
        out.put((byte)zigzag);
    }

    private static long varint(final ByteBuffer in)
    {
        long zigzag = 0;
        for (int shift = 0; true; shift += VARINT_BITS)
        {
            final byte next = in.get();
            zigzag |= (long)(next & VARINT_MASK) << shift;
            if (next >= 0)
            {
                return zigzag >>> 1 ^ -(zigzag & 1);
            }
        }
    }
}
