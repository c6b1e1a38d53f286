package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds stored trade ids by time. Trade ids increase with time over all markets; only restores leave gaps. */
final class TradeTimeIndex
{
    private static final long IDS_PER_SEARCH = 100_000;

    private final StoreSession store;
    private final TradeIdGaps gaps;
    private final EventTimeSearcher search;

    /** {@code newest} is the id of the last stored trade that the query needs; 0 if unknown. */
    TradeTimeIndex(final StoreSession store, final long newest)
    {
        this.store = store;
        this.gaps = TradeIdGaps.read(store);
        this.search = new EventTimeSearcher(IDS_PER_SEARCH, gaps.ordinalOf(newest), this::times);
    }

    TradeIdGaps gaps()
    {
        return gaps;
    }

    private Map<Long, Long> times(final long bucket, final List<Long> ordinals)
    {
        final List<Long> tradeIds = ordinals.stream().map(gaps::idOf).toList();
        final Map<Long, Long> times = new HashMap<>();
        store.select("trade_id, settled_at FROM KS.settled_trades WHERE trade_id IN ?", tradeIds)
            .forEachRemaining((row) -> times.put(gaps.ordinalOf(row.getLong(0)), row.getInstant(1).toEpochMilli()));
        return times;
    }

    /** The id of the first trade at or after a time. If there is none, the id that the next trade will get. */
    long firstAt(final long timeMs)
    {
        return gaps.idOf(search.firstAt(timeMs));
    }

    /** The id of the last trade in or before the millisecond that contains a time. */
    long lastAt(final long timeNs)
    {
        return Long.MAX_VALUE == timeNs ? Long.MAX_VALUE : firstAt(TimeUnit.NANOSECONDS.toMillis(timeNs) + 1) - 1;
    }

    /** The event sequence of the last trade up to an id; {@code Long.MAX_VALUE} if that trade is not stored. */
    long eventSeqOf(final long tradeId)
    {
        final long storedId = gaps.floor(tradeId);
        if (0 == storedId && tradeId > 0)
        {
            return 0;
        }
        final Row row = store.select("output_sequence FROM KS.settled_trades WHERE trade_id = ?", storedId).one();
        return null == row ? Long.MAX_VALUE : row.getLong(0);
    }
}
