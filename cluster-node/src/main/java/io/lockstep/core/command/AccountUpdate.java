package io.lockstep.core.command;

import io.lockstep.core.types.AccountStatus;

/** A command to change an account's status or fee group, or to cancel all of its orders. Mutable and reused. */
public final class AccountUpdate
{
    public long accountId;
    public boolean hasStatus;
    /** New status, null for an unknown code. */
    public AccountStatus status;
    public boolean hasFeeGroup;
    public int feeGroupId;
    /** Whether to cancel all open orders. */
    public boolean isCancelOrders;
    /** False when the command had an unknown enum code for {@link #isCancelOrders}. */
    public boolean isCancelOrdersKnown;
}
