package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds stored trade ids by time. Trade ids are gapless across all markets and increase with time. Stateless. */
final class TradeTimeIndex
{
    private static final long IDS_PER_SEARCH = 100_000;

    private final StoreSession store;
    private final EventTimeSearcher search;

    /** {@code newest} is the id of the last stored trade that the query needs; 0 if unknown. */
    TradeTimeIndex(final StoreSession store, final long newest)
    {
        this.store = store;
        this.search = new EventTimeSearcher(IDS_PER_SEARCH, newest, this::times);
    }

    private Map<Long, Long> times(final long bucket, final List<Long> tradeIds)
    {
        final Map<Long, Long> times = new HashMap<>();
        store.select("trade_id, settled_at FROM KS.settled_trades WHERE trade_id IN ?", tradeIds)
            .forEachRemaining((row) -> times.put(row.getLong(0), row.getInstant(1).toEpochMilli()));
        return times;
    }

    /** The id of the first trade at or after a time. If there is none, the id that the next trade will get. */
    long firstAt(final long timeMs)
    {
        return search.firstAt(timeMs);
    }

    /** The id of the last trade in or before the millisecond that contains a time. */
    long lastAt(final long timeNs)
    {
        return Long.MAX_VALUE == timeNs ? Long.MAX_VALUE : firstAt(TimeUnit.NANOSECONDS.toMillis(timeNs) + 1) - 1;
    }

    /** The event sequence of a trade; {@code Long.MAX_VALUE} if the trade is not stored. */
    long eventSeqOf(final long tradeId)
    {
        final Row row = store.select("output_sequence FROM KS.settled_trades WHERE trade_id = ?", tradeId).one();
        return null == row ? Long.MAX_VALUE : row.getLong(0);
    }
}
