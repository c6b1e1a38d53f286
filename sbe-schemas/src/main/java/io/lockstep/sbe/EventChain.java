package io.lockstep.sbe;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.math.BigInteger;
import java.nio.ByteOrder;

/**
 * The hash chain that links each event to all earlier ones: XXH64 (seed 0) over the event's bytes, with the previous
 * event's hash substituted for the last eight bytes. Event 1 uses the chain id instead.
 * <p>
 * Follows the xxHash specification, little-endian. Stateless and allocation-free. The node and every consumer hash each
 * event, so bounds are checked once per event and not per word.
 */
public final class EventChain
{
    /** Bytes at the end of every event that hold its hash. */
    public static final int HASH_LENGTH = Long.BYTES;

    private static final boolean IS_LITTLE_ENDIAN = ByteOrder.LITTLE_ENDIAN == ByteOrder.nativeOrder();
    private static final long PRIME_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME_3 = 0x165667B19E3779F9L;
    private static final long PRIME_4 = 0x85EBCA77C2B2AE63L;
    private static final long PRIME_5 = 0x27D4EB2F165667C5L;
    private static final int STRIPE_LENGTH = 32;
    private static final long PRIME_1_INVERSE = inverse(PRIME_1);
    private static final long PRIME_2_INVERSE = inverse(PRIME_2);
    private static final long PRIME_3_INVERSE = inverse(PRIME_3);
    /** An extended event ends with the balancing word and the hash. */
    private static final int TRAILER_LENGTH = 2 * Long.BYTES;

    private EventChain()
    {
    }

    /**
     * Returns the unsigned chain hash of an event.
     *
     * @param previousHash hash of the previous event, or the chain id for the first.
     * @param offset of the event's SBE message header.
     * @param length of the whole event in bytes, including the hash field, whose content is ignored.
     */
    public static long next(final long previousHash, final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < HASH_LENGTH)
        {
            throw new IllegalArgumentException("event length must be at least " + HASH_LENGTH + ": " + length);
        }
        buffer.boundsCheck(offset, length);
        return next(previousHash, buffer.byteArray(), buffer.addressOffset() + offset, length);
    }

    /** As {@link #next(long, DirectBuffer, int, int)}, for an off-heap event whose bounds the caller has checked. */
    public static long next(final long previousHash, final long address, final int length)
    {
        return next(previousHash, null, address, length);
    }

    /**
     * Returns the length of an event with appended fields: zero padding and the trailer follow them. XXH64 mixes the
     * last three words of such a length one by one, which {@link #sealExtended} relies on.
     *
     * @param fieldsLength from the SBE message header through the last appended field.
     */
    public static int extendedLength(final int fieldsLength)
    {
        return BitUtil.align(fieldsLength + TRAILER_LENGTH + Long.BYTES, STRIPE_LENGTH) - Long.BYTES;
    }

    /**
     * Writes the hash of an off-heap event with appended fields, and returns it. Released programs read it both from
     * the field {@code chainHash} and from the last eight bytes, so it goes to both places. The field is part of the
     * hashed bytes. The word before the last is therefore chosen such that the event hashes to the field's value.
     *
     * @param length as {@link #extendedLength} gives it.
     * @param fieldOffset of the field {@code chainHash} from the SBE message header.
     */
    public static long sealExtended(
        final long previousHash, final long address, final int length, final int fieldOffset)
    {
        final long balanceAddress = address + length - TRAILER_LENGTH;
        UnsafeApi.putLong(address + fieldOffset, 0);
        UnsafeApi.putLong(balanceAddress, 0);
        final long hash = next(previousHash, address, length);
        UnsafeApi.putLong(address + fieldOffset, hash);
        final long unbalancedHash = next(previousHash, address, length);
        final long difference = stateAtBalance(hash, previousHash) ^ stateAtBalance(unbalancedHash, previousHash);
        UnsafeApi.putLong(balanceAddress, Long.rotateRight(difference * PRIME_1_INVERSE, 31) * PRIME_2_INVERSE);
        UnsafeApi.putLong(address + length - HASH_LENGTH, hash);
        return hash;
    }

    /** Runs XXH64 backwards, to the state just after the XOR with the rounded balancing word. */
    private static long stateAtBalance(final long hash, final long previousHash)
    {
        long state = (hash ^ hash >>> 32) * PRIME_3_INVERSE;
        state = (state ^ state >>> 29 ^ state >>> 58) * PRIME_2_INVERSE;
        state ^= state >>> 33;
        state = Long.rotateRight((state - PRIME_4) * PRIME_1_INVERSE, 27) ^ round(0, previousHash);
        return Long.rotateRight((state - PRIME_4) * PRIME_1_INVERSE, 27);
    }

    private static long inverse(final long odd)
    {
        return BigInteger.valueOf(odd).modInverse(BigInteger.ONE.shiftLeft(Long.SIZE)).longValue();
    }

    /**
     * Off-heap callers pass a constant null array. After inlining, the JIT compiler then knows that the reads are
     * off-heap, and need not reload heap fields.
     */
    private static long next(final long previousHash, final byte[] array, final long start, final int length)
    {
        // Nearly every event is a whole number of words. Sharing a path with other lengths would add about 40
        // instructions to each.
        if (0 == (length & Long.BYTES - 1))
        {
            return finish(mixWords(array, start, length, length, previousHash));
        }
        return nextOfOddLength(previousHash, array, start, length);
    }

    /** Hashes an event whose length is not a multiple of 8. */
    private static long nextOfOddLength(final long previousHash, final byte[] array, final long start, final int length)
    {
        final int oddLength = length & Long.BYTES - 1;
        final int wordsLength = length - oddLength;
        final long lastWord = joint(word(array, start + wordsLength - Long.BYTES), previousHash, oddLength);
        return finish(mixOdd(mixWords(array, start, length, wordsLength, lastWord), previousHash, oddLength));
    }

    /**
     * Returns the unfinished hash of an event's whole words.
     *
     * @param wordsLength the event's length, rounded down to a multiple of 8.
     * @param lastWord replaces the word in which the hash field begins.
     */
    private static long mixWords(
        final byte[] array, final long start, final int length, final int wordsLength, final long lastWord)
    {
        final long end = start + wordsLength;
        long hash = (length < STRIPE_LENGTH ? PRIME_5 : mixStripes(array, start, wordsLength, lastWord)) + length;

        // At most three words follow the stripes. The set-up of a compiled loop would cost more than they do.
        final int tailLength = wordsLength & STRIPE_LENGTH - 1;
        if (tailLength >= 24)
        {
            hash = mix(hash, word(array, end - 24));
        }
        if (tailLength >= 16)
        {
            hash = mix(hash, word(array, end - 16));
        }
        if (tailLength >= 8)
        {
            hash = mix(hash, lastWord);
        }
        return hash;
    }

    /** Hashes the whole stripes, with {@code lastWord} as in {@link #mixWords}. */
    private static long mixStripes(final byte[] array, final long start, final int wordsLength, final long lastWord)
    {
        long lane1 = PRIME_1 + PRIME_2;
        long lane2 = PRIME_2;
        long lane3 = 0;
        long lane4 = -PRIME_1;
        // A loop that counts an int has no safepoint poll.
        final int readLength = wordsLength - Long.BYTES & -STRIPE_LENGTH;
        for (int offset = 0; offset < readLength; offset += STRIPE_LENGTH)
        {
            final long at = start + offset;
            lane1 = round(lane1, word(array, at));
            lane2 = round(lane2, word(array, at + 8));
            lane3 = round(lane3, word(array, at + 16));
            lane4 = round(lane4, word(array, at + 24));
        }
        if (0 == (wordsLength & STRIPE_LENGTH - 1))
        {
            final long at = start + readLength;
            lane1 = round(lane1, word(array, at));
            lane2 = round(lane2, word(array, at + 8));
            lane3 = round(lane3, word(array, at + 16));
            lane4 = round(lane4, lastWord);
        }
        return merge(lane1, lane2, lane3, lane4);
    }

    /**
     * Converts the byte order itself. {@code getLongUnaligned} with a byte order nests two more calls, which exceeds
     * C2's inlining depth in a node.
     */
    private static long word(final byte[] array, final long address)
    {
        final long word = UnsafeApi.getLongUnaligned(array, address);
        return IS_LITTLE_ENDIAN ? word : Long.reverseBytes(word);
    }

    /**
     * For an event whose length is not a multiple of 8, builds the last whole word: the bytes just before the hash
     * field, then the first bytes of the previous hash.
     */
    private static long joint(final long word, final long previousHash, final int oddLength)
    {
        final int oddBits = oddLength * Byte.SIZE;
        return word & ~(-1L << oddBits) | previousHash << oddBits;
    }

    /** Mixes in the bytes of the previous hash that did not fit into the last whole word. */
    private static long mixOdd(final long start, final long previousHash, final int oddLength)
    {
        long hash = start;
        long odd = previousHash >>> Long.SIZE - oddLength * Byte.SIZE;
        if (oddLength >= Integer.BYTES)
        {
            hash = Long.rotateLeft(hash ^ (odd & 0xFFFF_FFFFL) * PRIME_1, 23) * PRIME_2 + PRIME_3;
            odd >>>= Integer.SIZE;
        }
        for (int left = oddLength % Integer.BYTES; left > 0; left--)
        {
            hash = Long.rotateLeft(hash ^ (odd & 0xFF) * PRIME_5, 11) * PRIME_1;
            odd >>>= Byte.SIZE;
        }
        return hash;
    }

    private static long mix(final long hash, final long word)
    {
        return Long.rotateLeft(hash ^ round(0, word), 27) * PRIME_1 + PRIME_4;
    }

    private static long finish(final long start)
    {
        long hash = (start ^ start >>> 33) * PRIME_2;
        hash = (hash ^ hash >>> 29) * PRIME_3;
        return hash ^ hash >>> 32;
    }

    private static long round(final long lane, final long input)
    {
        return Long.rotateLeft(lane + input * PRIME_2, 31) * PRIME_1;
    }

    private static long merge(final long lane1, final long lane2, final long lane3, final long lane4)
    {
        long hash = Long.rotateLeft(lane1, 1) + Long.rotateLeft(lane2, 7) +
            Long.rotateLeft(lane3, 12) + Long.rotateLeft(lane4, 18);
        hash = (hash ^ round(0, lane1)) * PRIME_1 + PRIME_4;
        hash = (hash ^ round(0, lane2)) * PRIME_1 + PRIME_4;
        hash = (hash ^ round(0, lane3)) * PRIME_1 + PRIME_4;
        return (hash ^ round(0, lane4)) * PRIME_1 + PRIME_4;
    }
}
