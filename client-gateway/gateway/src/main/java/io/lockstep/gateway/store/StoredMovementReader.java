package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.model.history.MoneyMovement.State;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reads an account's deposits and withdrawals from the store, newest first. Stateless. */
final class StoredMovementReader
{
    private static final BucketedTable TABLE = new BucketedTable(
        "money_movements", "user_id", "event_seq",
        "event_seq, asset_id, event_type, transfer_id, amount, created_at, WRITETIME(amount) AS written_at");
    private static final String DEPOSIT = "deposit";
    private static final String HOLD = "withdraw_lock";
    private static final String SETTLE = "withdraw_settle";
    private static final int ROWS_PER_BATCH = 100;

    private final StoreSession store;

    StoredMovementReader(final StoreSession store)
    {
        this.store = store;
    }

    List<MoneyMovement> find(
        final long accountId,
        final boolean isDeposit,
        final HistoryQuery query,
        final Predicate<MoneyMovement> filter,
        final Dropped dropped,
        final HistoryCoverage coverage,
        final QueryTimeout timeout)
    {
        final List<MoneyMovement> found = new ArrayList<>();
        final TradeTimeIndex times = new TradeTimeIndex(store, 0);
        final long lastSeq = Long.MAX_VALUE == query.endNs() ? dropped.eventSeq() :
            Math.min(dropped.eventSeq(), times.eventSeqOf(times.lastAt(query.endNs()) + 1));
        final Iterator<Row> rows = TABLE.rows(store, accountId, 1, lastSeq, false);
        boolean isBeforeStart = false;
        while (found.size() < query.limit() && rows.hasNext() && !isBeforeStart)
        {
            timeout.check();
            final List<Row> some = new ArrayList<>();
            while (some.size() < ROWS_PER_BATCH && rows.hasNext())
            {
                final Row row = rows.next();
                if (DEPOSIT.equals(row.getString("event_type")) == isDeposit)
                {
                    some.add(row);
                }
            }
            final Map<String, TreeMap<Long, Row>> ends = isDeposit ? Map.of() : ends(accountId, some);
            for (final Row row : some)
            {
                final MoneyMovement movement = read(row, isDeposit, ends);
                isBeforeStart |= movement.timeNs() < query.startNs();
                if (found.size() < query.limit() && movement.timeNs() >= query.startNs() &&
                    movement.timeNs() <= query.endNs() && filter.test(movement))
                {
                    found.add(movement);
                }
            }
        }
        if (!coverage.isWhole() && found.size() < query.limit() && !isBeforeStart &&
            TimeUnit.NANOSECONDS.toMillis(query.startNs()) <= coverage.since().toEpochMilli())
        {
            throw coverage.tooFarBack("deposits and withdrawals");
        }
        return found;
    }

    /**
     * Reads the settlements and releases of withdrawals, keyed by transfer id and then by event sequence, since an id
     * may be reused after a week.
     */
    private Map<String, TreeMap<Long, Row>> ends(final long accountId, final List<Row> withdrawals)
    {
        final Map<String, TreeMap<Long, Row>> ends = new HashMap<>();
        final List<String> held = withdrawals.stream().filter((row) -> HOLD.equals(row.getString("event_type")))
            .map((row) -> row.getString("transfer_id")).distinct().toList();
        if (!held.isEmpty())
        {
            store.select(
                "transfer_id, event_seq, event_type, created_at, WRITETIME(event_type) AS written_at FROM " +
                "KS.withdrawal_ends WHERE user_id = ? AND transfer_id IN ?", accountId, held)
                .forEachRemaining((row) -> ends.computeIfAbsent(row.getString("transfer_id"), (id) -> new TreeMap<>())
                    .put(row.getLong("event_seq"), row));
        }
        return ends;
    }

    private static MoneyMovement read(
        final Row row, final boolean isDeposit, final Map<String, TreeMap<Long, Row>> ends)
    {
        final long eventSeq = row.getLong("event_seq");
        final String transferId = row.getString("transfer_id");
        final long timeNs = timeNs(row);
        State state = State.DONE;
        long completeTimeNs = timeNs;
        if (HOLD.equals(row.getString("event_type")))
        {
            final Map.Entry<Long, Row> end = ends.getOrDefault(transferId, new TreeMap<>()).higherEntry(eventSeq);
            state = null == end ? State.HELD :
                SETTLE.equals(end.getValue().getString("event_type")) ? State.DONE : State.RELEASED;
            completeTimeNs = null == end ? 0 : timeNs(end.getValue());
        }
        return new MoneyMovement(
            eventSeq, transferId, isDeposit, row.getInt("asset_id"), row.getLong("amount"), state, timeNs,
            completeTimeNs);
    }

    private static long timeNs(final Row row)
    {
        return AccountEventScanner.timeNs(row.getInstant("created_at"), row.getLong("written_at"));
    }
}
