package io.lockstep.core.reference;

import io.lockstep.core.types.Quantities;

/** An event as one line of text: its name, then its fields as {@code name=value}. */
final class Line
{
    private final StringBuilder text = new StringBuilder(160);

    Line(final String word)
    {
        text.append(word);
    }

    Line with(final String name, final long value)
    {
        text.append(' ').append(name).append('=');
        if (Quantities.NULL_VALUE == value)
        {
            text.append('-');
        }
        else
        {
            text.append(value);
        }
        return this;
    }

    Line with(final String name, final Object value)
    {
        text.append(' ').append(name).append('=').append(value);
        return this;
    }

    Line leg(final String name, final long available, final long held, final long version)
    {
        text.append(' ').append(name).append('=');
        if (0 == version)
        {
            text.append('-');
        }
        else
        {
            text.append(available).append('/').append(held).append('v').append(version);
        }
        return this;
    }

    Line leg(final String name, final Leg leg)
    {
        return leg(name, leg.available(), leg.held(), leg.version());
    }

    @Override
    public String toString()
    {
        return text.toString();
    }
}
