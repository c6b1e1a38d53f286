package io.lockstep.core.ubs;

import java.util.Arrays;

/**
 * Maps small account ids to account indexes with an array. A hit needs no hash and no key comparison, and the array is
 * denser than a hash table. An account's index never changes, so no entry goes stale.
 * <p>
 * The array grows with the number of accounts, so it suits ids that are counted up from near 0. Ids beyond its end are
 * not cached.
 */
final class AccountIndexCache
{
    /** Limits the array, because a command waits while it is copied to grow. */
    static final int MAX_IDS = 65_536;
    static final int MIN_IDS = 4_096;

    /** By account id: the account's index + 1, or 0 if it is not cached. */
    private int[] entries = new int[MIN_IDS];

    /** Returns {@link UBSCore#NO_ACCOUNT} on a miss, although the account may exist. */
    int get(final long accountId)
    {
        return covers(accountId) ? entries[(int)accountId] - 1 : UBSCore.NO_ACCOUNT;
    }

    /** @param accountIndex may be {@link UBSCore#NO_ACCOUNT}, which leaves the id uncached. */
    void put(final long accountId, final int accountIndex)
    {
        if (covers(accountId))
        {
            entries[(int)accountId] = accountIndex + 1;
        }
    }

    /** Grows the array to between two and four entries for each account, and caches the new one. */
    void onCreated(final long accountId, final int accountIndex)
    {
        final int length = Math.min(MAX_IDS, 4 * Integer.highestOneBit(accountIndex));
        if (length > entries.length)
        {
            entries = Arrays.copyOf(entries, length);
        }
        put(accountId, accountIndex);
    }

    private boolean covers(final long accountId)
    {
        return Long.compareUnsigned(accountId, entries.length) < 0;
    }
}
