package io.lockstep.gateway.report;

/** Leaves out zero bytes, which are most of a report. A mask before each eight bytes marks the others. Stateless. */
final class ZeroPacker
{
    private ZeroPacker()
    {
    }

    static int maxPackedLength(final int length)
    {
        return length + length / Byte.SIZE + 1;
    }

    /** Returns the offset after the packed bytes. */
    static int pack(final byte[] source, final int length, final byte[] target, final int offset)
    {
        int end = offset;
        for (int word = 0; word < length; word += Byte.SIZE)
        {
            final int maskOffset = end++;
            int mask = 0;
            for (int i = 0, count = Math.min(Byte.SIZE, length - word); i < count; i++)
            {
                final byte value = source[word + i];
                final int isSet = (value | -value) >>> Integer.SIZE - 1;
                target[end] = value;
                end += isSet;
                mask |= isSet << i;
            }
            target[maskOffset] = (byte)mask;
        }
        return end;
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
