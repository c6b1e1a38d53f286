package io.lockstep.core.ubs;

import org.junit.jupiter.api.Test;

import static io.lockstep.core.ubs.AccountIndexCache.MAX_IDS;
import static io.lockstep.core.ubs.AccountIndexCache.MIN_IDS;
import static io.lockstep.core.ubs.UBSCore.NO_ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;

class AccountIndexCacheTest
{
    private static final long FIRST_ID = 1_001;

    @Test
    void shouldCacheIdsThatAreCountedUpUntilTheLimit()
    {
        final AccountIndexCache cache = new AccountIndexCache();
        for (int index = 0; index < MAX_IDS; index++)
        {
            cache.onCreated(FIRST_ID + index, index);
        }

        for (long id = 0; id < FIRST_ID + MAX_IDS; id++)
        {
            assertEquals(id >= FIRST_ID && id < MAX_IDS ? id - FIRST_ID : NO_ACCOUNT, cache.get(id));
        }
    }

    @Test
    void shouldNotConfuseIdsWithTheSameLowerHalf()
    {
        final long[] ids = {7, (1L << Integer.SIZE) + 7, Long.MIN_VALUE + 7, -1, Long.MAX_VALUE};
        final UBSCore ubs = new UBSCore();
        for (final long id : ids)
        {
            assertEquals(NO_ACCOUNT, ubs.accountIndex(id));
            ubs.createAccount(id, 0);
        }

        for (int index = 0; index < ids.length; index++)
        {
            assertEquals(index, ubs.accountIndex(ids[index]));
        }
        assertEquals(0, ubs.peekAccount(ids[0]));
    }

    @Test
    void shouldFindAnAccountThatWasCreatedBeforeTheCacheCoveredItsId()
    {
        final UBSCore ubs = new UBSCore();
        ubs.createAccount(MIN_IDS, 0);
        for (int id = 1; id < MIN_IDS; id++)
        {
            ubs.createAccount(id, 0);
        }

        assertEquals(0, ubs.accountIndex(MIN_IDS));
        assertEquals(0, ubs.accountIndex(MIN_IDS), "the first lookup has cached it");
        assertEquals(NO_ACCOUNT, ubs.accountIndex(MIN_IDS + 1));
    }
}
