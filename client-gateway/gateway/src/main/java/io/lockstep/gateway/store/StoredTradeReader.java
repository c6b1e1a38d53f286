package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.model.history.AggregateTrade;
import io.lockstep.gateway.model.history.AggregateTrades;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeView;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reads one market's public trades from the store. Single use. */
final class StoredTradeReader
{
    private static final BucketedTable TABLE = new BucketedTable(
        "market_trades", "instrument_id", "trade_id",
        "trade_id, price, quantity, quote_amount, buyer_is_maker, taker_order_id, settled_at, " +
        "WRITETIME(price) AS written_at");
    private static final String SUBJECT = "the trades of a market";

    private final QueryTimeout timeout;
    private final HistoryCoverage coverage;
    private final HistoryQuery query;
    private final Source source;
    private final TradeIdGaps gaps;
    private final long firstId;
    private final long lastId;
    /** Trades before this id predate the table's coverage, and may be missing. */
    private final long firstCoveredId;

    StoredTradeReader(
        final StoreSession store,
        final QueryTimeout timeout,
        final HistoryCoverage coverage,
        final HistoryQuery query,
        final long lastTradeId,
        final Source source)
    {
        this.source = source;
        this.timeout = timeout;
        this.coverage = coverage;
        this.query = query;
        final TradeTimeIndex times = new TradeTimeIndex(store, lastTradeId);
        gaps = times.gaps();
        firstId = Math.max(query.fromId(), times.firstAt(TimeUnit.NANOSECONDS.toMillis(query.startNs())));
        lastId = Math.min(lastTradeId, times.lastAt(query.endNs()));
        firstCoveredId = coverage.isWhole() ? 0 : times.firstAt(coverage.since().toEpochMilli() + 1);
        if (query.isOldestFirst() && firstId < firstCoveredId)
        {
            throw coverage.tooFarBack(SUBJECT);
        }
    }

    /** Iterates over the market's trades in an inclusive range of ids, in the query's direction. */
    interface Source
    {
        Iterator<TakerTrade> trades(long firstId, long lastId, TradeIdGaps gaps);
    }

    /** A trade with the id of its taker order. */
    record TakerTrade(TradeView trade, long takerOrderId)
    {
        static TakerTrade of(final Row row)
        {
            return new TakerTrade(
                new TradeView(
                    row.getLong("trade_id"), row.getLong("price"), row.getLong("quantity"),
                    row.getLong("quote_amount"),
                    AccountEventScanner.timeNs(row.getInstant("settled_at"), row.getLong("written_at")),
                    row.getBoolean("buyer_is_maker")),
                row.getLong("taker_order_id"));
        }

        boolean isAggregatedWith(final TakerTrade other)
        {
            return AggregateTrades.NO_TAKER != takerOrderId && takerOrderId == other.takerOrderId &&
                trade.price() == other.trade.price() && trade.timeNs() == other.trade.timeNs();
        }
    }

    static Source marketTrades(final StoreSession store, final HistoryQuery query)
    {
        return (first, last, gaps) -> Iterators.map(
            TABLE.rows(store, query.instrumentId(), first, last, query.isOldestFirst(), gaps), TakerTrade::of);
    }

    /** Returns the trades in the query's direction. */
    List<TradeView> trades()
    {
        final List<TradeView> found = new ArrayList<>();
        forEach(found::add);
        requireWhole(found);
        return found;
    }

    /** Passes on the trades in the query's direction, without keeping them. */
    void forEach(final Consumer<TradeView> reader)
    {
        final Iterator<TakerTrade> rows = source.trades(Math.max(firstId, firstCoveredId), lastId, gaps);
        int count = 0;
        while (count < query.limit() && rows.hasNext())
        {
            timeout.check();
            final TradeView trade = rows.next().trade;
            if (isWithinTimes(trade))
            {
                reader.accept(trade);
                count++;
            }
        }
    }

    /**
     * Returns the aggregate trades in the query's direction. An aggregate that starts before the first id is omitted.
     */
    List<AggregateTrade> aggregates()
    {
        final List<AggregateTrade> found = new ArrayList<>();
        // Read one trade earlier, to detect whether the first trade continues an aggregate.
        final long beginId = Math.max(firstId, firstCoveredId);
        final Iterator<TakerTrade> rows = source.trades(beginId - 1, lastId, gaps);
        final List<TakerTrade> group = new ArrayList<>();
        while (found.size() < query.limit() && rows.hasNext())
        {
            timeout.check();
            final TakerTrade next = rows.next();
            if (!group.isEmpty() && !next.isAggregatedWith(group.get(0)))
            {
                add(group, beginId, found);
                group.clear();
            }
            group.add(next);
        }
        if (found.size() < query.limit() && !group.isEmpty())
        {
            add(group, beginId, found);
        }
        requireWhole(found);
        return found;
    }

    private void add(final List<TakerTrade> group, final long beginId, final List<AggregateTrade> found)
    {
        final TradeView one = group.get(0).trade;
        final TradeView other = group.getLast().trade;
        final long firstTradeId = Math.min(one.tradeId(), other.tradeId());
        if (firstTradeId >= beginId && isWithinTimes(one))
        {
            found.add(new AggregateTrade(
                firstTradeId, Math.max(one.tradeId(), other.tradeId()), one.price(),
                group.stream().mapToLong((part) -> part.trade.quantity()).sum(), one.timeNs(), one.buyerIsMaker()));
        }
    }

    /** Filters by exact time, since the id range was found at millisecond resolution. */
    private boolean isWithinTimes(final TradeView trade)
    {
        return trade.timeNs() >= query.startNs() && trade.timeNs() <= query.endNs();
    }

    private void requireWhole(final List<?> found)
    {
        if (found.size() < query.limit() && firstId < firstCoveredId)
        {
            throw coverage.tooFarBack(SUBJECT);
        }
    }
}
