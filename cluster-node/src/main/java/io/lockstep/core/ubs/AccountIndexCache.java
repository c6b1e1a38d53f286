package io.lockstep.core.ubs;

import java.util.Arrays;

/**
 * Caches the indexes of accounts with small ids in an array, indexed by id. A hit needs no hash and no key comparison,
 * and the array is denser than a hash table. Indexes never change, so no entry goes stale.
 * <p>
 * The array grows with the number of accounts, so it suits ids that are counted up. Ids beyond its end are not cached.
 */
final class AccountIndexCache
{
    /** Bounds the copy that one command may have to wait for. */
    static final int MAX_IDS = 65_536;
    static final int MIN_IDS = 4_096;

    /** Each entry is the index + 1, or 0. */
    private int[] entries = new int[MIN_IDS];

    /** Returns {@link UBSCore#NO_ACCOUNT} on a miss, although the account may exist. */
    int get(final long accountId)
    {
        return covers(accountId) ? entries[(int)accountId] - 1 : UBSCore.NO_ACCOUNT;
    }

    private boolean covers(final long accountId)
    {
        return Long.compareUnsigned(accountId, entries.length) < 0;
    }

    /** If the id is beyond the array now, the account stays uncached when the array grows. */
    void onCreated(final long accountId, final int accountIndex)
    {
        final int length = Math.min(MAX_IDS, 4 * Integer.highestOneBit(accountIndex));
        if (length > entries.length)
        {
            entries = Arrays.copyOf(entries, length);
        }
        if (covers(accountId))
        {
            entries[(int)accountId] = accountIndex + 1;
        }
    }
}
