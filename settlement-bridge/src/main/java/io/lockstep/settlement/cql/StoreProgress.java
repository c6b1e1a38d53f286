package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.SinkPosition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How far the store is, by its own account. Where the rows are divided among several writers, each part has progress of
 * its own, and one row says what all parts have. Immutable.
 */
final class StoreProgress
{
    private final KeyRange range;
    private final Map<String, Row> progress;
    private final Map<String, Row> coverage;

    private StoreProgress(final KeyRange range, final Map<String, Row> progress, final Map<String, Row> coverage)
    {
        this.range = range;
        this.progress = progress;
        this.coverage = coverage;
    }

    static StoreProgress read(final CqlSession session, final String keyspace, final KeyRange range)
    {
        // In this order: what the tables of the history have is written before the progress.
        final Map<String, Row> progress = rows(session, keyspace + ".settlement_progress");
        return new StoreProgress(range, progress, rows(session, keyspace + ".history_progress"));
    }

    private static Map<String, Row> rows(final CqlSession session, final String table)
    {
        final Map<String, Row> rows = new HashMap<>();
        PagedRows.all(session, SimpleStatement.newInstance("SELECT * FROM " + table).setIdempotent(true))
            .forEach((row) -> rows.put(row.getString("id"), row));
        return rows;
    }

    static SinkPosition position(final Row row)
    {
        return null == row ? SinkPosition.EMPTY : new SinkPosition(
            Long.parseUnsignedLong(row.getString("chain_id")),
            new Checkpoint(row.getLong("event_seq"), row.getLong("position"),
            Long.parseUnsignedLong(row.getString("chain_hash"))));
    }

    /**
     * Where this part goes on. What all parts have, it has too.
     *
     * @param nodes of the store that are up.
     * @return what it holds for certain while these have been up, or what is on disk when others were.
     */
    SinkPosition acknowledged(final String nodes)
    {
        return own(progress, CqlSink.MAIN).stream().filter((row) -> nodes.equals(row.getString("nodes")))
            .map(StoreProgress::position).max(Comparator.comparingLong(SinkPosition::eventSeq)).orElseGet(this::onDisk);
    }

    SinkPosition onDisk()
    {
        return own(progress, CqlSink.SYNCED).stream().map(StoreProgress::position)
            .max(Comparator.comparingLong(SinkPosition::eventSeq)).orElseGet(() ->
            {
                final List<Row> main = own(progress, CqlSink.MAIN);
                return new SinkPosition(main.isEmpty() ? 0 : position(main.get(0)).chainId(), Checkpoint.START);
            });
    }

    private List<Row> own(final Map<String, Row> rows, final String id)
    {
        return List.of(range.rowId(id), id).stream().distinct().map(rows::get).filter(Objects::nonNull).toList();
    }

    /** The rows that say since when some tables are whole: that of this part, and that of all. */
    List<Row> coverage(final String id)
    {
        return own(coverage, id);
    }

    /** Rows of all parts, or none when one has not begun. */
    private List<Row> parts(final Map<String, Row> rows, final String id)
    {
        final List<Row> parts = new ArrayList<>();
        for (int number = 1; number <= range.count(); number++)
        {
            final Row row = rows.get(new KeyRange(number, range.count()).rowId(id));
            if (null == row)
            {
                return List.of();
            }
            parts.add(row);
        }
        return parts;
    }

    /**
     * @param id    of the progress.
     * @param nodes of the store that are up.
     * @return what all parts have, when that is more than the store says by now; else null.
     */
    SinkPosition common(final String id, final String nodes)
    {
        final List<Row> parts = parts(progress, id);
        final SinkPosition common = parts.stream().map(StoreProgress::position)
            .min(Comparator.comparingLong(SinkPosition::eventSeq)).orElse(SinkPosition.EMPTY);
        return common.eventSeq() > position(progress.get(id)).eventSeq() &&
            parts.stream().allMatch((row) -> nodes.equals(row.getString("nodes"))) ? common : null;
    }

    /** Since when some tables are whole in all parts, and up to which event; null while one part does not know. */
    io.lockstep.settlement.cql.Row commonCoverage(final String id)
    {
        final List<Row> parts = parts(coverage, id);
        final Row latest = parts.stream().max(Comparator.comparingLong((row) -> row.getLong("since_seq"))).orElse(null);
        return null == latest || latest.isNull("since_at") ? null : HistoryCoverage.row(
            id, latest.getLong("since_seq"), latest.getInstant("since_at"),
            parts.stream().mapToLong((row) -> row.getLong("event_seq")).min().orElseThrow());
    }
}
