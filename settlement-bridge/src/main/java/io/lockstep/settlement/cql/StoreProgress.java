package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.lockstep.client.Checkpoint;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * An immutable snapshot of the store's progress tables. In a sharded store each shard has its own progress rows, and a
 * common row holds the minimum over all shards.
 */
final class StoreProgress
{
    /**
     * Replaces the nodes' fingerprint in progress rows while events are being rewritten, so that no writer resumes from
     * such a row. It sorts before every fingerprint, which therefore wins among rows of the same event.
     */
    static final String REWRITING = "(rewriting)";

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
        // Read progress first: coverage is written before it, so the coverage read next is at least as recent.
        final Map<String, Row> progress = rows(session, keyspace + ".settlement_progress");
        return new StoreProgress(range, progress, rows(session, keyspace + ".history_progress"));
    }

    /** Returns the highest position of any shard and any table. */
    static SinkPosition furthest(final CqlSession session, final String keyspace)
    {
        return furthest(session, keyspace, (id) -> true);
    }

    static SinkPosition furthest(final CqlSession session, final String keyspace, final Predicate<String> isCounted)
    {
        try
        {
            return rows(session, keyspace + ".settlement_progress").values().stream()
                .filter((row) -> isCounted.test(row.getString("id"))).map(StoreProgress::position)
                .max(Comparator.comparingLong(SinkPosition::eventSeq)).orElse(SinkPosition.EMPTY);
        }
        catch (final InvalidQueryException ex)
        {
            // The table does not exist.
            return SinkPosition.EMPTY;
        }
    }

    /** Returns the highest eventSeq of any shard and any table. */
    long furthestSeq()
    {
        return progress.values().stream().mapToLong((row) -> position(row).eventSeq()).max().orElse(0);
    }

    private static Map<String, Row> rows(final CqlSession session, final String table)
    {
        final Map<String, Row> rows = new HashMap<>();
        PagedRowReader.all(session, SimpleStatement.newInstance("SELECT * FROM " + table).setIdempotent(true))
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
     * Returns the position from which this shard resumes, using its own progress row or the common one. If no store
     * node has restarted since the row was written, this is the acknowledged position. Otherwise it is the fsynced
     * position.
     *
     * @param nodes the current {@link NodeWatcher.Nodes#name()}.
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

    /** Returns the position from which trades and balances resume, by the same rule as {@link #acknowledged}. */
    SinkPosition trades(final String id, final String nodes)
    {
        return own(progress, id).stream().filter((row) -> nodes.equals(row.getString("nodes")))
            .map(StoreProgress::position).reduce(later(acknowledged(nodes), tradesOnDisk(id)), StoreProgress::later);
    }

    /** Returns the highest event of "main", whether or not a writer may resume from it. */
    long mainSeq()
    {
        return own(progress, CqlSink.MAIN).stream().mapToLong((row) -> position(row).eventSeq()).max().orElse(0);
    }

    SinkPosition tradesOnDisk(final String id)
    {
        return later(onDisk(), position(row(id + CqlSink.SYNCED_SUFFIX)));
    }

    /** Returns the first position unless the second is beyond it. */
    static SinkPosition later(final SinkPosition first, final SinkPosition second)
    {
        return second.eventSeq() > first.eventSeq() ? second : first;
    }

    /** Returns this shard's own progress row, or null. */
    Row row(final String id)
    {
        return progress.get(range.rowId(id));
    }

    /** Returns whether any shard is filling the group from the first event. */
    boolean isFilling(final TableGroup group)
    {
        return IntStream.rangeClosed(1, range.count())
            .mapToObj((number) -> progress.get(new KeyRange(number, range.count()).rowId(GroupPhase.rowId(group))))
            .anyMatch((row) -> GroupPhase.of(row).isFilling());
    }

    private List<Row> own(final Map<String, Row> rows, final String id)
    {
        return List.of(range.rowId(id), id).stream().distinct().map(rows::get).filter(Objects::nonNull).toList();
    }

    /** Returns this shard's and the common coverage row of a table group, where they exist. */
    List<Row> coverage(final String id)
    {
        return own(coverage, id);
    }

    /** Returns the row of every shard, or an empty list while a shard has none. */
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
     * Returns the common row with the lowest position of all shards. Returns null if that position is not ahead of the
     * stored one, or if a shard's writer has not noticed the current nodes.
     */
    io.lockstep.settlement.cql.Row common(final String id, final String nodes, final Instant now)
    {
        final List<Row> parts = parts(progress, id);
        final SinkPosition common = parts.stream().map(StoreProgress::position)
            .min(Comparator.comparingLong(SinkPosition::eventSeq)).orElse(SinkPosition.EMPTY);
        final List<String> others =
            parts.stream().map((row) -> row.getString("nodes")).filter((name) -> !nodes.equals(name)).toList();
        return common.eventSeq() > position(progress.get(id)).eventSeq() &&
            others.stream().allMatch(REWRITING::equals) ?
            RowMapper.progress(id, common, others.isEmpty() ? nodes : REWRITING, now) : null;
    }

    /** Returns the coverage common to all shards, or null while that of a shard is unknown. */
    io.lockstep.settlement.cql.Row commonCoverage(final String id)
    {
        final List<Row> parts = parts(coverage, id);
        final Row latest = parts.stream().max(Comparator.comparingLong((row) -> row.getLong("since_seq"))).orElse(null);
        return null == latest || latest.isNull("since_at") ? null : CoverageTracker.row(
            id, latest.getLong("since_seq"), latest.getInstant("since_at"),
            parts.stream().mapToLong((row) -> row.getLong("event_seq")).min().orElseThrow());
    }
}
