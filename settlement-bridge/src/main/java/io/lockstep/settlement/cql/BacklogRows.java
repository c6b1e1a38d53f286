package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.client.event.EventView;
import io.lockstep.settlement.SettlementConfiguration;
import io.lockstep.settlement.SettlementEvent;
import io.lockstep.settlement.TableGroup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The rows of all tables but settled_trades and balances, with the rows of history_progress that say since when each
 * group of them is whole. Used by one thread at a time.
 */
final class BacklogRows
{
    private final EventView view = new EventView();
    private final Set<TableGroup> groups = EnumSet.complementOf(EnumSet.of(TableGroup.TRADES));
    private final List<HistoryCoverage> coverages = new ArrayList<>();
    private final KeyRange range;
    private final RowStatements statements;
    private final RowMapper mapper;
    private final HistoryCoverage sums;

    BacklogRows(
        final SettlementConfiguration configuration,
        final KeyRange range,
        final RowStatements statements,
        final StoredRows store)
    {
        groups.removeAll(configuration.cqlOmittedGroups());
        this.range = range;
        this.statements = statements;
        this.mapper = new RowMapper(System::currentTimeMillis, store, range, groups);
        this.sums = new HistoryCoverage(HistoryCoverage.SUMS, range);
    }

    /**
     * Finds out since when each group is whole. The coverage of an omitted group stays at the present event. Those of
     * orders and ledger exist only in a store that has omitted them once, because no release left them incomplete.
     *
     * @return the statements that record it.
     */
    List<Statement<?>> open(final StoreProgress progress, final long eventSeq)
    {
        final List<Statement<?>> records = new ArrayList<>();
        open(new HistoryCoverage(HistoryCoverage.HISTORY, range), TableGroup.HISTORY, progress, eventSeq, records);
        open(sums, TableGroup.STATISTICS, progress, eventSeq, records);
        if (!groups.contains(TableGroup.HISTORY) || !progress.coverage(HistoryCoverage.ORDERS).isEmpty())
        {
            open(new HistoryCoverage(HistoryCoverage.ORDERS, range), TableGroup.HISTORY, progress, eventSeq, records);
        }
        if (!groups.contains(TableGroup.LEDGER) || !progress.coverage(HistoryCoverage.LEDGER).isEmpty())
        {
            open(new HistoryCoverage(HistoryCoverage.LEDGER, range), TableGroup.LEDGER, progress, eventSeq, records);
        }
        return records;
    }

    private void open(
        final HistoryCoverage coverage,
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
            // No common progress will be written for it, and readers look at the common row only.
            records.add(statements.bind(row.set("id", coverage.id())));
        }
    }

    /** The coverage that all parts have, or null while one of them has not begun. */
    List<Row> commonCoverage(final StoreProgress progress)
    {
        final List<Row> rows = new ArrayList<>();
        for (final HistoryCoverage coverage : coverages)
        {
            final Row row = progress.commonCoverage(coverage.id());
            if (null != row)
            {
                rows.add(row);
            }
            // A part that has never omitted orders or ledger has no row for them. The common one then stays behind.
            else if (List.of(HistoryCoverage.HISTORY, HistoryCoverage.SUMS).contains(coverage.id()))
            {
                return null;
            }
        }
        return rows;
    }

    void send(final List<SettlementEvent> batch, final StatementRunner runner) throws InterruptedException
    {
        final SettlementEvent last = batch.get(batch.size() - 1);
        coverages.forEach((coverage) -> coverage.begin(batch.get(0)));
        final List<Row> rows = mapper.map(batch, coverages.contains(sums) ? sums.wholeAfter() : Instant.MAX);
        coverages.forEach((coverage) -> rows.add(coverage.row(last.eventSeq())));
        statements.send(
            rows, RowBatch.timeOf(view.wrap(last.buffer(), 0).header().clusterTimeNs()), Instant.now(), runner::send);
    }

    /** The statements that carry the coverage over an event without rows. */
    List<Statement<?>> skip(final long eventSeq)
    {
        return coverages.stream().<Statement<?>>map((coverage) -> statements.bind(coverage.row(eventSeq))).toList();
    }
}
