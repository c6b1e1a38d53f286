package io.lockstep.gateway.report;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Compresses by omitting zero bytes, which make up most of a report. Each group of eight bytes is preceded by a bit
 * mask of its non-zero bytes. Stateless.
 */
final class ZeroPacker
{
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BITS = 0x7F7F_7F7F_7F7F_7F7FL;
    /** Multiplying by this gathers the top bits of all eight bytes into the top byte of the product. */
    private static final long GATHERING_FACTOR = 0x0002_0408_1020_4081L;

    private ZeroPacker()
    {
    }

    /**
     * The buffer size that {@link #pack} needs. It includes one extra word, because packing may write past the end of
     * its result.
     */
    static int maxPackedLength(final int length)
    {
        return length + length / Byte.SIZE + 1 + Long.BYTES;
    }

    /** Returns the offset after the packed bytes. */
    static int pack(final byte[] source, final int length, final byte[] target, final int offset)
    {
        int end = offset;
        for (int at = 0; at < length; at += Long.BYTES)
        {
            final long word = at + Long.BYTES <= length ? (long)WORDS.get(source, at) : lastWord(source, at, length);
            final long topBits = ((word & LOW_BITS) + LOW_BITS | word) & ~LOW_BITS;
            int mask = (int)(topBits * GATHERING_FACTOR >>> Long.SIZE - Byte.SIZE);
            target[end++] = (byte)mask;
            while (0 != mask)
            {
                // One write copies a run of bytes, and the carry of the addition clears that run's bits.
                final int rest = mask & mask + (mask & -mask);
                WORDS.set(target, end, word >>> Byte.SIZE * Integer.numberOfTrailingZeros(mask));
                end += Integer.bitCount(mask ^ rest);
                mask = rest;
            }
        }
        return end;
    }

    private static long lastWord(final byte[] source, final int offset, final int length)
    {
        long word = 0;
        for (int at = length - 1; at >= offset; at--)
        {
            word = word << Byte.SIZE | source[at] & 0xFF;
        }
        return word;
    }

    /** The result is padded with zeros to a multiple of eight bytes. */
    static byte[] unpack(final byte[] source, final int offset, final int end)
    {
        int length = 0;
        for (int at = offset; at < end; at += 1 + Integer.bitCount(source[at] & 0xFF))
        {
            length += Byte.SIZE;
        }
        final byte[] target = new byte[length];
        for (int at = offset, word = 0; at < end; word += Byte.SIZE)
        {
            for (int mask = source[at++] & 0xFF; 0 != mask; mask &= mask - 1)
            {
                target[word + Integer.numberOfTrailingZeros(mask)] = source[at++];
            }
        }
        return target;
    }
}
