package io.lockstep.settlement.cql;

import io.lockstep.settlement.sink.TableGroup;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tracks the coverage of a group of tables: the range of events for which the group is complete. Rows of earlier events
 * are missing if an older release wrote the store, or if the configuration omitted the group. Thread-safe.
 */
public final class CoverageTracker
{
    /** The tables of {@link HistoryRowBuilder}. */
    static final String HISTORY = CqlSink.MAIN;
    /** The tables of {@link AuditRowBuilder}. */
    public static final String AUDIT = "audit";
    /** The tables of {@link RowAggregator}. */
    public static final String SUMS = "sums";
    /**
     * The coverage id of the tables of {@link OrderRowBuilder}, and of user_trades. Its history_progress row exists
     * only if the configuration has ever omitted these tables.
     */
    public static final String ORDERS = "orders";
    /**
     * The coverage id of balance_ledger. Its history_progress row exists only if the configuration has ever omitted
     * that table.
     */
    public static final String LEDGER = "ledger";
    /** The tables of {@link CompactProjection}. Only a store that has ever had them has this row. */
    public static final String COMPACT = "compact";

    private final String id;
    private final KeyRange range;
    private long sinceSeq;
    private Instant sinceAt;

    CoverageTracker(final String id, final KeyRange range)
    {
        this.id = id;
        this.range = range;
    }

    /** Returns the ids of a group's rows in history_progress. */
    public static List<String> idsOf(final TableGroup group)
    {
        return switch (group)
        {
            case TRADES, REFERENCE -> List.of();
            case LEDGER -> List.of(LEDGER);
            case RECORDS -> List.of(AUDIT);
            case ORDERS -> List.of(HISTORY, ORDERS);
            case STATISTICS -> List.of(SUMS);
            case COMPACT -> List.of(COMPACT);
        };
    }

    /**
     * Returns whether a store needs no coverage row with this id, because every release writes these tables unless they
     * are omitted.
     */
    static boolean isImplied(final String id)
    {
        return ORDERS.equals(id) || LEDGER.equals(id);
    }

    /** Returns whether a group was omitted before this event. */
    static boolean wasOmitted(final TableGroup group, final StoreProgress progress, final long eventSeq)
    {
        final Predicate<String> isBehind = (id) -> progress.coverage(id).stream().allMatch((row) ->
            row.getLong("event_seq") < eventSeq ||
            isImplied(id) && row.getLong("since_seq") > row.getLong("event_seq"));
        final Predicate<String> hasEnded = (id) -> !progress.coverage(id).isEmpty() && isBehind.test(id);
        // A table that an earlier release lacked does not count as omitted. Its coverage starts at the upgrade, until
        // an operator resets the sink.
        return switch (group)
        {
            case LEDGER -> hasEnded.test(LEDGER);
            case ORDERS -> hasEnded.test(ORDERS);
            case RECORDS -> hasEnded.test(ORDERS) && isBehind.test(AUDIT);
            case STATISTICS -> hasEnded.test(SUMS);
            case COMPACT -> isBehind.test(COMPACT) ||
                progress.coverage(COMPACT).stream().anyMatch((row) -> 1 != row.getLong("since_seq"));
            default -> idsOf(group).stream().anyMatch(isBehind);
        };
    }

    String id()
    {
        return id;
    }

    /**
     * Continues the stored coverage if it reaches {@code eventSeq}; otherwise starts a new one after that event.
     *
     * @param eventSeq the sink's position.
     */
    synchronized void open(final StoreProgress progress, final long eventSeq)
    {
        sinceSeq = eventSeq + 1;
        sinceAt = null;
        for (final com.datastax.oss.driver.api.core.cql.Row row : progress.coverage(id))
        {
            if (row.getLong("since_seq") <= sinceSeq && row.getLong("event_seq") >= eventSeq)
            {
                sinceSeq = row.getLong("since_seq");
                // If this coverage has no event yet, since_at may still hold the time of an earlier coverage, so it is
                // ignored.
                sinceAt = sinceSeq > row.getLong("event_seq") ? null : row.getInstant("since_at");
            }
        }
    }

    /**
     * Notes the first event of a batch. The coverage starts at the first event written after the sink opened. If a
     * reset rewinds the sink to an earlier event, the start moves back to that event, because writing continues from
     * there without gaps.
     */
    synchronized void begin(final long eventSeq, final Instant time)
    {
        if (null == sinceAt || eventSeq < sinceSeq)
        {
            sinceSeq = Math.min(sinceSeq, eventSeq);
            sinceAt = time;
        }
    }

    /** Returns the time after which the tables are complete. */
    synchronized Instant wholeAfter()
    {
        return 1 == sinceSeq ? Instant.MIN : sinceAt;
    }

    /** Returns the history_progress row to write once all events up to {@code eventSeq} are stored. */
    synchronized Row row(final long eventSeq)
    {
        return row(range.rowId(id), sinceSeq, sinceAt, eventSeq);
    }

    static Row row(final String id, final long sinceSeq, final Instant sinceAt, final long eventSeq)
    {
        // After a reset to event 1, the complete coverage reaches the same eventSeq as the stored partial one. Its row
        // needs a higher write timestamp to overwrite the stored row.
        final int rank = 1 == sinceSeq ? 1 : 0;
        return Row.of(Table.HISTORY_PROGRESS, RowMapper.MUTABLE_BASE_MICROS + eventSeq + rank)
            .set("id", id)
            .set("since_seq", sinceSeq)
            .set("since_at", sinceAt)
            .set("event_seq", eventSeq);
    }
}
