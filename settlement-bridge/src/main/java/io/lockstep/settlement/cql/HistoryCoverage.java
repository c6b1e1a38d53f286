package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.settlement.SettlementEvent;

import java.time.Instant;

/**
 * Knows from which event on some tables are whole. A store that an earlier release has written to lacks the rows of
 * that time. Single-threaded.
 */
public final class HistoryCoverage
{
    /** The tables of {@link HistoryRows}. */
    static final String HISTORY = CqlSink.MAIN;
    /** The tables of {@link Sums}. */
    public static final String SUMS = "sums";
    /** The tables of {@link OrderRows}, and user_trades. Absent unless they were omitted once. */
    public static final String ORDERS = "orders";
    /** The table balance_ledger. Absent unless it was omitted once. */
    public static final String LEDGER = "ledger";

    private final EventView view = new EventView();
    private final String id;
    private final KeyRange range;
    private long sinceSeq;
    private Instant sinceAt;

    /**
     * @param id    of the tables that it is about.
     * @param range of the rows that are written.
     */
    HistoryCoverage(final String id, final KeyRange range)
    {
        this.id = id;
        this.range = range;
    }

    String id()
    {
        return id;
    }

    /**
     * Find out who has written before.
     *
     * @param progress of the store.
     * @param eventSeq last event that is not written again.
     */
    void open(final StoreProgress progress, final long eventSeq)
    {
        sinceSeq = eventSeq + 1;
        sinceAt = null;
        for (final com.datastax.oss.driver.api.core.cql.Row row : progress.coverage(id))
        {
            if (row.getLong("since_seq") <= sinceSeq && row.getLong("event_seq") >= eventSeq)
            {
                sinceSeq = row.getLong("since_seq");
                // Before the first event is written, the column may still hold the time of an earlier coverage.
                sinceAt = sinceSeq > row.getLong("event_seq") ? null : row.getInstant("since_at");
            }
        }
    }

    /**
     * All that follows the event is written too. So the first one after the opening tells since when the tables are
     * whole, and so does an earlier one that is written again.
     *
     * @param event the first of a batch.
     */
    void begin(final SettlementEvent event)
    {
        if (null == sinceAt || event.eventSeq() < sinceSeq)
        {
            sinceSeq = Math.min(sinceSeq, event.eventSeq());
            sinceAt = RowBatch.timeOf(view.wrap(event.buffer(), 0).header().clusterTimeNs());
        }
    }

    /** What began later than this is whole. */
    Instant wholeAfter()
    {
        return 1 == sinceSeq ? Instant.MIN : sinceAt;
    }

    /** The row that says so, once everything up to an event is written. */
    Row row(final long eventSeq)
    {
        return row(range.rowId(id), sinceSeq, sinceAt, eventSeq);
    }

    static Row row(final String id, final long sinceSeq, final Instant sinceAt, final long eventSeq)
    {
        // After the rows of old events were written again, up to the last event, this must replace what it said before.
        final int rank = 1 == sinceSeq ? 1 : 0;
        return Row.of(Table.HISTORY_PROGRESS, RowMapper.MUTABLE_BASE_MICROS + eventSeq + rank)
            .set("id", id)
            .set("since_seq", sinceSeq)
            .set("since_at", sinceAt)
            .set("event_seq", eventSeq);
    }
}
