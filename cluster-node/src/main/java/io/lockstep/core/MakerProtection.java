package io.lockstep.core;

/** One account's limit on what its quotes in one instrument trade in an interval. Quantities are mantissas. */
public final class MakerProtection
{
    private static final long TRIPPED = -1;

    public long accountId;
    public int instrumentId;
    public long maxQuantity;
    public long intervalNs;
    /** 0 before the first fill. */
    public long intervalEndNs;
    /** What may still trade in this interval; -1 once it has tripped. */
    public long leftQuantity;

    boolean isTripped()
    {
        return TRIPPED == leftQuantity;
    }

    /** An interval begins with the first fill after the previous one has ended. */
    void onFill(final long quantity, final long nowNs)
    {
        if (nowNs >= intervalEndNs)
        {
            intervalEndNs = nowNs + intervalNs;
            leftQuantity = maxQuantity;
        }
        leftQuantity = Math.max(TRIPPED, leftQuantity - quantity);
    }
}
