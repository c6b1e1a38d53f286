package io.lockstep.core.types;

/** The side of the book from which a pegged order takes its limit price. The codes match the SBE schema. */
public enum PegPriceType
{
    NONE,
    /** The order's own side. */
    PRIMARY_PEG,
    /** The opposite side. */
    MARKET_PEG;

    private static final PegPriceType[] BY_CODE = values();

    public int code()
    {
        return ordinal();
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static PegPriceType of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
