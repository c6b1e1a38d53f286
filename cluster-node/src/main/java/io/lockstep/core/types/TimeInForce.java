package io.lockstep.core.types;

/** How long an order stays active (FIX 59). The codes match the SBE schema. */
public enum TimeInForce
{
    /** Good till cancelled. */
    GTC(1),
    /** Immediate or cancel: the unfilled remainder expires. */
    IOC(2),
    /** Fill or kill: fills completely at once, or expires. */
    FOK(3),
    /** Good till date: expires at a given cluster time. */
    GTD(4);

    private static final TimeInForce[] BY_CODE = new TimeInForce[5];

    static
    {
        for (final TimeInForce value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    TimeInForce(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static TimeInForce of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
