package io.lockstep.core.types;

/** Why an order closed before it was filled. The codes match the SBE schema. */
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
    /** Another order of the same list was filled, triggered or closed. */
    ORDER_LIST(14),
    COUNTDOWN(15),
    /** The balance did not cover a pending order at its activation, or a pegged stop at its trigger. */
    INSUFFICIENT_BALANCE(16),
    /** A pending LIMIT_MAKER order would have crossed the book at its activation. */
    WOULD_TAKE_LIQUIDITY(17),
    /** The size of a pending order or a pegged stop was outside the instrument's limits when it became known. */
    NOTIONAL(18),
    /** The order made as many fills as its instrument allows, and could have made another. */
    FILL_LIMIT(19),
    /** A replacement asked for no more than its chain had filled. */
    REDUCED_TO_FILLED(20),
    MAKER_PROTECTION(21);

    private static final CloseReason[] BY_CODE = new CloseReason[22];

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

    public int code()
    {
        return code;
    }

    /** Returns the nearest reason that the programs of release 0.6.0 know. */
    public CloseReason released()
    {
        return MAKER_PROTECTION == this ? MASS_CANCEL : reported();
    }

    /**
     * Returns the reason to put in an execution report. MAKER_PROTECTION is kept, because only an account that has
     * asked for maker protection can receive it.
     */
    public CloseReason reported()
    {
        if (FILL_LIMIT == this)
        {
            return IOC_REMAINDER;
        }
        return REDUCED_TO_FILLED == this ? USER_REQUEST : this;
    }

    /** Whether the order's owner closed it, by a cancel, a mass cancel or a replace. */
    public boolean isCancelByOwner()
    {
        return USER_REQUEST == this || MASS_CANCEL == this || REPLACED == this;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static CloseReason of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
