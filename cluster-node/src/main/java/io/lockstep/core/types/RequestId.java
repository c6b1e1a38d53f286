package io.lockstep.core.types;

/**
 * A client order id or a transfer id of 1 to 36 ASCII characters. The characters are packed into little-endian words
 * and padded with zeros, so that comparing and hashing need no string. Mutable.
 */
public final class RequestId
{
    /** Maximum length of an id in characters, and the fixed length of its SBE field. */
    public static final int MAX_LENGTH = 36;

    private static final long EVERY_BYTE = 0x0101_0101_0101_0101L;
    private static final long TOP_BITS = 0x8080_8080_8080_8080L;
    /** Neither these keys nor their difference are ASCII, so no id can cancel a key or swap the two operands. */
    private static final long LEFT_KEY = 0xC4CE_B9FE_1A85_EC53L;
    private static final long RIGHT_KEY = 0x9E37_79B9_7F4A_7C15L;

    private long word0;
    private long word1;
    private long word2;
    private long word3;
    private int word4;

    /**
     * Sets all 36 bytes from little-endian words: bytes 0 to 7 in {@code word0}, up to bytes 32 to 35 in {@code word4}.
     */
    public RequestId set(final long word0, final long word1, final long word2, final long word3, final int word4)
    {
        this.word0 = word0;
        this.word1 = word1;
        this.word2 = word2;
        this.word3 = word3;
        this.word4 = word4;
        return this;
    }

    public RequestId set(final RequestId other)
    {
        return set(other.word0, other.word1, other.word2, other.word3, other.word4);
    }

    public RequestId clear()
    {
        return set(0, 0, 0, 0, 0);
    }

    /** Whether all bytes are zero. An id with a leading zero byte and more characters is not empty, but invalid. */
    public boolean isEmpty()
    {
        return (word0 | word1 | word2 | word3 | word4) == 0;
    }

    public long word0()
    {
        return word0;
    }

    public long word1()
    {
        return word1;
    }

    public long word2()
    {
        return word2;
    }

    public long word3()
    {
        return word3;
    }

    public int word4()
    {
        return word4;
    }

    public boolean isSame(final RequestId other)
    {
        return word0 == other.word0 && word1 == other.word1 && word2 == other.word2 &&
            word3 == other.word3 && word4 == other.word4;
    }

    /**
     * Returns a hash of this id and the account that it is unique for. Similar ids may collide, so use {@link #digest}
     * where the ids themselves are not compared.
     */
    public long hash(final long accountId)
    {
        long hash = Hashing64.mix(accountId, word0);
        hash = Hashing64.mix(hash, word1);
        if ((word2 | word3 | word4) != 0)
        {
            hash = Hashing64.mix(hash, word2);
            hash = Hashing64.mix(hash, word3);
            hash = Hashing64.mix(hash, word4);
        }
        return Hashing64.finish(hash);
    }

    /**
     * Returns a salted hash of this id and its account, for which similar ids collide no more often than random ones.
     * Snapshots hold the result, so it must never change.
     */
    public long digest(final long accountId, final long salt)
    {
        final long left = salt ^ LEFT_KEY;
        final long right = salt ^ RIGHT_KEY;
        long hash = Hashing64.multiplyAndFold(word0 ^ left, word1 ^ right);
        if ((word2 | word3 | word4) != 0)
        {
            hash = Hashing64.multiplyAndFold(word2 ^ left, word3 ^ hash);
            hash = Hashing64.multiplyAndFold(word4 ^ left, hash);
        }
        return Hashing64.multiplyAndFold(accountId ^ right, hash);
    }

    /**
     * Returns the upper half of a valid id's sort key. The key is a 128-bit number, held in two non-negative longs. It
     * grows when a client counts its ids up, and a longer id has a greater key than a shorter one. All ids of more than
     * 16 characters have the key 0.
     */
    public long orderHigh()
    {
        if ((word2 | word3 | word4) != 0 || 0 == word1)
        {
            return 0;
        }
        return Long.reverseBytes(word0) >>> unusedBits(Long.reverseBytes(word1));
    }

    /** Returns the lower half of the sort key that {@link #orderHigh} describes. */
    public long orderLow()
    {
        if ((word2 | word3 | word4) != 0)
        {
            return 0;
        }
        final long first = Long.reverseBytes(word0);
        final long second = Long.reverseBytes(word1);
        if (0 == second)
        {
            return first >>> unusedBits(first);
        }
        final int unusedBits = unusedBits(second);
        return second >>> unusedBits | first << 1 << Long.SIZE - 1 - unusedBits;
    }

    private static int unusedBits(final long word)
    {
        return Long.numberOfTrailingZeros(word) & -Byte.SIZE;
    }

    /** Whether this is 1 to 36 of {@code A-Z a-z 0-9 - _ . : /} followed only by zero bytes. */
    public boolean isValid()
    {
        return word0 != 0 && areValid(word0, word1) && areValid(word1, word2) && ((word2 | word3 | word4) == 0 ||
            (areValid(word2, word3) && areValid(word3, word4) && areValid(word4 & 0xFFFF_FFFFL, 0)));
    }

    /**
     * Checks eight characters at once, because every order needs this check. The top bit of each byte holds the result
     * for that byte. After a zero byte only zeros may follow, here and in the next word.
     */
    private static boolean areValid(final long word, final long next)
    {
        final long used = atLeast(word, 1);
        // The range '-' to ':' is exactly "-./", the digits and ':'. Setting bit 5 makes a letter lower case.
        final long allowed = within(word, '-', ':') | within(word | ' ' * EVERY_BYTE, 'a', 'z') |
            ~atLeast(word ^ '_' * EVERY_BYTE, 1);
        final long usedAfterZero = used >>> Byte.SIZE & ~used;
        // A byte above 127 can carry into the next byte. That is harmless, because its top bit rejects the word.
        final long failed = word | used & ~allowed | usedAfterZero;
        final boolean isLastByteUsed = used < 0;
        return 0 == (failed & TOP_BITS) && (isLastByteUsed || 0 == next);
    }

    private static long within(final long word, final int lowest, final int highest)
    {
        return atLeast(word, lowest) & ~atLeast(word, highest + 1);
    }

    /** Sets the top bit of every byte that is at least the limit. The other bits are undefined. */
    private static long atLeast(final long word, final int limit)
    {
        return word + (128 - limit) * EVERY_BYTE;
    }

    /** Sets the id from 0 to 36 ASCII characters. Not for the hot path. */
    public RequestId set(final CharSequence text)
    {
        Invariants.require(text.length() <= MAX_LENGTH, "request id of at most 36 characters");
        clear();
        for (int i = 0; i < text.length(); i++)
        {
            final long character = (text.charAt(i) & 0xFFL) << ((i & 7) * 8);
            switch (i >>> 3)
            {
                case 0:
                    word0 |= character;
                    break;

                case 1:
                    word1 |= character;
                    break;

                case 2:
                    word2 |= character;
                    break;

                case 3:
                    word3 |= character;
                    break;

                default:
                    word4 |= (int)character;
                    break;
            }
        }
        return this;
    }

    public String toString()
    {
        final StringBuilder text = new StringBuilder(MAX_LENGTH);
        final long[] words = {word0, word1, word2, word3, word4 & 0xFFFF_FFFFL};
        for (final long word : words)
        {
            for (long left = word; left != 0; left >>>= 8)
            {
                text.append((char)(left & 0xFF));
            }
        }
        return text.toString();
    }
}
