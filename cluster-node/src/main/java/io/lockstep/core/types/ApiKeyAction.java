package io.lockstep.core.types;

/** Why an API key is stored. The ordinal is the SBE code. */
public enum ApiKeyAction
{
    CREATE,
    /** A key from a gateway's key file. It never replaces a key, and never revives a revoked one. */
    IMPORT,
    ROTATE,
    CONFIGURE,
    /** A change that a restore from a backup has lost. */
    RESTORE;

    private static final ApiKeyAction[] BY_CODE = values();

    public int code()
    {
        return ordinal();
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static ApiKeyAction of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
