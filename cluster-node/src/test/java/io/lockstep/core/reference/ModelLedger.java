package io.lockstep.core.reference;

import java.util.Map;
import java.util.TreeMap;

/**
 * The reference model's balances. A balance is opened as soon as it may be needed, so that a full table cannot prevent
 * a later settlement.
 */
final class ModelLedger
{
    /** By account, then asset. */
    final Map<Long, TreeMap<Integer, Leg>> balances = new TreeMap<>();
    /** By asset: what came in less what went out. */
    final Map<Integer, Long> netDeposits = new TreeMap<>();
    private final Limits limits;

    ModelLedger(final Limits limits)
    {
        this.limits = limits;
    }

    Leg balance(final long accountId, final int assetId)
    {
        final Map<Integer, Leg> ofAccount = balances.get(accountId);
        final Leg balance = null == ofAccount ? null : ofAccount.get(assetId);
        return null == balance ? Leg.NONE : balance;
    }

    long available(final long accountId, final int assetId)
    {
        return balance(accountId, assetId).available();
    }

    /** Have it, with nothing in it. */
    void open(final long accountId, final int assetId)
    {
        balances.computeIfAbsent(accountId, id -> new TreeMap<>()).putIfAbsent(assetId, Leg.NONE);
    }

    boolean hasRoomFor(final int count)
    {
        return balances.values().stream().mapToInt(Map::size).sum() + count <= limits.maxBalances;
    }

    /** One change: one more version, whatever the amounts are. */
    Leg change(final long accountId, final int assetId, final long availableDelta, final long heldDelta)
    {
        final Leg before = balance(accountId, assetId);
        final Leg after = new Leg(
            Math.addExact(before.available(), availableDelta),
            Math.addExact(before.held(), heldDelta),
            before.version() + 1);
        if (after.available() < 0 || after.held() < 0)
        {
            throw new IllegalStateException("negative balance of " + accountId + " in " + assetId + ": " + after);
        }
        balances.computeIfAbsent(accountId, id -> new TreeMap<>()).put(assetId, after);
        return after;
    }

    long netDeposits(final int assetId)
    {
        return netDeposits.getOrDefault(assetId, 0L);
    }

    void onMoneyIn(final int assetId, final long amount)
    {
        netDeposits.put(assetId, Math.addExact(netDeposits(assetId), amount));
    }
}
