package io.lockstep.core.command;

import io.lockstep.core.types.RequestId;

/** A command for the second phase of a withdrawal. Mutable and reused. */
public final class WithdrawalCompletion
{
    /** Transfer id of the command that held the amount. */
    public final RequestId transferId = new RequestId();
    public long accountId;
    /** True when the money has left the exchange. False makes the held amount available again. */
    public boolean isSettle;
    /** False when the command had an unknown enum code for {@link #isSettle}. */
    public boolean isSettleKnown;
}
