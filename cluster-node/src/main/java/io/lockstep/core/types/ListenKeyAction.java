package io.lockstep.core.types;

/** A change of an API key's listen key. The ordinal is the SBE code. */
public enum ListenKeyAction
{
    /** Renews the listen key, or opens one if there is none. */
    OPEN,
    KEEP_ALIVE,
    CLOSE;

    private static final ListenKeyAction[] BY_CODE = values();

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static ListenKeyAction of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
