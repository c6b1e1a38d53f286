package io.lockstep.core.ubs;

import io.lockstep.core.types.ExchangeLimits;
import org.junit.jupiter.api.Test;

import static io.lockstep.core.ubs.BalanceHandleCache.MAX_ACCOUNTS;
import static io.lockstep.core.ubs.UBSCore.NO_BALANCE;
import static org.junit.jupiter.api.Assertions.assertEquals;

class BalanceHandleCacheTest
{
    private static final int ASSET = ExchangeLimits.MAX_ASSETS;

    private final BalanceHandleCache cache = new BalanceHandleCache();

    @Test
    void shouldKeepItsHandlesWhileItGrowsToItsLimit()
    {
        for (int account = 0; account <= MAX_ACCOUNTS; account++)
        {
            assertEquals(NO_BALANCE, cache.get(account, ASSET));
            cache.onCreated(account, ASSET, 3 * account);
        }
        for (int account = 0; account < MAX_ACCOUNTS; account++)
        {
            assertEquals(3 * account, cache.get(account, ASSET));
            assertEquals(NO_BALANCE, cache.get(account, ASSET - 1));
        }
        assertEquals(NO_BALANCE, cache.get(MAX_ACCOUNTS, ASSET));
    }

    @Test
    void shouldNotGrowForAnAssetWithFewBalances()
    {
        cache.onCreated(4, ASSET, 7);
        assertEquals(NO_BALANCE, cache.get(4, ASSET));
    }

    @Test
    void shouldMissForIdsOutOfRange()
    {
        cache.onCreated(0, ASSET, 7);
        assertEquals(NO_BALANCE, cache.get(UBSCore.NO_ACCOUNT, ASSET));
        assertEquals(NO_BALANCE, cache.get(0, ASSET + 1));
        assertEquals(NO_BALANCE, cache.get(0, -1));
    }

    @Test
    void shouldLetTheCoreFindBalancesThatWereOpenedBeyondItsEnd()
    {
        final UBSCore ubs = new UBSCore();
        final int[] handles = new int[100];
        for (int account = 0; account < handles.length; account++)
        {
            ubs.createAccount(account + 1, 0);
        }
        for (int account = handles.length - 1; account >= 0; account--)
        {
            handles[account] = ubs.openBalance(account, ASSET);
        }
        for (int account = 0; account < handles.length; account++)
        {
            assertEquals(handles[account], ubs.balance(account, ASSET));
            assertEquals(handles[account], ubs.peekBalance(account, ASSET));
        }
    }
}
