package io.lockstep.core.command;

import io.lockstep.core.types.RequestId;

/** A deposit, a withdrawal, the hold of a withdrawal, a transfer or an adjustment. Mutable and reused. */
public final class MoneyCommand
{
    /** Owner of the balance; the payer of a transfer. */
    public long accountId;
    public int assetId;
    /** Payee of a transfer. */
    public long toAccountId;
    /** Minor units, positive. An adjustment may be negative. */
    public long amount;
    /** Time of the request by the client's clock. */
    public long requestTimeNs;
    /** Unique per account among all money commands. */
    public final RequestId transferId = new RequestId();
    /** An administrator's reason for an adjustment. */
    public final RequestId note = new RequestId();
    /**
     * Whether this may be a resend of a rejected command whose stored result (verdict) was evicted. If so, the command
     * is rejected as stale, unless its transfer id shows that it was already applied.
     */
    public boolean mayBeForgottenCopy;
    /** Whether its idempotency key is from before the last restore, even if its own request time is not. */
    public boolean hasKeyBeforeRestore;
}
