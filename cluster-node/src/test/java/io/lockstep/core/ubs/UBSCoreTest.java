package io.lockstep.core.ubs;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.InvariantViolation;
import io.lockstep.core.types.RequestId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The last line of defence of the balances. No command reaches it while the handlers' own checks are right. */
class UBSCoreTest
{
    /** Too large for the {@link AccountIndexCache}, so it is found in the hash table. */
    private static final long UNCACHED_ID = 1L << 40;
    private static final int ASSET = 3;

    private final UBSCore ubs = new UBSCore();
    private final BalanceLeg leg = new BalanceLeg();
    private final int account = ubs.createAccount(7, 0).accountIndex();
    private final int balance = ubs.openBalance(account, ASSET);

    private void assertState(final long available, final long held, final long version, final long netDeposits)
    {
        assertEquals(
            List.of(available, held, version, netDeposits),
            List.of(ubs.available(balance), ubs.held(balance), ubs.version(balance), ubs.netDeposits(ASSET)));
        assertEquals(List.of(available, held, version), List.of(leg.available(), leg.held(), leg.version()));
    }

    private static void assertStops(final Executable... changes)
    {
        for (int i = 0; i < changes.length; i++)
        {
            assertThrows(InvariantViolation.class, changes[i], "change " + i);
        }
    }

    @Test
    void shouldTellApartAccountsWhoseHashesShareTheirUpperHalf()
    {
        final long step = BigInteger.valueOf(Hashing64.mix(0, 1)).modInverse(BigInteger.TWO.pow(64)).longValue();
        final long id = UNCACHED_ID + 7;
        assertEquals(Hashing64.mix(0, id) >>> 32, Hashing64.mix(0, id - step) >>> 32);
        final int first = ubs.createAccount(id, 0).accountIndex();
        assertEquals(UBSCore.NO_ACCOUNT, ubs.accountIndex(id - step));
        final int other = ubs.createAccount(id - step, 0).accountIndex();
        assertEquals(List.of(first, other), List.of(ubs.accountIndex(id), ubs.accountIndex(id - step)));
    }

    @Test
    void shouldCountOnlyMoneyThatEntersOrLeavesTheExchange()
    {
        ubs.deposit(balance, 100, leg);
        ubs.withdraw(balance, 10, leg);
        assertState(90, 0, 2, 90);
        ubs.hold(balance, 50, leg);
        ubs.withdrawHeld(balance, 20, leg);
        assertState(40, 30, 4, 70);
        ubs.rehold(balance, 30, 35, leg);
        ubs.settleDebit(balance, 10, 5, leg);
        assertState(40, 20, 6, 70);
    }

    @Test
    void shouldStopAtAnAmountThatIsNotPositiveOrNotCovered()
    {
        ubs.deposit(balance, 10, leg);
        ubs.hold(balance, 4, leg);

        assertStops(
            () -> ubs.deposit(balance, 0, leg), () -> ubs.deposit(balance, Long.MAX_VALUE - 9, leg),
            () -> ubs.withdraw(balance, 0, leg), () -> ubs.withdrawHeld(balance, 0, leg),
            () -> ubs.hold(balance, 0, leg), () -> ubs.hold(balance, 7, leg),
            () -> ubs.release(balance, 0, leg), () -> ubs.release(balance, 5, leg),
            () -> ubs.transferOut(balance, 0, leg), () -> ubs.transferIn(balance, 0, leg),
            () -> ubs.rehold(balance, 0, 1, leg), () -> ubs.rehold(balance, 1, 0, leg),
            () -> ubs.settleDebit(balance, 0, 1, leg), () -> ubs.settleDebit(balance, 2, -1, leg),
            () -> ubs.createAccount(7, 0));
        assertState(6, 4, 2, 10);
    }

    @Test
    void shouldRestoreOnlyBalancesThatFitTheirAssetsTotal()
    {
        final int other = ubs.createAccount(8, 0).accountIndex();
        assertStops(
            () -> ubs.restoreBalance(account, ASSET, -1, 1, 1), () -> ubs.restoreBalance(account, ASSET, 1, -1, 1),
            () -> ubs.restoreBalance(account, ASSET, 1, 0, 0), () -> ubs.restoreBalance(account, ASSET, 0, 1, 0),
            () -> ubs.restoreBalance(account, ASSET, 0, 0, -1),
            () -> ubs.restoreBalance(account, ASSET, Long.MAX_VALUE, Long.MAX_VALUE, 1));

        ubs.restoreBalance(other, ASSET + 1, 0, 0, 0);
        ubs.restoreBalance(account, ASSET, Long.MAX_VALUE - 2, 2, 9);
        ubs.read(balance, leg);
        assertState(Long.MAX_VALUE - 2, 2, 9, Long.MAX_VALUE);
        assertStops(() -> ubs.restoreBalance(other, ASSET, 1, 1, 1));
    }

    @Test
    void shouldRestoreTheCountersOfAnAccount()
    {
        ubs.restore(account, 5, 9);

        assertEquals(1, ubs.accountCount());
        assertFalse(ubs.accountAt(account).isIndexed());
        assertEquals(6, ubs.accountAt(account).nextAccountSeq());
        assertEquals(9, ubs.accountAt(account).forgottenRequestTimeNs());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, UNCACHED_ID})
    void shouldKeepTheBalancesOfManyAccountsApart(final long baseId)
    {
        for (int id = 300; id > 7; id--)
        {
            final int index = ubs.createAccount(baseId + id, 0).accountIndex();
            ubs.deposit(ubs.openBalance(index, 1), id, leg);
            ubs.deposit(ubs.openBalance(index, ExchangeLimits.MAX_ASSETS), 1, leg);
        }

        final int[] assetIds = new int[ExchangeLimits.MAX_ASSETS];
        for (int id = 8; id <= 300; id++)
        {
            assertEquals(id, ubs.available(ubs.balance(ubs.accountIndex(baseId + id), 1)));
            assertEquals(baseId + id, ubs.accountAt(ubs.accountsById()[id - 7]).accountId());
            assertArrayEquals(
                new int[]{1, ExchangeLimits.MAX_ASSETS},
                Arrays.copyOf(assetIds, ubs.copyAssetIds(ubs.accountIndex(baseId + id), assetIds)));
        }
        assertTrue(ubs.hasRoomFor(ExchangeLimits.MAX_BALANCES - ubs.balanceCount()));
        assertFalse(ubs.hasRoomFor(ExchangeLimits.MAX_BALANCES - ubs.balanceCount() + 1));
    }

    /** An order whose id counts as the greatest is not looked up, so its copy would be placed again. */
    @Test
    void shouldCallOnlyAnIdAboveAllEarlierOnesTheGreatest()
    {
        final RequestId id = new RequestId();
        for (final String text : List.of("1", "2", "order-0001", "order-0002", "pother-001"))
        {
            id.set(text);
            assertTrue(ubs.accountAt(account).isGreatestId(id), text);
            ubs.accountAt(account).onClientOrderId(id);
            assertFalse(ubs.accountAt(account).isGreatestId(id), text);
        }
        id.set("zzz");
        assertFalse(ubs.accountAt(account).isGreatestId(id));
    }
}
