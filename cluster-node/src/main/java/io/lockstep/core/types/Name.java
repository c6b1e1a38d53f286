package io.lockstep.core.types;

import java.util.Arrays;

/**
 * The name of a person or an API key: up to 64 ASCII characters, padded with zeros and packed into little-endian words.
 * Mutable, so that commands can reuse it.
 */
public final class Name
{
    public static final int WORDS = 8;

    private final long[] words = new long[WORDS];

    public long word(final int index)
    {
        return words[index];
    }

    public void word(final int index, final long word)
    {
        words[index] = word;
    }

    public Name set(final Name other)
    {
        System.arraycopy(other.words, 0, words, 0, WORDS);
        return this;
    }

    public Name clear()
    {
        Arrays.fill(words, 0);
        return this;
    }

    public boolean isEmpty()
    {
        return 0 == words[0];
    }

    /** Whether it has only printable characters, followed only by padding. An empty name has. */
    public boolean isWellFormed()
    {
        boolean hasEnded = false;
        for (int i = 0; i < WORDS * Long.BYTES; i++)
        {
            final byte character = (byte)(words[i / Long.BYTES] >>> i % Long.BYTES * Byte.SIZE);
            hasEnded |= 0 == character;
            if (hasEnded ? 0 != character : character < ' ' || character > '~')
            {
                return false;
            }
        }
        return true;
    }

    /** Similar names may collide. */
    public long hash()
    {
        long hash = 0;
        for (final long word : words)
        {
            hash = Hashing64.mix(hash, word);
        }
        return Hashing64.finish(hash);
    }

    /** Whether two different names have the same {@link #hash}. */
    public boolean isTwinOf(final Name other)
    {
        return hash() == other.hash() && !equals(other);
    }

    /** Returns a hash for which similar names collide no more often than random ones. Snapshots hold the result. */
    public long digest()
    {
        long hash = 0;
        for (final long word : words)
        {
            hash = Hashing64.finish(hash ^ word);
        }
        return hash;
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof Name name && Arrays.equals(words, name.words);
    }

    @Override
    public int hashCode()
    {
        return (int)hash();
    }
}
