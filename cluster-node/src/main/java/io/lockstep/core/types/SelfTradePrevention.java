package io.lockstep.core.types;

/**
 * The action when an order would trade with an order of the same account (FIX 2362). The codes match the SBE schema.
 */
public enum SelfTradePrevention
{
    /** The trade happens. */
    NONE(0),
    /** The incoming order expires; the default. */
    EXPIRE_TAKER(1),
    /** The resting order expires. */
    EXPIRE_MAKER(2),
    /** Both orders expire. */
    EXPIRE_BOTH(3),
    /** Both orders are reduced by the smaller of their quantities. */
    DECREMENT(4);

    private static final SelfTradePrevention[] BY_CODE = new SelfTradePrevention[5];

    static
    {
        for (final SelfTradePrevention value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    SelfTradePrevention(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static SelfTradePrevention of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
