package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.client.event.LegType;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Reads an account's transfers and adjustments, newest first. Only the ledger has them, among all other balance
 * changes, so the cost grows with the account's orders in the time range. Single use.
 */
final class StoredLedgerReader
{
    private static final long VERSIONS_PER_BUCKET = 100_000;
    private static final String PARTITION = " FROM KS.balance_ledger WHERE user_id = ? AND asset_id = ? AND bucket = ?";
    private static final Set<String> INTERNAL =
        Set.of(LegType.TRANSFER_IN.word(), LegType.TRANSFER_OUT.word(), LegType.ADJUSTMENT.word());

    private final StoreSession store;
    private final long accountId;
    private final QueryTimeout timeout;

    StoredLedgerReader(final StoreSession store, final long accountId, final QueryTimeout timeout)
    {
        this.store = store;
        this.accountId = accountId;
        this.timeout = timeout;
    }

    /** {@code onlyAssetId} is 0 for all assets. */
    List<MoneyMovement> find(
        final int onlyAssetId, final HistoryQuery query, final Predicate<MoneyMovement> filter, final Dropped dropped)
    {
        final List<MoneyMovement> found = new ArrayList<>();
        store.select("asset_id FROM KS.balances WHERE user_id = ?", accountId).forEachRemaining((balance) ->
        {
            if (0 == onlyAssetId || onlyAssetId == balance.getInt(0))
            {
                found.addAll(ofAsset(balance.getInt(0), query, filter, dropped));
            }
        });
        return found.stream()
            .sorted(Comparator.comparingLong(MoneyMovement::eventSeq).reversed()).limit(query.limit()).toList();
    }

    private List<MoneyMovement> ofAsset(
        final int assetId, final HistoryQuery query, final Predicate<MoneyMovement> filter, final Dropped dropped)
    {
        final long endMs = TimeUnit.NANOSECONDS.toMillis(Math.min(query.endNs(), dropped.timeNs()));
        final long endVersion = new EventTimeSearcher(
            VERSIONS_PER_BUCKET, 0, (bucket, versions) -> times(assetId, bucket, versions)).firstAt(endMs + 1);
        final List<MoneyMovement> found = new ArrayList<>();
        for (long bucket = endVersion / VERSIONS_PER_BUCKET; bucket >= 0; bucket--)
        {
            final Iterator<Row> rows = store.select(
                "event_seq, event_type, ref_id, delta_avail, created_at, WRITETIME(avail) AS written_at" + PARTITION +
                " AND version < ? ORDER BY version DESC", accountId, assetId, bucket, endVersion);
            while (rows.hasNext())
            {
                timeout.check();
                final Row row = rows.next();
                final long timeNs = AccountEventScanner.timeNs(row.getInstant("created_at"), row.getLong("written_at"));
                if (timeNs < query.startNs() || found.size() == query.limit())
                {
                    return found;
                }
                if (INTERNAL.contains(row.getString("event_type")) && timeNs <= query.endNs() &&
                    row.getLong("event_seq") <= dropped.eventSeq())
                {
                    Optional.of(MoneyMovement.internal(
                        row.getLong("event_seq"), row.getString("ref_id"), assetId, row.getLong("delta_avail"), timeNs,
                        LegType.ADJUSTMENT.word().equals(row.getString("event_type"))))
                        .filter(filter).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    private Map<Long, Long> times(final int assetId, final long bucket, final List<Long> versions)
    {
        final Map<Long, Long> times = new HashMap<>();
        store.select("version, created_at" + PARTITION + " AND version IN ?", accountId, assetId, bucket, versions)
            .forEachRemaining((row) -> times.put(row.getLong(0), row.getInstant(1).toEpochMilli()));
        return times;
    }
}
