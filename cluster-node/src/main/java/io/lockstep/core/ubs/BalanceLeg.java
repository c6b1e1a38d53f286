package io.lockstep.core.ubs;

/**
 * A balance as it stood right after one change, in minor units. The object is reused: it is valid until the next
 * command.
 */
public final class BalanceLeg
{
    private long available;
    private long held;
    private long version;

    BalanceLeg set(final long available, final long held, final long version)
    {
        this.available = available;
        this.held = held;
        this.version = version;
        return this;
    }

    /** Empties the leg: all zeros mean that no balance changed. */
    public BalanceLeg clear()
    {
        return set(0, 0, 0);
    }

    /** Returns the amount that may be traded or withdrawn. */
    public long available()
    {
        return available;
    }

    /** Returns the amount reserved by open orders and pending withdrawals. */
    public long held()
    {
        return held;
    }

    /** Returns the number of changes of the balance so far; 0 for an empty leg. */
    public long version()
    {
        return version;
    }
}
