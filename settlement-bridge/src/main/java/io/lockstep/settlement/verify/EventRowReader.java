package io.lockstep.settlement.verify;

import io.lockstep.projection.compact.CompactKey;
import io.lockstep.settlement.cql.RowMapper;
import io.lockstep.settlement.cql.Table;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Reads the rows that a range of events has written, without those events. It reads the history tables by key, so the
 * cost depends on the state and on the events from the range on, and not on earlier ones. Single-threaded.
 */
public final class EventRowReader
{
    /** Trade ids are consecutive, except for a skipped event. This many missing ids in a row therefore mark the end. */
    private static final int TRADES_PER_READ = 500;
    private static final long WHOLE_EXCHANGE = 0;

    private final StoreCheck.RowSource source;

    public EventRowReader(final StoreCheck.RowSource source)
    {
        this.source = source;
    }

    /** A table that does not exist has no rows. */
    public void scan(final String table, final Consumer<Fields> target)
    {
        source.scan(table, target);
    }

    /** Passes on the stored rows among a range of the compact layout's blocks. */
    public void readBlocks(final long firstBlock, final long lastBlock, final Consumer<Fields> target)
    {
        source.read(Table.EVENT_BLOCKS,
            LongStream.rangeClosed(firstBlock, lastBlock).mapToObj((block) -> KeySlice.of(CompactKey.ofBlock(block)))
            .map((key) -> new KeySlice(key.prefix().subList(0, 1), key.prefix().subList(1, 2), null, null)).toList(),
            target);
    }

    /** Passes on the rows of audit_events that have an event's bytes. */
    public void readAuditTrail(final long firstSeq, final long lastSeq, final Consumer<Fields> target)
    {
        source.read(Table.AUDIT_EVENTS,
            LongStream.rangeClosed(firstSeq / RowMapper.ROWS_PER_BUCKET, lastSeq / RowMapper.ROWS_PER_BUCKET)
            .mapToObj((bucket) -> new KeySlice(List.of(WHOLE_EXCHANGE, bucket), null, firstSeq, lastSeq)).toList(),
            target);
    }

    /**
     * Passes on the rows of settled_trades.
     *
     * @param earlierTradeId the id of a trade before the range, or the id before the next one after a restore; 0 if
     *     there was none.
     */
    public void readTrades(
        final long earlierTradeId, final long firstSeq, final long lastSeq, final Consumer<Fields> target)
    {
        final NavigableMap<Long, Long> nextIdByLastId = new TreeMap<>();
        scan(Table.TRADE_ID_GAPS.cqlName(),
            (row) -> nextIdByLastId.merge(row.number("last_trade_id"), row.number("next_trade_id"), Math::max));
        final long startId = nextIdByLastId.entrySet().stream()
            .filter((gap) -> gap.getKey() < earlierTradeId && earlierTradeId < gap.getValue())
            .mapToLong((gap) -> gap.getKey()).min().orElse(earlierTradeId);
        final Consumer<Fields> ofRange = ofRange("output_sequence", firstSeq, lastSeq, target);
        if (trades(startId, startId).isEmpty())
        {
            // The start trade and all before it have expired, or there was none. A full scan thus reads few rows from
            // before the range.
            scan(Table.SETTLED_TRADES.cqlName(), ofRange);
            return;
        }
        long fromId = startId + 1;
        while (true)
        {
            final List<Fields> rows = trades(fromId, fromId + TRADES_PER_READ - 1);
            rows.forEach(ofRange);
            final long afterGapId = endOfGap(nextIdByLastId, fromId);
            final boolean isPastRange = rows.stream().anyMatch((row) -> row.number("output_sequence") > lastSeq);
            if (isPastRange || rows.isEmpty() && afterGapId == fromId)
            {
                return;
            }
            fromId = Math.max(fromId + TRADES_PER_READ, afterGapId);
        }
    }

    /** Returns the first id from this one on that no restore has skipped. */
    private static long endOfGap(final NavigableMap<Long, Long> nextIdByLastId, final long tradeId)
    {
        return nextIdByLastId.headMap(tradeId, false).values().stream().reduce(tradeId, Math::max);
    }

    private List<Fields> trades(final long firstId, final long lastId)
    {
        final KeySlicePlanner planner = new KeySlicePlanner(Table.SETTLED_TRADES);
        LongStream.rangeClosed(firstId, lastId).forEach((tradeId) -> planner.add(new Object[]{tradeId}));
        final List<Fields> rows = new ArrayList<>();
        source.read(Table.SETTLED_TRADES, planner.slices(), rows::add);
        return rows;
    }

    /** Passes on the rows of order_history, each account's latest first. The table must never have been omitted. */
    public void readOrderHistory(final long firstSeq, final long lastSeq, final Consumer<Fields> target)
    {
        // Find the accounts from their balances: an open order holds funds, and closing an order changes a balance.
        final SortedSet<Long> accountIds = new TreeSet<>();
        scan(Table.BALANCES.cqlName(), (row) ->
        {
            if (row.number("frozen") > 0 || row.number("event_seq") >= firstSeq)
            {
                accountIds.add(row.number("user_id"));
            }
        });
        final Consumer<Fields> ofRange = ofRange("event_seq", firstSeq, lastSeq, target);
        for (final long accountId : accountIds)
        {
            final boolean[] isInRange = {true};
            for (long bucket = lastBucket(accountId); bucket >= 0 && isInRange[0]; bucket--)
            {
                source.readBackwards(Table.ORDER_HISTORY, List.of(accountId, bucket), (row) ->
                {
                    ofRange.accept(row);
                    isInRange[0] = row.number("event_seq") >= firstSeq;
                    return isInRange[0];
                });
            }
        }
    }

    /** The table filled_buckets lists each bucket of an account but the first. */
    private long lastBucket(final long accountId)
    {
        final long[] bucket = {0};
        long era = 0;
        do
        {
            source.readBackwards(Table.FILLED_BUCKETS, List.of(Table.ORDER_HISTORY.cqlName(), accountId, era), (row) ->
            {
                bucket[0] = row.number("bucket");
                return false;
            });
            era++;
        }
        while (bucket[0] == era * RowMapper.ROWS_PER_BUCKET - 1);
        // An earlier release may have begun a bucket without listing it.
        while (hasRows(Table.ORDER_HISTORY, accountId, bucket[0] + 1) ||
            hasRows(Table.USER_TRADES, accountId, bucket[0] + 1))
        {
            bucket[0]++;
        }
        return bucket[0];
    }

    private boolean hasRows(final Table table, final long accountId, final long bucket)
    {
        final boolean[] hasRows = {false};
        source.readBackwards(table, List.of(accountId, bucket), (row) ->
        {
            hasRows[0] = true;
            return false;
        });
        return hasRows[0];
    }

    /** Returns a consumer that drops the rows whose column names an event outside a range. */
    public static Consumer<Fields> ofRange(
        final String column, final long firstSeq, final long lastSeq, final Consumer<Fields> target)
    {
        return (row) ->
        {
            if (row.number(column) >= firstSeq && row.number(column) <= lastSeq)
            {
                target.accept(row);
            }
        };
    }
}
