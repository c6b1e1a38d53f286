package io.lockstep.settlement.cql;

import io.lockstep.sbe.event.BalanceChangedDecoder;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the rows of deposits_and_withdrawals. The event that settles or releases a withdrawal names only the transfer
 * id, so its hold is looked up: first in the batch, then in the store. Single-threaded.
 */
final class MoneyMovementRowBuilder
{
    private static final String DONE = "DONE";

    private final RowBatch batch;
    private final RowReader store;
    private final Map<RowKey, Row> movements = new LinkedHashMap<>();
    private final Map<RowKey, List<Row>> holds = new HashMap<>();
    private final List<End> ends = new ArrayList<>();

    private record End(RowKey transfer, String state, long eventSeq, Instant time)
    {
        /**
         * Returns the latest hold before this event. There may be several, because a transfer id can be reused after a
         * week.
         */
        private Row newestOf(final List<Row> holds)
        {
            Row newest = null;
            for (final Row hold : holds)
            {
                final long heldSeq = seqOf(hold);
                if (heldSeq < eventSeq && (null == newest || heldSeq > seqOf(newest)))
                {
                    newest = hold;
                }
            }
            return newest;
        }

        private static long seqOf(final Row hold)
        {
            return (Long)hold.get("event_seq");
        }
    }

    MoneyMovementRowBuilder(final RowBatch batch, final RowReader store)
    {
        this.batch = batch;
        this.store = store;
    }

    void clear()
    {
        movements.clear();
        holds.clear();
        ends.clear();
    }

    /** Ignores balance changes that are neither deposits nor withdrawals. */
    void changed(final BalanceChangedDecoder change)
    {
        if (!batch.owns(change.accountId()))
        {
            return;
        }
        switch (change.reason())
        {
            case DEPOSIT -> end(begin(change, "DEPOSIT"), DONE, batch.eventSeq(), batch.time());
            case WITHDRAWAL -> end(begin(change, "WITHDRAWAL"), DONE, batch.eventSeq(), batch.time());
            case WITHDRAWAL_HOLD ->
            {
                begin(change, "WITHDRAWAL").set("state", "HELD");
                final Row hold = batch.add(Table.WITHDRAWAL_HOLDS, change.accountId())
                    .set("user_id", change.accountId())
                    .set("transfer_id", change.transferId())
                    .set("event_seq", batch.eventSeq())
                    .set("month", StatisticsRowBuilder.month(batch.time()));
                holds.computeIfAbsent(transfer(hold), (key) -> new ArrayList<>()).add(hold);
            }
            case WITHDRAWAL_SETTLE -> endHeld(change, DONE);
            case WITHDRAWAL_RELEASE -> endHeld(change, "RELEASED");
            default ->
            {
                // Other reasons appear only in balance_ledger.
            }
        }
    }

    private Row begin(final BalanceChangedDecoder change, final String kind)
    {
        final Row row = Row.of(Table.DEPOSITS_AND_WITHDRAWALS, RowMapper.MUTABLE_BASE_MICROS + batch.eventSeq())
            .set("user_id", change.accountId())
            .set("month", StatisticsRowBuilder.month(batch.time()))
            .set("event_seq", batch.eventSeq())
            .set("kind", kind)
            .set("asset_id", change.assetId())
            .set("amount", Math.abs(change.availableDelta()))
            .set("transfer_id", change.transferId())
            .set("created_at", batch.time());
        movements.put(row.key(), row);
        return row;
    }

    private static void end(final Row row, final String state, final long eventSeq, final Instant time)
    {
        row.set("state", state).set("ended_seq", eventSeq).set("ended_at", time);
    }

    private void endHeld(final BalanceChangedDecoder change, final String state)
    {
        ends.add(new End(RowKey.of(Table.WITHDRAWAL_HOLDS, change.accountId(), change.transferId()), state,
            batch.eventSeq(), batch.time()));
    }

    private static RowKey transfer(final Row hold)
    {
        return RowKey.of(Table.WITHDRAWAL_HOLDS, hold.get("user_id"), hold.get("transfer_id"));
    }

    /** Returns the rows that the batch changed. A withdrawal whose hold is not in the store yields no row. */
    Collection<Row> finish()
    {
        store.read(ends.stream().filter((end) -> null == end.newestOf(holds.getOrDefault(end.transfer, List.of())))
            .map(End::transfer).distinct().toList())
            .forEach((hold) -> holds.computeIfAbsent(transfer(hold), (key) -> new ArrayList<>()).add(hold));
        for (final End end : ends)
        {
            final Row hold = end.newestOf(holds.getOrDefault(end.transfer, List.of()));
            if (null != hold)
            {
                final Row row = Row.of(
                    Table.DEPOSITS_AND_WITHDRAWALS, RowMapper.MUTABLE_BASE_MICROS + end.eventSeq);
                final RowKey key = RowKey.of(
                    row.table(), hold.get("user_id"), hold.get("month"), hold.get("event_seq"));
                final Object[] before =
                    movements.containsKey(key) ? movements.get(key).values() : key.values().toArray();
                System.arraycopy(before, 0, row.values(), 0, before.length);
                end(row, end.state, end.eventSeq, end.time);
                movements.put(key, row);
            }
        }
        return movements.values();
    }
}
