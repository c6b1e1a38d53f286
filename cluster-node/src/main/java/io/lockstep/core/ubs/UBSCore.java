package io.lockstep.core.ubs;

import io.lockstep.core.memory.Memory;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Invariants;

import java.util.Arrays;

/**
 * The User Balance Core: the only code that changes a balance.
 * <p>
 * An account has an index and a balance has a handle. Both never change. An order carries the handles of its two
 * balances, so a fill needs no look-up.
 * <p>
 * Callers must check {@link #available} first. A change that would make a balance negative is a broken invariant and
 * stops the node. Every change raises the balance's version by one.
 */
public final class UBSCore
{
    /** Handle of a balance that does not exist. */
    public static final int NO_BALANCE = -1;
    /** Index of an account that does not exist. */
    public static final int NO_ACCOUNT = -1;

    private static final int ASSET_BITS = 13;
    private static final int OWNER_BITS = ASSET_BITS + 22;
    private static final long OWNER_MASK = (1L << OWNER_BITS) - 1;

    static
    {
        Invariants.require(
            ExchangeLimits.MAX_ASSETS < 1 << ASSET_BITS && ExchangeLimits.MAX_ACCOUNTS <= 1 << OWNER_BITS - ASSET_BITS,
            "an owner fits its bits");
        Invariants.require(ExchangeLimits.MAX_BALANCES < 1 << Long.SIZE - 1 - OWNER_BITS, "a handle fits its bits");
    }

    private final Memory accounts = new Memory(64L * Account.LENGTH);
    private final Memory balances = new Memory(64L * Balance.LENGTH);
    private final HashIndex accountById = new HashIndex(128);
    private final HashIndex balanceByOwner = new HashIndex(128);
    private final long[] netDeposits = new long[ExchangeLimits.MAX_ASSETS + 1];
    private final Account view = new Account(accounts);
    private final Balance balance = new Balance(balances);
    private int accountCount;
    private int balanceCount;

    /** @return a view of its own, for callers that read several accounts at a time. */
    public Account newView()
    {
        return new Account(accounts);
    }

    /**
     * @param accountId any value.
     * @return index of the account, or {@link #NO_ACCOUNT}.
     */
    public int accountIndex(final long accountId)
    {
        final long hash = Hashing64.mix(0, accountId);
        for (int slot = accountById.first(hash); HashIndex.MISSING != slot; slot = accountById.next(hash, slot))
        {
            final int accountIndex = accountById.reference(slot) - 1;
            if (view.at(accountIndex).accountId() == accountId)
            {
                return accountIndex;
            }
        }
        return NO_ACCOUNT;
    }

    /**
     * Find an account without reading its record.
     *
     * @param accountId any value.
     * @return index of an account, most likely this one, or {@link #NO_ACCOUNT}.
     */
    public int peekAccount(final long accountId)
    {
        return (int)accountById.peek(Hashing64.mix(0, accountId)) - 1;
    }

    /**
     * @param accountId any value.
     * @return the account, or null; valid until the next call of this class.
     */
    public Account account(final long accountId)
    {
        final int accountIndex = accountIndex(accountId);
        return NO_ACCOUNT == accountIndex ? null : view.at(accountIndex);
    }

    /**
     * @param accountIndex of an account that exists.
     * @return the account; valid until the next call of this class.
     */
    public Account accountAt(final int accountIndex)
    {
        return view.at(accountIndex);
    }

    /** @return number of accounts. */
    public int accountCount()
    {
        return accountCount;
    }

    /** @return number of balances. */
    public int balanceCount()
    {
        return balanceCount;
    }

    /**
     * @param count of balances.
     * @return whether this many more balances can be opened.
     */
    public boolean hasRoomFor(final int count)
    {
        return balanceCount <= ExchangeLimits.MAX_BALANCES - count;
    }

    /**
     * @param accountId  that does not exist.
     * @param feeGroupId fee group; 0 pays the instrument's own rates.
     * @return the new account; valid until the next call of this class.
     */
    public Account createAccount(final long accountId, final int feeGroupId)
    {
        Invariants.require(NO_ACCOUNT == accountIndex(accountId), "account is new");
        final int accountIndex = accountCount++;
        accounts.ensure((long)accountCount * Account.LENGTH);
        accountById.add(Hashing64.mix(0, accountId), accountIndex + 1);
        return view.at(accountIndex).create(accountId, feeGroupId);
    }

    /**
     * @param accountIndex of the account that owns it.
     * @param assetId      of the asset.
     * @return handle of the balance, or {@link #NO_BALANCE}.
     */
    public int balance(final int accountIndex, final int assetId)
    {
        final long owner = owner(accountIndex, assetId);
        final long hash = Hashing64.mix(0, owner);
        for (int slot = balanceByOwner.first(hash); HashIndex.MISSING != slot; slot = balanceByOwner.next(hash, slot))
        {
            final int handle = balanceByOwner.reference(slot) - 1;
            if ((ownerAndNext(handle) & OWNER_MASK) == owner)
            {
                return handle;
            }
        }
        return NO_BALANCE;
    }

    /**
     * Find a balance without reading its record.
     *
     * @param accountIndex of the account that owns it.
     * @param assetId      of the asset.
     * @return handle of a balance, most likely this one, or {@link #NO_BALANCE}.
     */
    public int peekBalance(final int accountIndex, final int assetId)
    {
        return (int)balanceByOwner.peek(Hashing64.mix(0, owner(accountIndex, assetId))) - 1;
    }

    private static long owner(final int accountIndex, final int assetId)
    {
        return (long)accountIndex << ASSET_BITS | assetId;
    }

    private long ownerAndNext(final int handle)
    {
        return balance.at(handle).ownerAndNext();
    }

    /**
     * List the balances of an account.
     *
     * @param accountIndex of the account that owns them.
     * @param assetIds     set to their asset ids, ascending. Its length must be {@link ExchangeLimits#MAX_ASSETS}.
     * @return number of balances.
     */
    public int copyAssetIds(final int accountIndex, final int[] assetIds)
    {
        int count = 0;
        int handle = view.at(accountIndex).latestBalance();
        while (NO_BALANCE != handle)
        {
            assetIds[count++] = assetId(handle);
            handle = (int)(ownerAndNext(handle) >>> OWNER_BITS) - 1;
        }
        Arrays.sort(assetIds, 0, count);
        return count;
    }

    /**
     * @param accountIndex of the account that owns it.
     * @param assetId      of the asset.
     * @return handle of the balance; a new one is zero and has version 0.
     */
    public int openBalance(final int accountIndex, final int assetId)
    {
        final int known = balance(accountIndex, assetId);
        return NO_BALANCE == known ? addBalance(accountIndex, assetId) : known;
    }

    private int addBalance(final int accountIndex, final int assetId)
    {
        Invariants.require(hasRoomFor(1), "room for a balance was checked");
        final int handle = balanceCount++;
        final long owner = owner(accountIndex, assetId);
        final long next = view.at(accountIndex).latestBalance() + 1;
        balances.ensure((long)balanceCount * Balance.LENGTH);
        balance.at(handle).set(0, 0, 0);
        balance.ownerAndNext(next << OWNER_BITS | owner);
        view.latestBalance(handle);
        balanceByOwner.add(Hashing64.mix(0, owner), handle + 1);
        return handle;
    }

    /**
     * @param handle of a balance, or {@link #NO_BALANCE}.
     * @return what may be traded or withdrawn, minor units.
     */
    public long available(final int handle)
    {
        return NO_BALANCE == handle ? 0 : balance.at(handle).available();
    }

    /**
     * @param handle of a balance, or {@link #NO_BALANCE}.
     * @return what is reserved, minor units.
     */
    public long held(final int handle)
    {
        return NO_BALANCE == handle ? 0 : balance.at(handle).held();
    }

    /**
     * @param handle of a balance, or {@link #NO_BALANCE}.
     * @return number of changes so far.
     */
    public long version(final int handle)
    {
        return NO_BALANCE == handle ? 0 : balance.at(handle).version();
    }

    /**
     * @param handle of a balance.
     * @return asset that it counts.
     */
    public int assetId(final int handle)
    {
        return (int)ownerAndNext(handle) & (1 << ASSET_BITS) - 1;
    }

    /**
     * @param assetId of an asset that exists.
     * @return deposits less withdrawals, which equals the sum of all balances of the asset.
     */
    public long netDeposits(final int assetId)
    {
        return netDeposits[assetId];
    }

    /**
     * @param assetId of an asset that exists.
     * @param amount  positive.
     * @return whether the sum of all balances of the asset still fits in a long after this deposit.
     */
    public boolean canDeposit(final int assetId, final long amount)
    {
        return netDeposits[assetId] <= Long.MAX_VALUE - amount;
    }

    /**
     * Add money that comes from outside the exchange.
     *
     * @param handle of the balance.
     * @param amount positive. {@link #canDeposit} must allow it.
     * @param after  set to the balance after it.
     */
    public void deposit(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0 && canDeposit(assetId(handle), amount), "deposit was checked");
        netDeposits[assetId(handle)] += amount;
        change(handle, amount, 0, after);
    }

    /**
     * Take money that leaves the exchange.
     *
     * @param handle of the balance.
     * @param amount positive, at most what is available.
     * @param after  set to the balance after it.
     */
    public void withdraw(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "withdrawal is positive");
        netDeposits[assetId(handle)] -= amount;
        change(handle, -amount, 0, after);
    }

    /**
     * Read a balance without changing it.
     *
     * @param handle of the balance.
     * @param as     set to the balance.
     */
    public void read(final int handle, final BalanceLeg as)
    {
        as.set(available(handle), held(handle), version(handle));
    }

    /**
     * Reserve money for an order or a withdrawal.
     *
     * @param handle of the balance.
     * @param amount positive, at most what is available.
     * @param after  set to the balance after it.
     */
    public void hold(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "hold is positive");
        change(handle, -amount, amount, after);
    }

    /**
     * Make reserved money available again.
     *
     * @param handle of the balance.
     * @param amount positive, at most what is held.
     * @param after  set to the balance after it.
     */
    public void release(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "release is positive");
        change(handle, amount, -amount, after);
    }

    /**
     * Take reserved money that leaves the exchange.
     *
     * @param handle of the balance.
     * @param amount positive, at most what is held.
     * @param after  set to the balance after it.
     */
    public void withdrawHeld(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "withdrawal is positive");
        netDeposits[assetId(handle)] -= amount;
        change(handle, 0, -amount, after);
    }

    /**
     * Take money for another account. {@link #transferIn} of the same amount must follow.
     *
     * @param handle of the payer's balance.
     * @param amount positive, at most what is available.
     * @param after  set to the balance after it.
     */
    public void transferOut(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "transfer is positive");
        change(handle, -amount, 0, after);
    }

    /**
     * Add money that {@link #transferOut} took from another account.
     *
     * @param handle of the payee's balance.
     * @param amount positive, the same as {@link #transferOut} took.
     * @param after  set to the balance after it.
     */
    public void transferIn(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "transfer is positive");
        change(handle, amount, 0, after);
    }

    /**
     * Replace a reserved amount by another one.
     *
     * @param handle    of the balance.
     * @param oldAmount positive, reserved so far.
     * @param newAmount positive, at most the available amount plus the old one.
     * @param after     set to the balance after it.
     */
    public void rehold(final int handle, final long oldAmount, final long newAmount, final BalanceLeg after)
    {
        Invariants.require(oldAmount > 0 && newAmount > 0, "hold is positive");
        change(handle, oldAmount - newAmount, newAmount - oldAmount, after);
    }

    /**
     * Pay for a fill with reserved money.
     *
     * @param handle of the payer's balance.
     * @param amount positive, paid.
     * @param refund not negative. It was reserved for this fill but is not needed, so it becomes available.
     * @param after  set to the balance after it.
     */
    public void settleDebit(final int handle, final long amount, final long refund, final BalanceLeg after)
    {
        Invariants.require(amount > 0 && refund >= 0, "debit is positive");
        change(handle, refund, -(amount + refund), after);
    }

    /**
     * Add what a fill or a fee pays. A negative amount takes a rebate from revenue.
     *
     * @param handle of the receiver's balance.
     * @param amount received; negative only for a rebate.
     * @param after  set to the balance after it.
     */
    public void settleCredit(final int handle, final long amount, final BalanceLeg after)
    {
        change(handle, amount, 0, after);
    }

    private void change(final int handle, final long availableDelta, final long heldDelta, final BalanceLeg after)
    {
        balance.at(handle);
        final long available = balance.available() + availableDelta;
        final long held = balance.held() + heldDelta;
        final long version = balance.version() + 1;
        Invariants.require((available | held) >= 0, "no balance goes below zero");
        balance.set(available, held, version);
        after.set(available, held, version);
    }

    /**
     * Restore an account's counters from a snapshot.
     *
     * @param accountIndex           of an account that was just created.
     * @param accountSeq             of its last report.
     * @param forgottenRequestTimeNs latest request time among its orders that are no longer remembered.
     */
    public void restore(final int accountIndex, final long accountSeq, final long forgottenRequestTimeNs)
    {
        view.at(accountIndex).accountSeq(accountSeq);
        view.onOrderForgotten(forgottenRequestTimeNs);
    }

    /**
     * Restore a balance from a snapshot.
     *
     * @param accountIndex of the account that owns it.
     * @param assetId      of the asset.
     * @param available    minor units, not negative.
     * @param held         minor units, not negative.
     * @param version      not negative; 0 for a balance that never changed.
     */
    public void restoreBalance(
        final int accountIndex, final int assetId, final long available, final long held, final long version)
    {
        Invariants.require(
            available >= 0 && held >= 0 && (version > 0 || (0 == version && 0 == available && 0 == held)),
            "restored balance is sound");
        Invariants.require(available <= Long.MAX_VALUE - held, "restored balance is sound");
        Invariants.require(canDeposit(assetId, available + held), "restored balances fit their asset's total");
        balance.at(openBalance(accountIndex, assetId)).set(available, held, version);
        netDeposits[assetId] += available + held;
    }

    /** @return bytes that the records of accounts and balances take. */
    public long recordBytes()
    {
        return (long)accountCount * Account.LENGTH + (long)balanceCount * Balance.LENGTH;
    }

    /** @return indexes of all accounts, sorted by account id. The method allocates. */
    public int[] accountsById()
    {
        final long[] ids = new long[accountCount];
        for (int accountIndex = 0; accountIndex < accountCount; accountIndex++)
        {
            ids[accountIndex] = view.at(accountIndex).accountId();
        }
        Arrays.sort(ids);
        final int[] sorted = new int[accountCount];
        for (int i = 0; i < accountCount; i++)
        {
            sorted[i] = accountIndex(ids[i]);
        }
        return sorted;
    }
}
