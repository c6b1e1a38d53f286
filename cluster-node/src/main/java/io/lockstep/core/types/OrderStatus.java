package io.lockstep.core.types;

/** State of an order (FIX 39). The codes match the SBE schema. */
public enum OrderStatus
{
    /** Open and unfilled. */
    NEW(0),
    /** Open and partly filled. */
    PARTIALLY_FILLED(1),
    FILLED(2),
    /** Closed by its owner or an administrator. */
    CANCELED(3),
    /** Closed by a trading rule, not by a command. */
    EXPIRED(4),
    /** An untriggered stop order. */
    PENDING_TRIGGER(5),
    /** Waits for the working order of its list to fill. */
    PENDING_NEW(6);

    private static final OrderStatus[] BY_CODE = new OrderStatus[7];

    static
    {
        for (final OrderStatus value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    OrderStatus(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    public static OrderStatus ofOpen(final boolean isPending, final boolean isWaiting, final boolean hasTraded)
    {
        if (isWaiting)
        {
            return isPending ? PENDING_NEW : PENDING_TRIGGER;
        }
        return hasTraded ? PARTIALLY_FILLED : NEW;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static OrderStatus of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
