package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;

import java.time.Instant;
import java.util.Optional;

/**
 * The first event covered by the tables of public trades, deposits, withdrawals and client order ids. Earlier releases
 * did not write these tables, so an upgraded store has no rows in them from before the upgrade.
 *
 * @param since the time of the event {@code sinceSeq}.
 */
record HistoryCoverage(long sinceSeq, Instant since)
{
    static final HistoryCoverage WHOLE = new HistoryCoverage(1, Instant.EPOCH);

    /** Reads the coverage. Throws a retryable error if the tables have not reached {@code eventSeq}. */
    static HistoryCoverage require(final StoreSession store, final long eventSeq)
    {
        final Row row =
            store.select("since_seq, since_at, event_seq FROM KS.history_progress WHERE id = ?", "main").one();
        if (null == row || row.getLong(2) < eventSeq)
        {
            throw ApiErrors.busy("the store has this history up to event " + (null == row ? 0 : row.getLong(2)) +
                ", this needs it up to " + eventSeq);
        }
        return of(row);
    }

    /**
     * As {@link #require}, for deposits and withdrawals. The compact layout writes them without the order tables, and
     * in that case only the audit trail's coverage shows that they are complete.
     */
    static HistoryCoverage requireMovements(
        final StoreSession store, final long progressEventSeq, final long eventSeq, final boolean hasCompact)
    {
        final Row audit = hasCompact ?
            store.select("since_seq, since_at, event_seq FROM KS.history_progress WHERE id = ?", "audit").one() : null;
        final HistoryCoverage ofAudit = null == audit || audit.getLong(2) < progressEventSeq ? null : of(audit);
        if (null != ofAudit && ofAudit.isWhole())
        {
            return ofAudit;
        }
        try
        {
            requireOrders(store, progressEventSeq);
            return require(store, eventSeq);
        }
        catch (final ApiException ex)
        {
            return Optional.ofNullable(ofAudit).orElseThrow(() -> ex);
        }
    }

    /** Throws unless the candles are complete from the time {@code from} up to the event {@code eventSeq}. */
    static void requireCandles(final StoreSession store, final Instant from, final long eventSeq)
    {
        final Row row =
            store.select("since_seq, since_at, event_seq FROM KS.history_progress WHERE id = ?", "sums").one();
        if (null == row || row.getLong(2) < eventSeq)
        {
            throw ApiErrors.tooFarBack("the store has no candles of that time; an administrator can have it filled");
        }
        final HistoryCoverage coverage = of(row);
        if (!coverage.isWhole() && !from.isAfter(coverage.since))
        {
            throw coverage.tooFarBack("candles");
        }
    }

    private static HistoryCoverage of(final Row row)
    {
        // A null time means that no row has been written since the upgrade.
        return new HistoryCoverage(row.getLong(0), row.isNull(1) ? Instant.now() : row.getInstant(1));
    }

    /** Throws if the order and fill tables are incomplete, because the bridge is or was configured to omit them. */
    static void requireOrders(final StoreSession store, final long progressEventSeq)
    {
        requireNeverOmitted(store, "orders", progressEventSeq, "old orders and trades");
    }

    /** As {@link #requireOrders}, for the ledger. */
    static void requireLedger(final StoreSession store, final long progressEventSeq)
    {
        requireNeverOmitted(store, "ledger", progressEventSeq, "old transfers and adjustments");
    }

    private static void requireNeverOmitted(
        final StoreSession store, final String id, final long progressEventSeq, final String subject)
    {
        final Row row = store.select("since_seq, event_seq FROM KS.history_progress WHERE id = ?", id).one();
        if (null != row && (row.getLong(0) > 1 || row.getLong(1) < progressEventSeq))
        {
            throw ApiErrors.tooFarBack(
                "the store was told to omit " + subject + "; an administrator can have it filled with them");
        }
    }

    boolean isWhole()
    {
        return sinceSeq <= 1;
    }

    /** The error for a query that reaches back before the covered range. */
    RuntimeException tooFarBack(final String subject)
    {
        return ApiErrors.tooFarBack("the store has " + subject + " from " + since +
            " on; an administrator can have it filled with the older ones");
    }
}
