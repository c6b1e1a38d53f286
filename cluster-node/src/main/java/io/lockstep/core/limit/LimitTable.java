package io.lockstep.core.limit;

/** The value of each {@link LimitKind}. */
public final class LimitTable
{
    private final long[] values = new long[LimitKind.ALL.length];

    public LimitTable()
    {
        for (final LimitKind kind : LimitKind.ALL)
        {
            set(kind, kind.defaultValue());
        }
    }

    public long get(final LimitKind kind)
    {
        return values[kind.ordinal()];
    }

    public void set(final LimitKind kind, final long value)
    {
        values[kind.ordinal()] = value;
    }
}
