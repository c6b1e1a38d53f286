package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.client.TailHaltedException;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Undoes a lost history in all shards of the CQL store. It completes the store up to the fork, has a {@link RowUndoer}
 * change the rows, waits for their fsync, and then moves the positions to the fork, in one logged batch for each shard.
 * Until the last of them, an {@link UndoLock} keeps every writer out, and the undo can be repeated. Single-threaded.
 */
final class CqlUndoer implements RowUndoer.Target
{
    private static final long EVENT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_MS = 100;
    private static final long WRITER_POLL_MS = 500;

    private final CqlSession session;
    private final SettlementConfiguration configuration;
    private final String keyspace;
    private final SinkStatus status;
    private final NodeWatcher nodes;
    private final Fork fork;
    private final Set<TableGroup> groups = EnumSet.allOf(TableGroup.class);
    private final StatementRunner runner;
    private final Map<Table, PreparedStatement> inserts = new EnumMap<>(Table.class);
    private final Map<Table, PreparedStatement> deletes = new EnumMap<>(Table.class);
    private final Map<String, List<BatchableStatement<?>>> batches = new TreeMap<>();
    private long ageSeconds;
    private long rowCount;

    CqlUndoer(
        final CqlSession session,
        final SettlementConfiguration configuration,
        final SinkStatus status,
        final NodeWatcher nodes,
        final Fork fork)
    {
        this.session = session;
        this.configuration = configuration;
        this.status = status;
        this.nodes = nodes;
        this.fork = fork;
        keyspace = configuration.cqlKeyspace();
        groups.removeAll(configuration.cqlOmittedGroups());
        runner = new StatementRunner(session, status, configuration.cqlMaxInFlight(), nodes::poll);
    }

    /** @param owner this bridge's name as a lease holder. Its own shards must be closed. */
    void run(final String owner, final EventFeed feed, final SettlementEvent next) throws Exception
    {
        if (0 == StoreProgress.furthest(session, keyspace).eventSeq() || !CqlSchema.exists(session, configuration))
        {
            throw new UndoRejectedException("the store is empty, or lacks a table");
        }
        final CqlLeaseTable leases = new CqlLeaseTable(session, keyspace);
        final UndoLock lock = new UndoLock(leases, System::nanoTime);
        lock.acquire(owner);
        for (String writer; null != (writer = lock.findWriter(leases.peekAll().keySet())); )
        {
            status.retrying("undoing: waiting for " + writer + " to stop writing; stop it if it is of release 0.7.0");
            TimeUnit.MILLISECONDS.sleep(WRITER_POLL_MS);
        }
        try
        {
            undo(feed, next);
        }
        catch (final UndoRejectedException ex)
        {
            lock.release();
            throw ex;
        }
        lock.release();
    }

    private void undo(final EventFeed feed, final SettlementEvent next) throws Exception
    {
        final long furthestSeq = StoreProgress.furthest(session, keyspace).eventSeq();
        final WriteTimestamps timestamps = CqlSchema.timestamps(session, keyspace);
        final ShardStore store = new ShardStore("cql", session, configuration, KeyRange.ALL,
            new RowStatementBinder(session, configuration).stampedBy(timestamps), nodes, feed);
        final List<StoreProgress> shards = KeyRange.shards(configuration.cqlRanges()).stream()
            .map((shard) -> StoreProgress.read(session, keyspace, shard)).toList();
        final SinkPosition synced = shards.stream().map(StoreProgress::onDisk)
            .min(Comparator.comparingLong(SinkPosition::eventSeq)).orElseThrow();
        final List<Row> positions = coverageAtFork(shards);
        planProgress(positions, synced);
        if (select("event_seq", "skipped_events").stream()
            .anyMatch((row) -> row.getLong(0) > Math.min(synced.eventSeq(), fork.sharedSeq())))
        {
            throw new UndoRejectedException("an operator has skipped a recent event");
        }
        complete(store, synced, sumsWholeAfter(shards));

        final RowUndoer undoer = new RowUndoer(fork, store.newReader(), groups);
        final WriteTimestamps.Stamp stamp = undoer.plan(furthestSeq, next, timestamps);
        ageSeconds = Math.max(0, Duration.between(RowBatch.timeOf(fork.sharedTimeNs()), Instant.now()).toSeconds());
        CqlSchema.addFork(session, keyspace, stamp);
        undoer.apply(stamp, this);
        awaitFsync(store.syncDelayNs());

        positions.forEach((row) -> batchOf((String)row.get("id")).add(insert(row, stamp.undoMicros(row.table()))));
        for (final List<BatchableStatement<?>> batch : batches.values())
        {
            runner.run(List.of(BatchStatement.newInstance(DefaultBatchType.LOGGED, batch).setIdempotent(true)));
        }
    }

    /** One batch for 64 shards would exceed the store's limit on its size. */
    private List<BatchableStatement<?>> batchOf(final String rowId)
    {
        return batches.computeIfAbsent(KeyRange.suffixOf(rowId), (suffix) -> new ArrayList<>());
    }

    /** Returns the common row's id, and that of each shard's own row. */
    private Stream<String> rowIdsOf(final String id)
    {
        return Stream.concat(
            Stream.of(id), KeyRange.shards(configuration.cqlRanges()).stream().map((shard) -> shard.rowId(id)));
    }

    private List<com.datastax.oss.driver.api.core.cql.Row> select(final String columns, final String table)
    {
        return PagedRowReader.all(session,
            SimpleStatement.newInstance("SELECT " + columns + " FROM " + keyspace + "." + table).setIdempotent(true));
    }

    private List<Row> coverageAtFork(final List<StoreProgress> shards)
    {
        final long sharedSeq = fork.sharedSeq();
        final Set<String> ids =
            groups.stream().flatMap((group) -> CoverageTracker.idsOf(group).stream()).collect(Collectors.toSet());
        final Set<String> rowIds = ids.stream().flatMap(this::rowIdsOf).collect(Collectors.toSet());
        final List<Row> rows = new ArrayList<>();
        for (final var row : select("id, since_seq, since_at, event_seq", "history_progress"))
        {
            final String id = row.getString(0);
            final boolean isEmpty = row.getLong(1) > row.getLong(3);
            final boolean isWritten = rowIds.contains(id);
            if (isWritten ? isEmpty || row.getLong(1) > sharedSeq : !isEmpty && row.getLong(3) > sharedSeq)
            {
                throw new UndoRejectedException("the tables of " + id + " were switched on or off after the fork");
            }
            if (isWritten || row.getLong(3) > sharedSeq)
            {
                rows.add(CoverageTracker.row(
                    id, isWritten ? row.getLong(1) : sharedSeq + 1, row.getInstant(2), sharedSeq));
            }
        }
        ids.removeIf((id) ->
            CoverageTracker.isImplied(id) || shards.stream().noneMatch((shard) -> shard.coverage(id).isEmpty()));
        if (!ids.isEmpty())
        {
            throw new UndoRejectedException("the store has never had the tables of " + ids);
        }

        return rows;
    }

    /** A group without rows of its own resumes from "synced", and so does "main" without the nodes' fingerprint. */
    private void planProgress(final List<Row> positions, final SinkPosition synced)
    {
        final Set<String> ids = Stream.of(CqlSink.MAIN, CqlSink.SYNCED).flatMap(this::rowIdsOf)
            .collect(Collectors.toCollection(HashSet::new));
        if (groups.contains(TableGroup.COMPACT))
        {
            ids.add(CompactLayout.PROGRESS_ID);
        }
        for (final var row : select("id, event_seq, WRITETIME(event_seq), nodes", "settlement_progress"))
        {
            final String id = row.getString(0);
            if (CurrentStateWriter.isOwnRow(id) && row.getLong(1) > synced.eventSeq())
            {
                throw new UndoRejectedException("the store is still being filled");
            }
            if (Arrays.stream(TableGroup.values()).anyMatch((group) -> id.startsWith(GroupPhase.rowId(group))))
            {
                if (!row.getString(3).startsWith(GroupPhase.Kind.LEVEL.name()) || row.getLong(1) > fork.sharedSeq())
                {
                    throw new UndoRejectedException("the row " + id + " tells of a fill or a reset");
                }
            }
            else if (WriteTimestamps.isWallClock(row.getLong(2)))
            {
                batchOf(id).add(deletion(RowKey.of(Table.SETTLEMENT_PROGRESS, id), row.getLong(2)));
            }
            else if (row.getLong(1) > fork.sharedSeq())
            {
                ids.add(id);
            }
        }
        ids.forEach(
            (id) -> positions.add(RowMapper.progress(id, fork.shared(), StoreProgress.REWRITING, Instant.now())));
    }

    /** Returns the time after which the aggregates of every shard are complete. */
    private Instant sumsWholeAfter(final List<StoreProgress> shards)
    {
        return shards.stream().map((shard) ->
        {
            final CoverageTracker sums = new CoverageTracker(CoverageTracker.SUMS, KeyRange.ALL);
            sums.open(shard, Math.min(shard.onDisk().eventSeq(), fork.sharedSeq()));
            return Objects.requireNonNullElse(sums.wholeAfter(), Instant.MAX);
        }).max(Comparator.naturalOrder()).orElseThrow();
    }

    /**
     * Writes all tables up to the fork. Some tables or shards may have been behind the fork while others were beyond
     * it.
     */
    private void complete(final ShardStore store, final SinkPosition synced, final Instant wholeAfter) throws Exception
    {
        final Set<TableGroup> plain = EnumSet.copyOf(groups);
        plain.remove(TableGroup.COMPACT);
        final RowMapper mapper = new RowMapper(System::currentTimeMillis, store.newReader(), KeyRange.ALL, plain, 0);
        final Projection pages = store.newProjection(TableGroup.COMPACT, store.newReader(), true);
        try (EventFeed.Cursor cursor = store.feed().after(synced))
        {
            for (long lastSeq = synced.eventSeq(); lastSeq < fork.sharedSeq(); )
            {
                final List<SettlementEvent> batch = new ArrayList<>();
                while (batch.size() < configuration.batchMaxEvents() && lastSeq < fork.sharedSeq())
                {
                    batch.add(next(cursor, ++lastSeq));
                }
                final List<Row> rows = new ArrayList<>(mapper.map(batch, wholeAfter));
                rows.addAll(groups.contains(TableGroup.COMPACT) ? pages.map(batch, Instant.MIN) : List.of());
                store.statements().send(rows, RowBatch.timeOfLast(batch), Instant.now(), runner::send);
                runner.await();
                status.retrying("undoing: written up to event " + lastSeq + " of " + fork.sharedSeq());
            }
        }
        catch (final TailHaltedException ex)
        {
            throw new UndoRejectedException("the store needs the events after " + synced.eventSeq() + ": " +
                ex.getMessage());
        }
    }

    private static SettlementEvent next(final EventFeed.Cursor cursor, final long eventSeq) throws Exception
    {
        final long startNs = System.nanoTime();
        SettlementEvent event;
        while (null == (event = cursor.next()))
        {
            if (System.nanoTime() - startNs > EVENT_TIMEOUT_NS)
            {
                throw new IllegalStateException("undo postponed: no node has delivered event " + eventSeq);
            }
            TimeUnit.MILLISECONDS.sleep(1);
        }

        return event;
    }

    /**
     * Waits until the store has fsynced the undo. After a store node's crash a sink rewrites events, but not an undo.
     */
    private void awaitFsync(final long syncDelayNs) throws InterruptedException
    {
        status.retrying("undoing: " + rowCount + " rows changed, waiting for the store's fsync");
        final long endNs = System.nanoTime() + syncDelayNs;
        NodeWatcher.Nodes now;
        do
        {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            now = nodes.poll();
            if (0 != now.changeCount())
            {
                throw new IllegalStateException("a node of the CQL store left or returned; the undo is repeated");
            }
        }
        while (now.unchangedUntilNs() - endNs < 0);
    }

    private BoundStatement insert(final Row row, final long timestampMicros)
    {
        final Object[] values = row.values();
        final long retentionSeconds = configuration.cqlRetentionSeconds(row.table().kind());
        final BoundStatementBuilder builder = inserts.computeIfAbsent(row.table(), (table) ->
            prepare(table.insert(keyspace, true, IntStream.range(0, values.length).toArray()))).boundStatementBuilder();
        for (int i = 0; i < values.length; i++)
        {
            builder.setBytesUnsafe(i, null == values[i] ? null : row.encode(i));
        }

        return builder.setLong(values.length, timestampMicros)
            .setInt(values.length + 1, 0 == retentionSeconds ? 0 : (int)Math.max(1, retentionSeconds - ageSeconds))
            .build();
    }

    private BoundStatement deletion(final RowKey key, final long timestampMicros)
    {
        return deletes.computeIfAbsent(key.table(), (table) -> prepare("DELETE FROM " + keyspace + "." +
            table.cqlName() + " USING TIMESTAMP ? WHERE " +
            String.join(" = ? AND ", table.columns().subList(0, table.primaryKeyColumns())) + " = ?"))
            .bind(Stream.concat(Stream.of(timestampMicros), key.values().stream()).toArray());
    }

    private PreparedStatement prepare(final String text)
    {
        return session.prepare(SimpleStatement.newInstance(text).setIdempotent(true));
    }

    @Override
    public void restore(final Row row, final long timestampMicros)
    {
        send(insert(row, timestampMicros));
    }

    @Override
    public void delete(final RowKey key, final long timestampMicros)
    {
        send(deletion(key, timestampMicros));
    }

    private void send(final BoundStatement statement)
    {
        try
        {
            runner.send(statement);
            rowCount++;
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException("the sink is closed", ex);
        }
    }

    @Override
    public void await()
    {
        try
        {
            runner.await();
            status.retrying("undoing: " + rowCount + " rows changed");
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException("the sink is closed", ex);
        }
    }
}
