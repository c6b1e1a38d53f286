package io.lockstep.core.types;

/**
 * State of an order (FIX 39).
 * The codes are those of the wire.
 */
public enum OrderStatus
{
    /** Open, nothing filled. */
    NEW(0),
    /** Open, part filled. */
    PARTIALLY_FILLED(1),
    FILLED(2),
    /** Ended by its owner or an administrator. */
    CANCELED(3),
    /** Ended by the rules of trading, not by a command. */
    EXPIRED(4),
    /** Waits for its stop price. */
    PENDING_TRIGGER(5),
    /** Is placed when the working order of its list is filled. */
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

    /** @return the code on the wire. */
    public int code()
    {
        return code;
    }

    /**
     * @param code on the wire.
     * @return the value, or null for an unknown code.
     */
    public static OrderStatus of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
