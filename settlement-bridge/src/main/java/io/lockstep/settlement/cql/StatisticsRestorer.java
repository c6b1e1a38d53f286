package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;

import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Plans the undo of the table group STATISTICS. The lost events are subtracted from the sums that include them. A
 * candle's high and low cannot be subtracted, so the candle is rebuilt from its whole minutes and from the trades of
 * the fork's minute.
 */
final class StatisticsRestorer
{
    private static final int TRADES_PER_READ = 64;

    private final RowReader store;
    private final UndoPlan plan;
    private final long sharedSeq;
    private final EventView view = new EventView();
    private final RowBatch batch = new RowBatch(System::currentTimeMillis, KeyRange.ALL);
    private final RowAggregator sums = new RowAggregator(RowReader.NONE, 0, 0);
    private final StatisticsRowBuilder statistics = new StatisticsRowBuilder(batch, sums);
    private final MoneyMovementRowBuilder movements;
    private final Set<RowKey> seen = new HashSet<>();
    private final Map<RowKey, Row> lost = new HashMap<>();
    /** By instrument: the candle of the fork's minute, up to the fork. */
    private final Map<Object, Row> lastMinutes = new HashMap<>();

    StatisticsRestorer(final RowReader store, final UndoPlan plan, final long sharedSeq)
    {
        this.store = store;
        this.plan = plan;
        this.sharedSeq = sharedSeq;
        movements = new MoneyMovementRowBuilder(batch, store);
    }

    private List<Row> deltas(final List<SettlementEvent> events)
    {
        batch.clear();
        movements.clear();
        sums.begin(Instant.MIN);
        for (final SettlementEvent event : events)
        {
            batch.begin(view.wrap(event.buffer(), 0).header());
            statistics.onEvent(view);
            if (BalanceChangedDecoder.TEMPLATE_ID == view.templateId())
            {
                movements.changed(view.balance());
            }
        }

        return sums.deltas();
    }

    void onLost(final List<SettlementEvent> events)
    {
        final List<Row> deltas = deltas(events);
        plan.readLost(deltas.stream().map(Row::key).filter(seen::add).toList())
            .forEach((row) -> lost.put(row.key(), row));
        for (final Row delta : deltas)
        {
            final Row row = lost.get(delta.key());
            if (null != row && UndoPlan.lastSeqOf(delta) <= UndoPlan.lastSeqOf(row))
            {
                subtract(row, delta);
            }
        }

        for (final Row row : plan.readLost(movements.finish().stream().map(Row::key).toList()))
        {
            if (UndoPlan.number(row, "event_seq") > sharedSeq)
            {
                plan.deleted.add(row.key());
            }
            else
            {
                plan.restore(row.set("state", "HELD").set("ended_seq", null).set("ended_at", null));
            }
        }
    }

    private static void subtract(final Row row, final Row delta)
    {
        final List<String> columns = row.table().columns();
        for (final String column : Table.ACCOUNT_STATISTICS == row.table() ?
            columns.subList(row.table().primaryKeyColumns(), columns.indexOf("event_seq")) : List.of("trades"))
        {
            final BigInteger rest = RowAggregator.big(row.get(column)).subtract(RowAggregator.big(delta.get(column)));
            row.set(column, rest.bitLength() < Long.SIZE ? (Object)rest.longValue() : rest);
        }
    }

    /** Reads the shared trades of the fork's minute backwards. If one is missing, the candles do not add up. */
    private void readLastMinute(final Instant begin, final long endTradeId)
    {
        boolean hasMore = true;
        for (long end = endTradeId; hasMore; end -= TRADES_PER_READ)
        {
            final List<Row> trades = new ArrayList<>(store.read(LongStream.range(end - TRADES_PER_READ, end)
                .mapToObj((tradeId) -> RowKey.of(Table.SETTLED_TRADES, tradeId)).toList()));
            trades.removeIf((trade) -> ((Instant)trade.get("settled_at")).isBefore(begin));
            trades.sort(Comparator.comparingLong((trade) -> -UndoPlan.number(trade, "trade_id")));
            trades.forEach((trade) -> lastMinutes.merge(
                trade.get("instrument_id"), candleOf(trade, begin), (later, earlier) -> add(earlier, later)));
            hasMore = TRADES_PER_READ == trades.size();
        }
    }

    private static Row candleOf(final Row trade, final Instant begin)
    {
        return StatisticsRowBuilder.ofOneTrade(Row.of(Table.CANDLES, 0), UndoPlan.number(trade, "trade_id"),
            UndoPlan.number(trade, "price"), UndoPlan.number(trade, "quantity"),
            UndoPlan.number(trade, "quote_amount"), "BUY".equals(trade.get("taker_side")))
            .set("open_at", begin).set("event_seq", UndoPlan.lastSeqOf(trade));
    }

    private static Row add(final Row sum, final Row next)
    {
        return new Row(Table.CANDLES, 0, RowAggregator.addUp(Table.CANDLES, sum.values().clone(), next.values()));
    }

    /** @param firstTradeId that of the first lost trade. */
    void finish(final Instant forkTime, final long firstTradeId)
    {
        if (lost.values().stream().anyMatch((row) -> Table.ACCOUNT_STATISTICS != row.table()))
        {
            readLastMinute(forkTime.truncatedTo(ChronoUnit.MINUTES), firstTradeId);
        }
        final Map<Object, List<Row>> byMarket = new HashMap<>();
        lost.forEach((key, row) ->
        {
            final boolean isOfAccount = Table.ACCOUNT_STATISTICS == row.table();
            if (0 == UndoPlan.number(row, "trades") && !(isOfAccount &&
                0 != UndoPlan.number(row, "orders") + UndoPlan.number(row, "canceled_orders")))
            {
                plan.deleted.add(key);
            }
            else if (isOfAccount)
            {
                plan.restore(row.set("event_seq", sharedSeq));
            }
            else
            {
                byMarket.computeIfAbsent(row.get("instrument_id"), (id) -> new ArrayList<>()).add(row);
            }
        });
        byMarket.forEach((instrumentId, rows) ->
        {
            final List<Row> minutes = minutes(instrumentId, forkTime);
            rows.forEach((row) -> restore(row, minutes));
        });
    }

    /** Returns a market's candles of one minute, from the fork's midnight to the fork. */
    private List<Row> minutes(final Object instrumentId, final Instant forkTime)
    {
        final List<Row> minutes = new ArrayList<>(store.read(
            List.of(RowKey.of(Table.CANDLES, instrumentId, "1m", StatisticsRowBuilder.month(forkTime)))));
        minutes.removeIf((row) -> openAt(row).isBefore(forkTime.truncatedTo(ChronoUnit.DAYS)) ||
            !openAt(row).isBefore(forkTime.truncatedTo(ChronoUnit.MINUTES)));
        minutes.sort(Comparator.comparing(StatisticsRestorer::openAt));
        Optional.ofNullable(lastMinutes.get(instrumentId)).ifPresent(minutes::add);

        return minutes;
    }

    private static Instant openAt(final Row candle)
    {
        return (Instant)candle.get("open_at");
    }

    private void restore(final Row row, final List<Row> minutes)
    {
        final boolean isCandle = Table.CANDLES == row.table();
        final Row sum = minutes.stream().filter((minute) -> !isCandle || !openAt(minute).isBefore(openAt(row)))
            .reduce(StatisticsRestorer::add).orElse(null);
        if (null == sum || isCandle && UndoPlan.number(sum, "trades") != UndoPlan.number(row, "trades"))
        {
            throw new UndoRejectedException(
                "the minutes do not add up to " + row.table().cqlName() + " " + row.key().values());
        }
        final List<String> columns = row.table().columns();
        for (final String column : isCandle ?
            columns.subList(row.table().primaryKeyColumns(), columns.size()) : List.of("last_trade_id", "event_seq"))
        {
            row.set(column, sum.get(column));
        }
        plan.restore(row);
    }
}
