package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds ids by time. The trades of all markets are numbered without a gap, in the order of time. Stateless. */
final class TradeTimes
{
    private static final long IDS_PER_SEARCH = 100_000;

    private final StoreSession store;
    private final TimeSearch search;

    /**
     * @param store  to ask.
     * @param newest trade that is there and wanted: no later one is looked for. 0 when that is not known.
     */
    TradeTimes(final StoreSession store, final long newest)
    {
        this.store = store;
        this.search = new TimeSearch(IDS_PER_SEARCH, newest, this::times);
    }

    private Map<Long, Long> times(final long bucket, final List<Long> tradeIds)
    {
        final Map<Long, Long> times = new HashMap<>();
        store.select("trade_id, settled_at FROM KS.settled_trades WHERE trade_id IN ?", tradeIds)
            .forEachRemaining((row) -> times.put(row.getLong(0), row.getInstant(1).toEpochMilli()));
        return times;
    }

    /** The first trade in a millisecond or later; when there is none, the next that will be made. */
    long firstAt(final long timeMs)
    {
        return search.firstAt(timeMs);
    }

    /** The last trade in a millisecond or earlier. */
    long lastAt(final long timeNs)
    {
        return Long.MAX_VALUE == timeNs ? Long.MAX_VALUE : firstAt(TimeUnit.NANOSECONDS.toMillis(timeNs) + 1) - 1;
    }

    /** The event of a trade; the largest number when there is no such trade. */
    long eventSeqOf(final long tradeId)
    {
        final Row row = store.select("output_sequence FROM KS.settled_trades WHERE trade_id = ?", tradeId).one();
        return null == row ? Long.MAX_VALUE : row.getLong(0);
    }
}
