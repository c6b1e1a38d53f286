package io.lockstep.core.types;

/** Direction of an order (FIX 54). The codes match the SBE schema. */
public enum Side
{
    /** Buys the base asset with the quote asset. */
    BUY(1),
    /** Sells the base asset for the quote asset. */
    SELL(2);

    private static final Side[] BY_CODE = new Side[3];

    static
    {
        for (final Side value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    Side(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static Side of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
