package io.lockstep.core.ubs;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Invariants;

import java.util.Arrays;

/**
 * The User Balance Core: all accounts and balances, and the only code that changes a balance.
 * <p>
 * An account has an index and a balance has a handle; neither ever changes. An order stores the handles of its two
 * balances, so a fill needs no look-up.
 * <p>
 * Amounts are in minor units, and positive unless stated otherwise. Every change raises the balance's version by one
 * and writes the resulting balance to the {@code after} parameter. Callers must check {@link #available} first: a
 * change that would make a balance negative breaks an invariant and stops the node.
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

    private final OffHeapMemory accounts = new OffHeapMemory(64L * Account.LENGTH);
    private final OffHeapMemory balances = new OffHeapMemory(64L * Balance.LENGTH);
    private final HashIndex accountById = new HashIndex(128);
    private final HashIndex balanceByOwner = new HashIndex(128);
    private final AccountIndexCache indexCache = new AccountIndexCache();
    private final BalanceHandleCache handles = new BalanceHandleCache();
    private final long[] netDeposits = new long[ExchangeLimits.MAX_ASSETS + 1];
    private final Account view = new Account(accounts);
    private final Balance balance = new Balance(balances);
    private int accountCount;
    private int balanceCount;

    /** Creates a separate account flyweight, for callers that read several accounts at a time. */
    public Account newView()
    {
        return new Account(accounts);
    }

    /** Returns the index of the account, or {@link #NO_ACCOUNT}. */
    public int accountIndex(final long accountId)
    {
        final int cached = indexCache.get(accountId);
        if (NO_ACCOUNT != cached)
        {
            return cached;
        }
        final int likely = accountById.firstReference(Hashing64.mix(0, accountId)) - 1;
        final int accountIndex =
            NO_ACCOUNT == likely || view.at(likely).accountId() == accountId ? likely : searchAccount(accountId);
        indexCache.put(accountId, accountIndex);
        return accountIndex;
    }

    private int searchAccount(final long accountId)
    {
        final long hash = Hashing64.mix(0, accountId);
        for (int slot = accountById.first(hash); HashIndex.MISSING != slot; slot = accountById.next(hash, slot))
        {
            final int accountIndex = accountById.reference(hash, slot) - 1;
            if (view.at(accountIndex).accountId() == accountId)
            {
                return accountIndex;
            }
        }
        return NO_ACCOUNT;
    }

    /** For prefetching: returns the likely index of the account, or {@link #NO_ACCOUNT}, without reading a record. */
    public int peekAccount(final long accountId)
    {
        final int cached = indexCache.get(accountId);
        return NO_ACCOUNT != cached ? cached : (int)accountById.peek(Hashing64.mix(0, accountId)) - 1;
    }

    /** Returns the account, or null. The flyweight is valid until the next call on this class. */
    public Account account(final long accountId)
    {
        final int accountIndex = accountIndex(accountId);
        return NO_ACCOUNT == accountIndex ? null : view.at(accountIndex);
    }

    /** Returns an existing account. The flyweight is valid until the next call on this class. */
    public Account accountAt(final int accountIndex)
    {
        return view.at(accountIndex);
    }

    public int accountCount()
    {
        return accountCount;
    }

    public int balanceCount()
    {
        return balanceCount;
    }

    public boolean hasRoomFor(final int count)
    {
        return balanceCount <= ExchangeLimits.MAX_BALANCES - count;
    }

    /** Creates an account with an unused id. The flyweight is valid until the next call on this class. */
    public Account createAccount(final long accountId, final int feeGroupId)
    {
        Invariants.require(NO_ACCOUNT == accountIndex(accountId), "account is new");
        final int accountIndex = accountCount++;
        accounts.ensure((long)accountCount * Account.LENGTH);
        accountById.add(Hashing64.mix(0, accountId), accountIndex + 1);
        indexCache.onCreated(accountId, accountIndex);
        return view.at(accountIndex).create(accountId, feeGroupId);
    }

    /** Returns the handle of the account's balance of an asset, or {@link #NO_BALANCE}. */
    public int balance(final int accountIndex, final int assetId)
    {
        final int cached = handles.get(accountIndex, assetId);
        return NO_BALANCE == cached ? searchBalance(accountIndex, assetId) : cached;
    }

    private int searchBalance(final int accountIndex, final int assetId)
    {
        final long owner = owner(accountIndex, assetId);
        final long hash = Hashing64.mix(0, owner);
        for (int slot = balanceByOwner.first(hash); HashIndex.MISSING != slot; slot = balanceByOwner.next(hash, slot))
        {
            final int handle = balanceByOwner.reference(hash, slot) - 1;
            if ((ownerAndNext(handle) & OWNER_MASK) == owner)
            {
                handles.put(accountIndex, assetId, handle);
                return handle;
            }
        }
        return NO_BALANCE;
    }

    /** For prefetching: returns the likely handle of the balance, or {@link #NO_BALANCE}, without reading a record. */
    public int peekBalance(final int accountIndex, final int assetId)
    {
        final int cached = handles.get(accountIndex, assetId);
        return NO_BALANCE != cached ? cached :
            (int)balanceByOwner.peek(Hashing64.mix(0, owner(accountIndex, assetId))) - 1;
    }

    /** Loads the first cache line of each account. Wrong indexes are harmless. */
    public void prefetchAccounts(final int[] accountIndexes, final int count)
    {
        accounts.prefetch(accountIndexes, count, Account.LENGTH);
    }

    /** Loads the cache line of each balance. Wrong handles are harmless. */
    public void prefetchBalances(final int[] balanceHandles, final int count)
    {
        balances.prefetch(balanceHandles, count, Balance.LENGTH);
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
     * Writes the asset ids of an account's balances to the array, ascending, and returns their number. The array's
     * length must be {@link ExchangeLimits#MAX_ASSETS}.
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

    /** Returns the handle of a balance, creating it with zero amounts and version 0 if needed. */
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
        handles.onCreated(accountIndex, assetId, handle);
        return handle;
    }

    /** Returns the amount that may be traded or withdrawn; 0 for {@link #NO_BALANCE}. */
    public long available(final int handle)
    {
        return NO_BALANCE == handle ? 0 : balance.at(handle).available();
    }

    /** Returns the reserved amount; 0 for {@link #NO_BALANCE}. */
    public long held(final int handle)
    {
        return NO_BALANCE == handle ? 0 : balance.at(handle).held();
    }

    /** Returns the number of changes of the balance so far; 0 for {@link #NO_BALANCE}. */
    public long version(final int handle)
    {
        return NO_BALANCE == handle ? 0 : balance.at(handle).version();
    }

    public int assetId(final int handle)
    {
        return (int)ownerAndNext(handle) & (1 << ASSET_BITS) - 1;
    }

    /** Returns an asset's deposits less withdrawals, which equals the sum of all its balances. */
    public long netDeposits(final int assetId)
    {
        return netDeposits[assetId];
    }

    /** Whether the sum of all balances of the asset still fits in a long after this deposit. */
    public boolean canDeposit(final int assetId, final long amount)
    {
        return netDeposits[assetId] <= Long.MAX_VALUE - amount;
    }

    /** Credits money from outside the exchange. {@link #canDeposit} must allow the amount. */
    public void deposit(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0 && canDeposit(assetId(handle), amount), "deposit was checked");
        netDeposits[assetId(handle)] += amount;
        change(handle, amount, 0, after);
    }

    /** Debits available money that leaves the exchange. */
    public void withdraw(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "withdrawal is positive");
        netDeposits[assetId(handle)] -= amount;
        change(handle, -amount, 0, after);
    }

    /** Copies a balance to {@code as} without changing it. */
    public void read(final int handle, final BalanceLeg as)
    {
        as.set(available(handle), held(handle), version(handle));
    }

    /** Reserves available money for an order or a withdrawal. */
    public void hold(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "hold is positive");
        change(handle, -amount, amount, after);
    }

    /** Makes held money available again. */
    public void release(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "release is positive");
        change(handle, amount, -amount, after);
    }

    /** Debits held money that leaves the exchange. */
    public void withdrawHeld(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "withdrawal is positive");
        netDeposits[assetId(handle)] -= amount;
        change(handle, 0, -amount, after);
    }

    /** Debits the payer of a transfer. {@link #transferIn} of the same amount must follow. */
    public void transferOut(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "transfer is positive");
        change(handle, -amount, 0, after);
    }

    /** Credits the payee with the amount that {@link #transferOut} debited. */
    public void transferIn(final int handle, final long amount, final BalanceLeg after)
    {
        Invariants.require(amount > 0, "transfer is positive");
        change(handle, amount, 0, after);
    }

    /** Replaces a hold. The new amount may be at most the available amount plus the old hold. */
    public void rehold(final int handle, final long oldAmount, final long newAmount, final BalanceLeg after)
    {
        Invariants.require(oldAmount > 0 && newAmount > 0, "hold is positive");
        change(handle, oldAmount - newAmount, newAmount - oldAmount, after);
    }

    /**
     * Pays for a fill from held money. The refund, which may be 0, is the unused part of the hold and becomes
     * available.
     */
    public void settleDebit(final int handle, final long amount, final long refund, final BalanceLeg after)
    {
        Invariants.require(amount > 0 && refund >= 0, "debit is positive");
        change(handle, refund, -(amount + refund), after);
    }

    /** Credits the proceeds of a fill, or a fee. A negative amount pays a rebate from the revenue account. */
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

    /** Restores the counters of a newly created account from a snapshot. */
    public void restore(final int accountIndex, final long accountSeq, final long forgottenRequestTimeNs)
    {
        view.at(accountIndex).accountSeq(accountSeq);
        view.onOrderForgotten(forgottenRequestTimeNs);
    }

    /** Restores a balance from a snapshot. No value may be negative; version 0 means that it never changed. */
    public void restoreBalance(
        final int accountIndex, final int assetId, final long available, final long held, final long version)
    {
        Invariants.require(
            available >= 0 && held >= 0 && (version > 0 || (0 == version && 0 == available && 0 == held)),
            "restored balance is valid");
        Invariants.require(available <= Long.MAX_VALUE - held, "restored balance is valid");
        Invariants.require(canDeposit(assetId, available + held), "restored balances fit their asset's total");
        balance.at(openBalance(accountIndex, assetId)).set(available, held, version);
        netDeposits[assetId] += available + held;
    }

    /** Returns the off-heap bytes used by the records of accounts and balances. */
    public long recordBytes()
    {
        return (long)accountCount * Account.LENGTH + (long)balanceCount * Balance.LENGTH;
    }

    /** Returns the indexes of all accounts in a new array, sorted by account id. */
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
