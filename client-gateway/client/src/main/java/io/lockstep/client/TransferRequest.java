package io.lockstep.client;

/**
 * The fields for {@link ExchangeClient#transfer(TransferRequest)}. A request is mutable, and is not retained after the
 * call, so it can be reused. Setters return {@code this}. Not thread-safe.
 */
public final class TransferRequest
{
    long accountId;
    long toAccountId;
    int assetId;
    long amount;
    CharSequence transferId;
    long requestTimeNs = ExchangeCommands.NOW;

    /** Creates an empty request. */
    public TransferRequest()
    {
    }

    /** Sets the account to debit: 1 to 2^53 - 1. */
    public TransferRequest accountId(final long accountId)
    {
        this.accountId = accountId;
        return this;
    }

    /** Sets the account to credit: 1 to 2^53 - 1. */
    public TransferRequest toAccountId(final long toAccountId)
    {
        this.toAccountId = toAccountId;
        return this;
    }

    /** Sets the asset: 1 or greater. */
    public TransferRequest assetId(final int assetId)
    {
        this.assetId = assetId;
        return this;
    }

    /** Sets the amount, in minor units of the asset. */
    public TransferRequest amount(final long amount)
    {
        this.amount = amount;
        return this;
    }

    /**
     * Sets the transfer id: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . : /}, unique across the payer's money
     * commands. It makes the transfer idempotent.
     */
    public TransferRequest transferId(final CharSequence transferId)
    {
        this.transferId = transferId;
        return this;
    }

    /**
     * Sets the epoch time of the first attempt. Default: {@link ExchangeCommands#NOW}. Transfer ids are deduplicated
     * for seven days; after that, only this time lets the exchange reject a retry as stale.
     */
    public TransferRequest requestTimeNs(final long requestTimeNs)
    {
        this.requestTimeNs = requestTimeNs;
        return this;
    }
}
