package io.lockstep.sbe.proof;

import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * The key of one session, which computes the tags of its commands with SipHash-2-4. HMAC-SHA256 would cost more than
 * matching an order, and the JDK's allocates. Immutable and allocation-free.
 */
public final class SessionKey
{
    /** The length of a key in bytes. */
    public static final int LENGTH = 16;

    private static final int COMPRESSION_ROUNDS = 2;
    /** The finalisation's four rounds are those of two words of zeros. */
    private static final int FINALISATION_WORDS = 2;
    /** The session id and the counter precede the command. */
    private static final int PREFIX_WORDS = 2;

    private final long k0;
    private final long k1;

    /** @param key at least {@value #LENGTH} bytes; further ones are ignored. */
    public SessionKey(final byte[] key)
    {
        final DirectBuffer buffer = new UnsafeBuffer(key);
        k0 = buffer.getLong(0, ByteOrder.LITTLE_ENDIAN);
        k1 = buffer.getLong(Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the SipHash-2-4 of the session id, the counter and the command. Both numbers are little-endian. */
    public long tag(
        final long sessionId, final long counter, final DirectBuffer command, final int offset, final int length)
    {
        long v0 = k0 ^ 0x736f6d6570736575L;
        long v1 = k1 ^ 0x646f72616e646f6dL;
        long v2 = k0 ^ 0x6c7967656e657261L;
        long v3 = k1 ^ 0x7465646279746573L;
        final int lastWord = length / Long.BYTES;
        command.boundsCheck(offset, length);
        final byte[] array = command.byteArray();
        final long start = command.addressOffset() + offset;
        // One loop handles all words, because each gets the same rounds. The rounds are thus written once and unrolled,
        // and the state stays in registers.
        for (int i = -PREFIX_WORDS; i <= lastWord + FINALISATION_WORDS; i++)
        {
            long word = 0;
            if (i >= 0 && i < lastWord)
            {
                word = UnsafeApi.getLongUnaligned(array, start + (long)i * Long.BYTES, false);
            }
            else if (i < 0)
            {
                word = -PREFIX_WORDS == i ? sessionId : counter;
            }
            else if (i == lastWord)
            {
                word = paddedTail(command, offset, length);
            }
            else if (i == lastWord + 1)
            {
                v2 ^= 0xff;
            }
            v3 ^= word;
            for (int round = 0; round < COMPRESSION_ROUNDS; round++)
            {
                v0 += v1;
                v2 += v3;
                v1 = Long.rotateLeft(v1, 13) ^ v0;
                v3 = Long.rotateLeft(v3, 16) ^ v2;
                v0 = Long.rotateLeft(v0, 32) + v3;
                v2 += v1;
                v1 = Long.rotateLeft(v1, 17) ^ v2;
                v3 = Long.rotateLeft(v3, 21) ^ v0;
                v2 = Long.rotateLeft(v2, 32);
            }
            v0 ^= word;
        }
        return v0 ^ v1 ^ v2 ^ v3;
    }

    /** The bytes after the last whole word, with the input's length modulo 256 in the top byte. */
    private static long paddedTail(final DirectBuffer command, final int offset, final int length)
    {
        long word = (long)(PREFIX_WORDS * Long.BYTES + length) << 56;
        final int tailLength = length % Long.BYTES;
        for (int i = 0; i < tailLength; i++)
        {
            word |= (command.getByte(offset + length - tailLength + i) & 0xffL) << i * Byte.SIZE;
        }
        return word;
    }
}
