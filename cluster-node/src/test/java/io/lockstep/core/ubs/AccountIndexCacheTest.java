package io.lockstep.core.ubs;

import io.lockstep.core.types.Hashing64;
import org.junit.jupiter.api.Test;

import java.math.BigInteger;

import static io.lockstep.core.ubs.AccountIndexCache.MAX_IDS;
import static io.lockstep.core.ubs.AccountIndexCache.MIN_IDS;
import static io.lockstep.core.ubs.UBSCore.NO_ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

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
    }

    /** Two ids collide, so a peek at the hash table returns the wrong account. Only the cache gives the right one. */
    @Test
    void shouldCacheOnLookupAnAccountThatWasCreatedBeforeTheArrayCoveredItsId()
    {
        final long step = BigInteger.valueOf(Hashing64.mix(0, 1)).modInverse(BigInteger.TWO.pow(64)).longValue();
        final UBSCore ubs = new UBSCore();
        ubs.createAccount(MIN_IDS - step, 0);
        final int index = ubs.createAccount(MIN_IDS, 0).accountIndex();
        for (int id = 1; id < MIN_IDS; id++)
        {
            ubs.createAccount(id, 0);
        }
        assertNotEquals(index, ubs.peekAccount(MIN_IDS));

        assertEquals(index, ubs.accountIndex(MIN_IDS));

        assertEquals(index, ubs.peekAccount(MIN_IDS));
        assertEquals(NO_ACCOUNT, ubs.accountIndex(MIN_IDS + 1));
    }
}
