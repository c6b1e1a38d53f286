package io.lockstep.core.types;

/** The state of an approval. Only the first two are retained. The codes match the SBE schema. */
public enum ApprovalStatus
{
    /** It needs a second person. */
    WAITING(0),
    /** The withdrawal is approved, and may be sent again. */
    PERMITTED(1),
    /** It has taken effect. */
    APPLIED(2),
    /** It was declined, or its key was revoked or issued anew. */
    DECLINED(3),
    /** It timed out, or was evicted by a newer one. */
    EXPIRED(4);

    private static final ApprovalStatus[] BY_CODE = values();

    private final int code;

    ApprovalStatus(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static ApprovalStatus of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
