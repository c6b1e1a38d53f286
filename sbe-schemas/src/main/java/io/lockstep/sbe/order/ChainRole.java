package io.lockstep.sbe.order;

/** Whether a replaced order began a chain, so that its id is also the id of that chain. */
public enum ChainRole
{
    /** The order has not been replaced, or was replaced below feature level 9. */
    UNKNOWN,
    FIRST,
    /** The order is a later one of its chain, or of no chain. */
    NOT_FIRST;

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
