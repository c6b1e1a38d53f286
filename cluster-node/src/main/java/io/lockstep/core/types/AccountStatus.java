package io.lockstep.core.types;

/** The status of an account, which limits the commands that it may use. The codes match the SBE schema. */
public enum AccountStatus
{
    ACTIVE(1),
    CANCEL_ONLY(2),
    SUSPENDED(3);

    private static final AccountStatus[] BY_CODE = new AccountStatus[4];

    static
    {
        for (final AccountStatus value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    AccountStatus(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static AccountStatus of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
