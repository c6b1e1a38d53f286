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
    KEY(4),
    /** A Deposit. The approval permits it. */
    DEPOSIT(5),
    /** A Transfer. The approval permits it. */
    TRANSFER(6),
    /** A SetTransferRule that raises a threshold. The approval applies it. */
    TRANSFER_RULE(7),
    /** A SetPayoutFence that lifts the fence. The approval applies it. */
    FENCE(8);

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

    /** Whether the approval is a permit, with which the sender must repeat the command. */
    public boolean needsResend()
    {
        return WITHDRAWAL == this || WITHDRAWAL_HOLD == this || DEPOSIT == this || TRANSFER == this;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static ApprovalKind of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
