package io.lockstep.core.types;

/** How the orders of a list depend on each other. The codes match the SBE schema. */
public enum ContingencyType
{
    /** One cancels the other: two orders with the same side and quantity, of which only one can fill. */
    OCO(1, 2),
    /** One triggers the other: the fill of a working order activates a pending order. */
    OTO(2, 2),
    /** The fill of a working order activates a pending OCO pair. */
    OTOCO(3, 3),
    /** One pays the other: as OTO, and the pending order sells what the working order has bought. */
    OPO(4, 2),
    /** As OTOCO, and the pending pair sells what the working order has bought. */
    OPOCO(5, 3);

    /** Maximum number of orders in a list of any type. */
    public static final int MAX_ORDERS = 3;

    private static final ContingencyType[] BY_CODE = new ContingencyType[6];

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

    public int code()
    {
        return code;
    }

    public int orderCount()
    {
        return orderCount;
    }

    /** Whether the first order is a working order. The others are then pending until it fills. */
    public boolean hasWorkingOrder()
    {
        return OCO != this;
    }

    /** Whether the last two orders are an OCO pair. */
    public boolean hasPair()
    {
        return OTO != this && OPO != this;
    }

    /** Whether the working order's proceeds are held for the pending orders, and set their quantity. */
    public boolean isSizedByProceeds()
    {
        return OPO == this || OPOCO == this;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static ContingencyType of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
