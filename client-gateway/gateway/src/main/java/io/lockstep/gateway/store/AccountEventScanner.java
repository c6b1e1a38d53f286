package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.model.history.HistoryQuery;

import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Scans one account's stored events by time. The events are numbered from 1 without gaps, in time order. Fills are in
 * one table and all other events in another. Each partition covers a range of 100,000 event numbers. An instance serves
 * one query.
 */
final class AccountEventScanner
{
    private static final long NUMBERS_PER_BUCKET = 100_000;
    private static final long US_PER_MS = 1_000;

    private final StoreSession store;
    private final long accountId;
    private final boolean isAscending;
    private long first = 1;
    private long last;

    AccountEventScanner(final StoreSession store, final long accountId, final boolean isAscending)
    {
        this.store = store;
        this.accountId = accountId;
        this.isAscending = isAscending;
    }

    /** Restricts the scan to an inclusive time range, widened to whole milliseconds. */
    void within(final long startNs, final long endNs)
    {
        final boolean isWhole = !times(0, List.of(1L)).isEmpty();
        final EventTimeSearcher search = new EventTimeSearcher(NUMBERS_PER_BUCKET, isWhole ? 0 : newest(), this::times);
        first = search.firstAt(TimeUnit.NANOSECONDS.toMillis(startNs));
        last = search.firstAt(TimeUnit.NANOSECONDS.toMillis(endNs) + 1) - 1;
    }

    /** The number of the account's last stored event, or 0. */
    private long newest()
    {
        final Row last = store.select(
            "bucket FROM KS.filled_buckets WHERE of_table = ? AND owner_id = ? AND era = ? ORDER BY bucket DESC " +
            "LIMIT 1", "order_history", accountId, 0L).one();
        long newest = 0;
        for (final String table : new String[]{"user_trades", "order_history"})
        {
            final Row row = store.select("account_seq FROM KS." + table +
                " WHERE user_id = ? AND bucket = ? ORDER BY account_seq DESC LIMIT 1",
                accountId, null == last ? 0L : last.getLong(0)).one();
            newest = Math.max(newest, null == row ? 0 : row.getLong(0));
        }
        return newest;
    }

    private Map<Long, Long> times(final long bucket, final List<Long> numbers)
    {
        final String key = " WHERE user_id = ? AND bucket = ? AND account_seq IN ?";
        final Map<Long, Long> times = new HashMap<>();
        for (final String table : new String[]{"settled_at FROM KS.user_trades", "created_at FROM KS.order_history"})
        {
            store.select("account_seq, " + table + key, accountId, bucket, numbers)
                .forEachRemaining((row) -> times.put(row.getLong(0), row.getInstant(1).toEpochMilli()));
        }
        return times;
    }

    /**
     * Scans one of the two tables. The filter runs in the gateway: with ALLOW FILTERING, one request could scan a whole
     * partition, and the query's timeout could not stop it.
     *
     * @param columns the select list and the FROM clause.
     */
    Iterator<Row> rows(final String columns, final Predicate<Row> filter, final QueryTimeout timeout)
    {
        final String query = columns + " WHERE user_id = ? AND bucket = ? AND account_seq >= ? AND account_seq <= ?" +
            " ORDER BY account_seq " + (isAscending ? "ASC" : "DESC");
        final Iterator<Long> buckets = LongStream.iterate(
            (isAscending ? first : last) / NUMBERS_PER_BUCKET,
            (bucket) -> first <= last && bucket >= first / NUMBERS_PER_BUCKET && bucket <= last / NUMBERS_PER_BUCKET,
            (bucket) -> isAscending ? bucket + 1 : bucket - 1).iterator();
        final Iterator<Row> rows =
            Iterators.flatMap(buckets, (bucket) -> store.select(query, accountId, bucket, first, last));
        return Iterators.filter(rows, (row) ->
        {
            timeout.check();
            return filter.test(row);
        });
    }

    /** Whether a row's instrument_id matches the query. */
    static boolean isInMarket(final Row row, final HistoryQuery query)
    {
        return HistoryQuery.EVERYWHERE == query.instrumentId() || query.instrumentId() == row.getInt("instrument_id");
    }

    /** Refines a stored millisecond time with the row's CQL write time, which has microseconds. */
    static long timeNs(final Instant time, final long writeTimeUs)
    {
        final long timeMs = time.toEpochMilli();
        return writeTimeUs / US_PER_MS == timeMs ?
            TimeUnit.MICROSECONDS.toNanos(writeTimeUs) : TimeUnit.MILLISECONDS.toNanos(timeMs);
    }
}
