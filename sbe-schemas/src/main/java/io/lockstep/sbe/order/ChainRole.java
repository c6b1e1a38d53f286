package io.lockstep.sbe.order;

/** A closed order's place in a chain. The core records it from feature level 9 on, and forgets the chain's fields. */
public enum ChainRole
{
    /** The order is open, or has closed below feature level 9. */
    UNKNOWN,
    /** The order started a chain that a later order has continued, so its id is also the chain's id. */
    FIRST,
    /** The order has continued a chain that had no fill. */
    LATER,
    /** The order belongs to no chain. */
    NONE,
    /** The order has continued a chain that already had fills, so its own fills are only a part of the chain's. */
    AFTER_FILLS;

    private static final ChainRole[] BY_CODE = values();

    /** Returns {@link #UNKNOWN} for a code of a later release. */
    public static ChainRole of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : UNKNOWN;
    }

    /**
     * Returns the role of a closed order with these fields. It never returns {@link #FIRST}, which the fields do not
     * show.
     */
    public static ChainRole of(final OrderFieldValues fields)
    {
        if (fields.get(OrderField.CHAIN_FILLED_QUANTITY) > 0)
        {
            return AFTER_FILLS;
        }
        return fields.has(OrderField.CHAIN_ORDER_ID) ? LATER : NONE;
    }

    public int code()
    {
        return ordinal();
    }
}
