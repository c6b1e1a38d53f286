package io.lockstep.client.event;

import java.util.stream.LongStream;

/** Formats amounts in minor units as decimal strings, without floating point. Stateless. */
public final class Decimals
{
    /** Powers of ten, indexed by scale. */
    private static final long[] UNITS = LongStream.iterate(1, (unit) -> unit * 10).limit(19).toArray();

    private Decimals()
    {
    }

    /** Appends a value in minor units with exactly {@code scale} decimal places, 0 to 18. */
    public static void append(final StringBuilder out, final long value, final int scale)
    {
        if (0 == scale)
        {
            out.append(value);
            return;
        }
        final long unit = UNITS[scale];
        final long whole = value / unit;
        final long fraction = Math.abs(value % unit);
        if (value < 0 && 0 == whole)
        {
            out.append('-');
        }
        out.append(whole).append('.');
        for (int i = scale - 1; i > 0 && fraction < UNITS[i]; i--)
        {
            out.append('0');
        }
        out.append(fraction);
    }

    /** Formats a value in minor units with exactly {@code scale} decimal places, 0 to 18. */
    public static String format(final long value, final int scale)
    {
        final StringBuilder out = new StringBuilder(24);
        append(out, value, scale);
        return out.toString();
    }
}
