package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.BalanceLegDecoder;
import io.lockstep.settlement.cql.Table;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recomputes balances, per-asset totals and reservations from deltas. Totals use arbitrary precision. Single-threaded.
 */
final class Ledger
{
    private final Check conservation = new Check("conservation");
    private final Check versions = new Check("versions");
    private final Check balanceCheck = new Check("balances recomputed");
    private final Check reservations = new Check("held equals open reservations");
    private final Map<Key, long[]> balances = new HashMap<>();
    private final Map<Key, long[]> reserved = new HashMap<>();
    private final Map<Integer, Totals> totals = new HashMap<>();
    private final List<Key> touched = new ArrayList<>();
    private final ExpectedTables tables;
    private long eventSeq;

    record Key(long accountId, int assetId)
    {
    }

    /**
     * Totals of one asset: the sum of all reported balances, net deposits, and the amount in transit between accounts.
     */
    private static final class Totals
    {
        private BigInteger held = BigInteger.ZERO;
        private BigInteger external = BigInteger.ZERO;
        private BigInteger transit = BigInteger.ZERO;
    }

    Ledger(final ExpectedTables tables)
    {
        this.tables = tables;
    }

    void begin(final long nextEventSeq)
    {
        eventSeq = nextEventSeq;
        touched.clear();
    }

    /**
     * Checks after each event that money is conserved, and that held balances equal the open reservations.
     *
     * @param isLastOfCommand if true, nothing may be in transit.
     */
    void end(final boolean isLastOfCommand)
    {
        for (final Key key : touched)
        {
            final Totals total = totals(key.assetId);
            conservation.require(total.held.add(total.transit).equals(total.external) &&
                (!isLastOfCommand || 0 == total.transit.signum()),
                () -> "after event " + eventSeq + " asset " + key.assetId + " adds up to " + total.held +
                (0 == total.transit.signum() ? "" : " and " + total.transit + " in transit") +
                ", but net deposits are " + total.external);
            final long held = balances.get(key)[1];
            final long sum = reserved.getOrDefault(key, new long[1])[0];
            reservations.require(held == sum, () -> "after event " + eventSeq + " account " + key.accountId +
                " holds " + held + " of asset " + key.assetId + ", its orders and withdrawals reserve " + sum);
        }
    }

    void external(final int assetId, final long amount)
    {
        final Totals total = totals(assetId);
        total.external = total.external.add(BigInteger.valueOf(amount));
    }

    void transit(final int assetId, final long amount)
    {
        final Totals total = totals(assetId);
        total.transit = total.transit.add(BigInteger.valueOf(amount));
    }

    void reserve(final long accountId, final int assetId, final long delta)
    {
        if (0 != delta)
        {
            reserved.computeIfAbsent(new Key(accountId, assetId), (key) -> new long[1])[0] += delta;
        }
    }

    void leg(
        final int leg,
        final long accountId,
        final int assetId,
        final long availableDelta,
        final long heldDelta,
        final BalanceLegDecoder after,
        final String type,
        final String refId)
    {
        leg(leg, accountId, assetId, availableDelta, heldDelta, after, type, refId, Fields.MISSING, "");
    }

    void leg(
        final int leg,
        final long accountId,
        final int assetId,
        final long availableDelta,
        final long heldDelta,
        final BalanceLegDecoder after,
        final String type,
        final String refId,
        final long counterpartyAccountId,
        final String note)
    {
        final Key key = new Key(accountId, assetId);
        final long[] balance = balances.computeIfAbsent(key, (absent) -> new long[3]);
        final long available = after.available();
        final long held = after.held();
        final long version = after.version();
        final Totals total = totals(assetId);
        total.held = total.held.add(BigInteger.valueOf(available).add(BigInteger.valueOf(held))
            .subtract(BigInteger.valueOf(balance[0])).subtract(BigInteger.valueOf(balance[1])));

        final long expectedVersion = balance[2] + 1;
        versions.require(version == expectedVersion, () -> "event " + eventSeq + " account " + accountId + " asset " +
            assetId + " has version " + version + " instead of " + expectedVersion);
        final long expectedAvailable = balance[0] + availableDelta;
        final long expectedHeld = balance[1] + heldDelta;
        balanceCheck.require(available == expectedAvailable && held == expectedHeld && available >= 0 && held >= 0,
            () -> "event " + eventSeq + " account " + accountId + " asset " + assetId + " reports " + available + "+" +
            held + ", computed " + expectedAvailable + "+" + expectedHeld);
        balance[0] = available;
        balance[1] = held;
        balance[2] = version;
        touched.add(key);
        final ExpectedRow row =
            tables.row(Table.BALANCE_LEDGER, accountId, assetId, version / ExpectedTables.BUCKET_SIZE, version)
            .set("event_seq", eventSeq).set("leg", leg).set("created_at", tables.timeMs())
            .set("event_type", type).set("ref_id", refId)
            .set("delta_avail", availableDelta).set("delta_frozen", heldDelta)
            .set("avail", available).set("frozen", held)
            .set("counterparty_user_id", counterpartyAccountId).set("note", note.isEmpty() ? null : note);
        tables.updated(Table.BALANCES, accountId, assetId).copy(row, "avail", "frozen", "version");
    }

    private Totals totals(final int assetId)
    {
        return totals.computeIfAbsent(assetId, (key) -> new Totals());
    }

    long available(final long accountId, final int assetId)
    {
        final long[] balance = balances.get(new Key(accountId, assetId));
        return null == balance ? 0 : balance[0];
    }

    Check conservation()
    {
        conservation.note(totals.size() + " assets, " + balances.size() + " balances");
        return conservation;
    }

    Check versions()
    {
        return versions;
    }

    Check balances()
    {
        return balanceCheck;
    }

    Check reservations()
    {
        return reservations;
    }
}
