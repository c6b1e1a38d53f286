package io.lockstep.core.types;

/**
 * Why an order ended before it was filled.
 * The codes are those of the wire.
 */
public enum CloseReason
{
    NONE(0),
    USER_REQUEST(1),
    IOC_REMAINDER(2),
    FOK_NOT_FILLABLE(3),
    NO_LIQUIDITY(4),
    SELF_TRADE(5),
    MASS_CANCEL(6),
    DISCONNECT(7),
    INSTRUMENT_STATUS(8),
    ACCOUNT_STATUS(9),
    GTD_EXPIRED(10),
    PRICE_BAND(11),
    REPLACED(12),
    BUDGET_SPENT(13),
    /** Another order of its list was filled, triggered or ended. */
    ORDER_LIST(14),
    COUNTDOWN(15),
    /** It was pending, and its owner had too little when its turn came. */
    INSUFFICIENT_BALANCE(16),
    /** It was a pending LIMIT_MAKER order that would have traded at once. */
    WOULD_TAKE_LIQUIDITY(17),
    /** It was a pending MARKET order of too small or too large a value. */
    NOTIONAL(18);

    private static final CloseReason[] BY_CODE = new CloseReason[19];

    static
    {
        for (final CloseReason value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    CloseReason(final int code)
    {
        this.code = code;
    }

    /** @return the code on the wire. */
    public int code()
    {
        return code;
    }

    /** @return whether the order's owner has ended it, alone, with others or for another order. */
    public boolean isCancelByOwner()
    {
        return USER_REQUEST == this || MASS_CANCEL == this || REPLACED == this;
    }

    /**
     * @param code on the wire.
     * @return the value, or null for an unknown code.
     */
    public static CloseReason of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
