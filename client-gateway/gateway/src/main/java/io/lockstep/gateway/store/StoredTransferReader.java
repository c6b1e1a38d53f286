package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.client.event.LegType;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads an account's transfers and adjustments from the compact layout's table of them, newest first. */
final class StoredTransferReader
{
    private StoredTransferReader()
    {
    }

    static List<MoneyMovement> find(
        final StoreSession store,
        final long accountId,
        final int onlyAssetId,
        final HistoryQuery query,
        final Predicate<MoneyMovement> filter,
        final Dropped dropped,
        final QueryTimeout timeout)
    {
        final Row coverage = store.select("since_at FROM KS.history_progress WHERE id = ?", "compact").one();
        final long sinceMs = null == coverage || coverage.isNull(0) ? 0 : coverage.getInstant(0).toEpochMilli();
        final YearMonth first = monthOf(Math.max(query.startNs(), TimeUnit.MILLISECONDS.toNanos(sinceMs)));
        final Iterator<YearMonth> months = Stream.iterate(
            monthOf(Math.min(query.endNs(), dropped.timeNs())), (month) -> !month.isBefore(first),
            (month) -> month.minusMonths(1)).iterator();
        final Iterator<Row> rows = Iterators.flatMap(months, (month) -> store.select(
            "event_seq, asset_id, event_type, transfer_id, amount, created_at, WRITETIME(amount) AS written_at FROM " +
            "KS.transfers WHERE user_id = ? AND month = ? AND event_seq <= ? ORDER BY event_seq DESC",
            accountId, 100 * month.getYear() + month.getMonthValue(), dropped.eventSeq()));

        return Iterators.take(query.limit(), Iterators.filter(Iterators.map(rows, StoredTransferReader::read), (one) ->
        {
            timeout.check();
            return (0 == onlyAssetId || onlyAssetId == one.assetId()) && one.timeNs() >= query.startNs() &&
                one.timeNs() <= query.endNs() && filter.test(one);
        }));
    }

    private static YearMonth monthOf(final long timeNs)
    {
        return YearMonth.from(Instant.ofEpochSecond(0, timeNs).atOffset(ZoneOffset.UTC));
    }

    private static MoneyMovement read(final Row row)
    {
        return MoneyMovement.internal(
            row.getLong("event_seq"), row.getString("transfer_id"), row.getInt("asset_id"), row.getLong("amount"),
            AccountEventScanner.timeNs(row.getInstant("created_at"), row.getLong("written_at")),
            LegType.ADJUSTMENT.word().equals(row.getString("event_type")));
    }
}
