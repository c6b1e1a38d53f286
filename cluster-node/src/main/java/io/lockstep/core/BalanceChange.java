package io.lockstep.core;

import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.BalanceLeg;

/** A change of one balance by a money command. The object is reused: it is valid only during the event callback. */
public final class BalanceChange
{
    /** The balance after the change. */
    public final BalanceLeg after = new BalanceLeg();
    /** Transfer id of the command. */
    public final RequestId transferId = new RequestId();
    /** An administrator's reason for an adjustment; empty for other changes. */
    public final RequestId note = new RequestId();
    public long accountId;
    /** The other account of a transfer, NULL_VALUE for other changes. */
    public long counterpartyAccountId;
    public int assetId;
    public BalanceReason reason;
    /** Change of the available amount, in minor units. */
    public long availableDelta;
    /** Change of the held amount, in minor units. */
    public long heldDelta;
    /** See {@link SiteState#epoch}. */
    public long siteEpoch;
}
