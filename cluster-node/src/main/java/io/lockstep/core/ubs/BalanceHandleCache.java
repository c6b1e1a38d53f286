package io.lockstep.core.ubs;

import io.lockstep.core.types.ExchangeLimits;

import java.util.Arrays;

/**
 * Caches balance handles in one array for each asset, indexed by account. A hit needs no hash and no key comparison,
 * and the arrays are denser than a hash table. Handles never change, so no entry goes stale.
 * <p>
 * An array grows with the number of its asset's balances, so it takes at most 16 bytes for each. Accounts beyond its
 * end are not cached.
 */
final class BalanceHandleCache
{
    /** Bounds the copy that one command may have to wait for. */
    static final int MAX_ACCOUNTS = 65_536;
    private static final int[] EMPTY = {};

    /** Each entry is the handle + 1, or 0. */
    private final int[][] entriesByAsset = new int[ExchangeLimits.MAX_ASSETS + 1][];
    private final int[] balanceCounts = new int[ExchangeLimits.MAX_ASSETS + 1];

    BalanceHandleCache()
    {
        Arrays.fill(entriesByAsset, EMPTY);
    }

    private int[] entries(final int assetId)
    {
        return assetId >= 0 && assetId < entriesByAsset.length ? entriesByAsset[assetId] : EMPTY;
    }

    /** Returns {@link UBSCore#NO_BALANCE} on a miss, although the balance may exist. */
    int get(final int accountIndex, final int assetId)
    {
        final int[] entries = entries(assetId);
        return accountIndex >= 0 && accountIndex < entries.length ? entries[accountIndex] - 1 : UBSCore.NO_BALANCE;
    }

    void put(final int accountIndex, final int assetId, final int handle)
    {
        final int[] entries = entries(assetId);
        if (accountIndex >= 0 && accountIndex < entries.length)
        {
            entries[accountIndex] = handle + 1;
        }
    }

    void onCreated(final int accountIndex, final int assetId, final int handle)
    {
        final int length = Math.min(MAX_ACCOUNTS, 4 * Integer.highestOneBit(++balanceCounts[assetId]));
        if (length > entriesByAsset[assetId].length)
        {
            entriesByAsset[assetId] = Arrays.copyOf(entriesByAsset[assetId], length);
        }
        put(accountIndex, assetId, handle);
    }
}
