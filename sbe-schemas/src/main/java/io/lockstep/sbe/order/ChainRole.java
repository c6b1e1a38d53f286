package io.lockstep.sbe.order;

/** A closed order's place in a chain. The core records it from feature level 9 on, and forgets the chain's fields. */
public enum ChainRole
{
    /** The order is open, or has closed below feature level 9. */
    UNKNOWN,
    /** The order's id is also the id of a chain that has continued. */
    FIRST,
    /** The order has continued a chain, so its own fills are not those of the chain. */
    LATER,
    /** The order is of no chain. */
    NONE;

    private static final ChainRole[] BY_CODE = values();

    /** Returns {@link #UNKNOWN} for a code of a later release. */
    public static ChainRole of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : UNKNOWN;
    }

    public int code()
    {
        return ordinal();
    }
}
