package io.lockstep.core.reference;

import io.lockstep.core.types.Name;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** Converts between text and the little-endian words in which the core keeps it. */
final class PackedText
{
    private PackedText()
    {
    }

    static long word(final String text, final int index)
    {
        long word = 0;
        for (int i = index * Long.BYTES; i < Math.min(text.length(), (index + 1) * Long.BYTES); i++)
        {
            word |= (long)text.charAt(i) << i % Long.BYTES * Byte.SIZE;
        }
        return word;
    }

    static void set(final Name name, final String text)
    {
        IntStream.range(0, Name.WORDS).forEach(i -> name.word(i, word(text, i)));
    }

    static String of(final Name name)
    {
        return of(IntStream.range(0, Name.WORDS).mapToLong(name::word).toArray());
    }

    /** Without the zeros that pad it. */
    static String of(final long[] words)
    {
        final ByteBuffer bytes = ByteBuffer.allocate(words.length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asLongBuffer().put(words);
        int length = bytes.capacity();
        while (length > 0 && 0 == bytes.get(length - 1))
        {
            length--;
        }
        return new String(bytes.array(), 0, length, StandardCharsets.ISO_8859_1);
    }
}
