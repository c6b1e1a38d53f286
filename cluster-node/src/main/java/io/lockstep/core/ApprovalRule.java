package io.lockstep.core;

import io.lockstep.core.types.ApprovalKind;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The amounts of an asset above which a second person must approve. NULL_VALUE stands for no threshold. */
public final class ApprovalRule
{
    public long adjustmentsAbove = NULL_VALUE;
    public long withdrawalsAbove = NULL_VALUE;
    public long depositsAbove = NULL_VALUE;
    public long transfersAbove = NULL_VALUE;

    public boolean hasTransferRule()
    {
        return NULL_VALUE != depositsAbove || NULL_VALUE != transfersAbove;
    }

    boolean isSet()
    {
        return NULL_VALUE != adjustmentsAbove || NULL_VALUE != withdrawalsAbove || hasTransferRule();
    }

    long threshold(final ApprovalKind kind)
    {
        return switch (kind)
        {
            case ADJUSTMENT -> adjustmentsAbove;
            case DEPOSIT -> depositsAbove;
            case TRANSFER -> transfersAbove;
            default -> withdrawalsAbove;
        };
    }
}
