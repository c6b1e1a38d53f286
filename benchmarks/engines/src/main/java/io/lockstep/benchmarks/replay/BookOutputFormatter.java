package io.lockstep.benchmarks.replay;

import io.lockstep.util.Digests;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;

/**
 * The book benchmark's canonical output: lines of comma-separated numbers that start with type and seq. Lines are
 * stably sorted by seq and then type, and joined by newlines without a trailing one.
 */
final class BookOutputFormatter
{
    private byte[] bytes = new byte[1 << 20];
    private int length;
    private int[] starts = new int[1 << 16];
    private long[] seqs = new long[1 << 16];
    private int count;
    private boolean isInOrder = true;

    void add(final int type, final long seq, final long... more)
    {
        if (count + 1 >= starts.length)
        {
            starts = Arrays.copyOf(starts, starts.length * 2);
            seqs = Arrays.copyOf(seqs, seqs.length * 2);
        }
        if (count > 0)
        {
            final int bySeq = Long.compareUnsigned(seqs[count - 1], seq);
            isInOrder &= bySeq < 0 || 0 == bySeq && bytes[starts[count - 1]] <= '0' + type;
        }
        starts[count] = length;
        seqs[count++] = seq;
        put(type);
        putNext(seq);
        for (final long value : more)
        {
            putNext(value);
        }
        starts[count] = length;
    }

    private void putNext(final long value)
    {
        bytes[length++] = ',';
        put(value);
    }

    /** Appends an unsigned decimal; the format has no negative numbers. */
    private void put(final long value)
    {
        if (length + 32 > bytes.length)
        {
            bytes = Arrays.copyOf(bytes, Math.addExact(bytes.length, bytes.length));
        }
        if (value >= 0 && value < 10)
        {
            bytes[length++] = (byte)('0' + value);
            return;
        }
        final byte[] digits = Long.toUnsignedString(value).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(digits, 0, bytes, length, digits.length);
        length += digits.length;
    }

    int count()
    {
        return count;
    }

    String line(final int line)
    {
        sort();
        return new String(bytes, starts[line], starts[line + 1] - starts[line], StandardCharsets.US_ASCII);
    }

    /** Returns the SHA-256 of the whole output in hexadecimal. */
    String sha256()
    {
        sort();
        final MessageDigest sha256 = Digests.sha256();
        for (int line = 0; line < count; line++)
        {
            if (line > 0)
            {
                sha256.update((byte)'\n');
            }
            sha256.update(bytes, starts[line], starts[line + 1] - starts[line]);
        }
        return HexFormat.of().formatHex(sha256.digest());
    }

    /** Sorts only when lines arrived out of order, as when the file's seqs are not increasing. */
    private void sort()
    {
        if (isInOrder)
        {
            return;
        }
        final Integer[] order = new Integer[count];
        Arrays.setAll(order, (line) -> line);
        Arrays.sort(order, Comparator.<Integer, Long>comparing((line) -> seqs[line], Long::compareUnsigned)
            .thenComparing((line) -> bytes[starts[line]]));
        final byte[] sorted = new byte[length];
        final int[] sortedStarts = new int[starts.length];
        int at = 0;
        for (int line = 0; line < count; line++)
        {
            final int from = starts[order[line]];
            final int lineLength = starts[order[line] + 1] - from;
            sortedStarts[line] = at;
            System.arraycopy(bytes, from, sorted, at, lineLength);
            at += lineLength;
        }
        sortedStarts[count] = at;
        bytes = sorted;
        starts = sortedStarts;
        isInOrder = true;
    }
}
