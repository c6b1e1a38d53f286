package io.lockstep.core.types;

/**
 * How the orders of a list depend on each other.
 * The codes are those of the wire.
 */
public enum ContingencyType
{
    /** One cancels the other: two orders of one side and quantity, of which only one is filled. */
    OCO(1, 2),
    /** One triggers the other: a working order, and a pending one that is placed when that is filled. */
    OTO(2, 2),
    /** One triggers a pair, of which one cancels the other. */
    OTOCO(3, 3);

    /** Most orders in a list of any type. */
    public static final int MAX_ORDERS = 3;

    private static final ContingencyType[] BY_CODE = new ContingencyType[4];

    static
    {
        for (final ContingencyType value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;
    private final int orderCount;

    ContingencyType(final int code, final int orderCount)
    {
        this.code = code;
        this.orderCount = orderCount;
    }

    /** @return the code on the wire. */
    public int code()
    {
        return code;
    }

    /** @return number of orders in such a list. */
    public int orderCount()
    {
        return orderCount;
    }

    /** @return whether its first order is a working order. The others are pending until that is filled. */
    public boolean hasWorkingOrder()
    {
        return OCO != this;
    }

    /**
     * @param code on the wire.
     * @return the value, or null for an unknown code.
     */
    public static ContingencyType of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
