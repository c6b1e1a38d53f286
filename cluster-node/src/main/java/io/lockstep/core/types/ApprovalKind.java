package io.lockstep.core.types;

/** The subject of an approval. The codes match the SBE schema. */
public enum ApprovalKind
{
    /** An AdjustBalance. The approval applies it. */
    ADJUSTMENT(0),
    /** A Withdraw. The approval permits it. */
    WITHDRAWAL(1),
    /** A HoldWithdrawal. The approval permits it. */
    WITHDRAWAL_HOLD(2),
    /** A SetApprovalRule that raises a threshold. The approval applies it. */
    RULE(3),
    /** A staff API key. It counts as the person who issued it until it is approved. */
    KEY(4);

    private static final ApprovalKind[] BY_CODE = values();

    private final int code;

    ApprovalKind(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static ApprovalKind of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
