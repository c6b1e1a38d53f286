package io.lockstep.core.types;

/** The kind of money command that changed a balance. The codes match the SBE schema. */
public enum BalanceReason
{
    DEPOSIT(1),
    WITHDRAWAL(2),
    WITHDRAWAL_HOLD(3),
    WITHDRAWAL_SETTLE(4),
    WITHDRAWAL_RELEASE(5),
    TRANSFER_OUT(6),
    TRANSFER_IN(7),
    ADJUSTMENT(8);

    private final int code;

    BalanceReason(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }
}
