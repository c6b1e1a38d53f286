package io.lockstep.client;

import io.lockstep.sbe.common.AccountStatus;

/**
 * The changes for {@link ExchangeClient#updateAccount(AccountRequest)}. A request is mutable, and is not retained after
 * the call, so it can be reused. Setters return {@code this}. Not thread-safe.
 */
public final class AccountRequest
{
    /** Fee group value that leaves the account's fee group unchanged. */
    public static final int UNCHANGED = -1;

    long accountId;
    int feeGroupId;
    AccountStatus accountStatus;
    boolean isCancellingOrders;

    /** Creates an empty request; see {@link #reset()}. */
    public AccountRequest()
    {
        reset();
    }

    /** Clears all fields, so that the request changes nothing. */
    public AccountRequest reset()
    {
        accountId = 0;
        feeGroupId = UNCHANGED;
        accountStatus = null;
        isCancellingOrders = false;
        return this;
    }

    /** Sets the account: 1 to 2^53 - 1. */
    public AccountRequest accountId(final long accountId)
    {
        this.accountId = accountId;
        return this;
    }

    /** Sets the new fee group: 0 or greater, or {@link #UNCHANGED}. */
    public AccountRequest feeGroupId(final int feeGroupId)
    {
        this.feeGroupId = feeGroupId;
        return this;
    }

    /** Sets the new status; null leaves it unchanged. */
    public AccountRequest accountStatus(final AccountStatus accountStatus)
    {
        this.accountStatus = accountStatus;
        return this;
    }

    /** The kill switch: if true, all of the account's open orders are also cancelled. */
    public AccountRequest cancelOrders(final boolean isCancellingOrders)
    {
        this.isCancellingOrders = isCancellingOrders;
        return this;
    }
}
