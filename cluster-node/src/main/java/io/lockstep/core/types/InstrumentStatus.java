package io.lockstep.core.types;

/** The trading status of an instrument (FIX 326). The codes match the SBE schema. */
public enum InstrumentStatus
{
    PRE_OPEN(0),
    TRADING(1),
    HALT(2),
    CANCEL_ONLY(3),
    POST_ONLY(4),
    DELISTED(5);

    private static final InstrumentStatus[] BY_CODE = new InstrumentStatus[6];

    static
    {
        for (final InstrumentStatus value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    InstrumentStatus(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static InstrumentStatus of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
