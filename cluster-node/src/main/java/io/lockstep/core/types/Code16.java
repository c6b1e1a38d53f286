package io.lockstep.core.types;

/**
 * An asset code or a symbol of 1 to 16 characters {@code A-Z 0-9 _}. The characters are packed into two little-endian
 * words and padded with zeros.
 *
 * @param word0 characters 0 to 7.
 * @param word1 characters 8 to 15.
 */
public record Code16(long word0, long word1)
{
    private static final int MAX_LENGTH = 16;

    /** Packs 1 to 16 ASCII characters. */
    public static Code16 of(final CharSequence text)
    {
        Invariants.require(text.length() <= MAX_LENGTH, "code of at most 16 characters");
        long word0 = 0;
        long word1 = 0;
        for (int i = 0; i < text.length(); i++)
        {
            final long character = (text.charAt(i) & 0xFFL) << ((i & 7) * 8);
            if (i < 8)
            {
                word0 |= character;
            }
            else
            {
                word1 |= character;
            }
        }
        return new Code16(word0, word1);
    }

    /** Whether this is 1 to 16 of {@code A-Z 0-9 _} followed only by zero bytes. */
    public boolean isValid()
    {
        return isValid(word0, word1);
    }

    /** As {@link #isValid()}, for a caller that must not allocate. */
    public static boolean isValid(final long word0, final long word1)
    {
        boolean ended = false;
        for (int i = 0; i < MAX_LENGTH; i++)
        {
            final int character = characterAt(word0, word1, i);
            if (character == 0)
            {
                ended = true;
            }
            else if (ended || !isAllowed(character))
            {
                return false;
            }
        }
        return word0 != 0;
    }

    /** Whether two valid symbols are the same in the Binance API, which writes them without underscores. */
    public boolean equalsIgnoringUnderscores(final Code16 other)
    {
        return equalsIgnoringUnderscores(other.word0, other.word1);
    }

    /** As {@link #equalsIgnoringUnderscores(Code16)}, for a caller that must not allocate. */
    public boolean equalsIgnoringUnderscores(final long other0, final long other1)
    {
        int own = skipUnderscores(word0, word1, 0);
        int others = skipUnderscores(other0, other1, 0);
        while (0 != characterAt(own) && characterAt(own) == characterAt(other0, other1, others))
        {
            own = skipUnderscores(word0, word1, own + 1);
            others = skipUnderscores(other0, other1, others + 1);
        }
        return characterAt(own) == characterAt(other0, other1, others);
    }

    private static int skipUnderscores(final long word0, final long word1, final int from)
    {
        return '_' == characterAt(word0, word1, from) ? skipUnderscores(word0, word1, from + 1) : from;
    }

    private int characterAt(final int index)
    {
        return characterAt(word0, word1, index);
    }

    private static int characterAt(final long word0, final long word1, final int index)
    {
        final long word = index < 8 ? word0 : word1;
        return index >= MAX_LENGTH ? 0 : (int)(word >>> ((index & 7) * 8)) & 0xFF;
    }

    private static boolean isAllowed(final int character)
    {
        return (character >= 'A' && character <= 'Z') || (character >= '0' && character <= '9') || character == '_';
    }

    public String toString()
    {
        final StringBuilder text = new StringBuilder(MAX_LENGTH);
        for (int i = 0; i < MAX_LENGTH; i++)
        {
            final int character = characterAt(i);
            if (character != 0)
            {
                text.append((char)character);
            }
        }
        return text.toString();
    }
}
