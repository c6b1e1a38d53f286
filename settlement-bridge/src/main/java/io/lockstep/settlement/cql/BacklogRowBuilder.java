package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Produces the rows of the backlog tables (all but settled_trades and balances). It also produces the history_progress
 * rows, which hold each table group's coverage: the range of events for which the group is complete. Used by one thread
 * at a time.
 */
final class BacklogRowBuilder
{
    private final Set<TableGroup> groups = EnumSet.complementOf(EnumSet.of(TableGroup.TRADES));
    private final List<CoverageTracker> coverages = new ArrayList<>();
    private final KeyRange range;
    private final RowStatementBinder statements;
    private final RowMapper mapper;
    private final CoverageTracker sums;
    private final UnsyncedRowCache unsynced;
    private volatile Instant sumsAfter;
    private volatile List<Row> sentCoverage = List.of();

    BacklogRowBuilder(
        final SettlementConfiguration configuration,
        final KeyRange range,
        final RowStatementBinder statements,
        final RowReader store)
    {
        groups.removeAll(configuration.cqlOmittedGroups());
        this.range = range;
        this.statements = statements;
        this.unsynced = new UnsyncedRowCache(store);
        this.mapper = new RowMapper(System::currentTimeMillis, unsynced, range, groups);
        this.sums = new CoverageTracker(CoverageTracker.SUMS, range);
    }

    /**
     * Loads each table group's coverage, and returns the statements that record it. The coverage of a group that the
     * configuration omits does not advance beyond the current event. Every release writes the order and ledger tables,
     * so they get coverage rows only in a store whose configuration has omitted them at some time.
     */
    List<Statement<?>> open(final StoreProgress progress, final long eventSeq)
    {
        final List<Statement<?>> records = new ArrayList<>();
        open(new CoverageTracker(CoverageTracker.HISTORY, range), TableGroup.HISTORY, progress, eventSeq, records);
        open(new CoverageTracker(CoverageTracker.AUDIT, range), TableGroup.HISTORY, progress, eventSeq, records);
        open(sums, TableGroup.STATISTICS, progress, eventSeq, records);
        if (!groups.contains(TableGroup.HISTORY) || !progress.coverage(CoverageTracker.ORDERS).isEmpty())
        {
            open(new CoverageTracker(CoverageTracker.ORDERS, range), TableGroup.HISTORY, progress, eventSeq, records);
        }
        if (!groups.contains(TableGroup.LEDGER) || !progress.coverage(CoverageTracker.LEDGER).isEmpty())
        {
            open(new CoverageTracker(CoverageTracker.LEDGER, range), TableGroup.LEDGER, progress, eventSeq, records);
        }
        updateSumsAfter();
        return records;
    }

    private void open(
        final CoverageTracker coverage,
        final TableGroup group,
        final StoreProgress progress,
        final long eventSeq,
        final List<Statement<?>> records)
    {
        coverage.open(progress, eventSeq);
        final Row row = coverage.row(eventSeq);
        records.add(statements.bind(row));
        if (groups.contains(group))
        {
            coverages.add(coverage);
        }
        else if (!range.isAll())
        {
            // Readers use only the row for all shards, and nothing else updates that row for an omitted group.
            records.add(statements.bind(row.set("id", coverage.id())));
        }
    }

    /** Returns the coverage common to all shards, or null while a shard has not started. */
    List<Row> commonCoverage(final StoreProgress progress)
    {
        final List<Row> rows = new ArrayList<>();
        for (final CoverageTracker coverage : coverages)
        {
            final Row row = progress.commonCoverage(coverage.id());
            if (null != row)
            {
                rows.add(row);
            }
            // A shard that never omitted orders or ledger has no row for them; the common row then does not advance.
            else if (!List.of(CoverageTracker.ORDERS, CoverageTracker.LEDGER).contains(coverage.id()))
            {
                return null;
            }
        }
        return rows;
    }

    void send(final List<SettlementEvent> batch, final StatementRunner runner) throws InterruptedException
    {
        final long lastSeq = batch.get(batch.size() - 1).eventSeq();
        coverages.forEach((coverage) -> coverage.begin(batch.get(0)));
        updateSumsAfter();
        final List<Row> rows = mapper.map(batch, sumsAfter);
        sentCoverage = coverages.stream().map((coverage) -> coverage.row(lastSeq)).toList();
        rows.addAll(sentCoverage);
        send(rows, batch, runner);
    }

    private void updateSumsAfter()
    {
        sumsAfter = coverages.contains(sums) && null != sums.wholeAfter() ? sums.wholeAfter() : Instant.MAX;
    }

    private void send(final List<Row> rows, final List<SettlementEvent> batch, final StatementRunner runner)
        throws InterruptedException
    {
        unsynced.onWrite(rows);
        statements.send(rows, RowBatch.timeOfLast(batch), Instant.now(), runner::send);
    }

    /** Sends the rows of events that {@code first} has sent, under its coverage. It may be running meanwhile. */
    void resend(final List<SettlementEvent> batch, final BacklogRowBuilder first, final StatementRunner runner)
        throws InterruptedException
    {
        send(mapper.map(batch, first.sumsAfter), batch, runner);
    }

    /** Returns the coverage rows of the latest batch. Any thread may call this. */
    List<Row> sentCoverage()
    {
        return sentCoverage;
    }

    /** Any thread may call this. */
    void onSynced(final long eventSeq)
    {
        unsynced.onSynced(eventSeq);
    }

    /** Returns the statements that advance the coverage past a skipped event. */
    List<Statement<?>> skip(final long eventSeq)
    {
        return coverages.stream().<Statement<?>>map((coverage) -> statements.bind(coverage.row(eventSeq))).toList();
    }
}
