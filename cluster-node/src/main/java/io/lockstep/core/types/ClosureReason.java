package io.lockstep.core.types;

/** Why the exchange is closed. The codes match the SBE schema. */
public enum ClosureReason
{
    /** The exchange is open. */
    NONE(0),
    /** An administrator closed it. */
    OPERATOR(1),
    /** It was restored from a backup or a standby, and may lack changes. */
    RESTORE(2),
    /** Another site was promoted in its place. */
    SUPERSEDED(3);

    private static final ClosureReason[] BY_CODE = values();

    private final int code;

    ClosureReason(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static ClosureReason of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
