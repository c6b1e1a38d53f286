package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.settlement.EventSink;
import io.lockstep.settlement.SettlementConfiguration;
import io.lockstep.settlement.SettlementEvent;
import io.lockstep.settlement.SinkHaltedException;
import io.lockstep.settlement.SinkPosition;
import io.lockstep.settlement.SinkStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Writes events to the CQL store, once in effect: every row is a function of its event, with a key and a timestamp
 * taken from it, so writing it again changes nothing. When all rows of a batch are acknowledged, settlement_progress
 * says so.
 * <p>
 * A node that crashes may forget the last of what it acknowledged. So a second row of settlement_progress follows, a
 * few seconds behind, with what is on disk everywhere. When a node was down the sink is opened again, and goes on from
 * there. Single-threaded.
 */
public final class CqlSink implements EventSink
{
    /** Moments at which a test may make the sink fail. */
    public enum FailPoint
    {
        /** All rows of a batch are durable, and the progress does not say so. */
        ROWS_DURABLE,
        /** The progress says so, and nobody was told. */
        PROGRESS_DURABLE
    }

    /** Key of tables with one row. */
    public static final String MAIN = "main";

    /** Key of the progress that survives a crash of the store. */
    public static final String SYNCED = "synced";

    private static final Logger LOG = LoggerFactory.getLogger(CqlSink.class);
    private static final int MAX_IN_FLIGHT = 128;
    /** A store whose sync is late holds writes back, ScyllaDB after two periods; so after three the log is on disk. */
    private static final long SYNC_PERIODS = 3;

    private final SettlementConfiguration configuration;
    private final SinkStatus status;
    private final Consumer<FailPoint> failPoints;
    private final WriterFence fence;
    private final KeyRange range;
    private final HistoryCoverage history;
    private final HistoryCoverage sums;
    private final EventView view = new EventView();
    private CqlSession session;
    private StatementRunner runner;
    private RowStatements statements;
    private RowMapper mapper;
    private NodeWatch nodes;
    private String otherWriter;
    private SinkPosition held;
    private SyncedPosition synced;

    /**
     * @param configuration with the contact points and the keyspace.
     * @param status        to tell when the store is slow or away.
     * @param owner         name of this bridge, the same after it was started again.
     */
    public CqlSink(final SettlementConfiguration configuration, final SinkStatus status, final String owner)
    {
        this(configuration, status, owner, KeyRange.ALL, (point) ->
        {
        });
    }

    /**
     * @param configuration with the contact points and the keyspace.
     * @param status        to tell when the store is slow or away.
     * @param owner         name of this bridge, the same after it was started again.
     * @param range         of the rows that this sink writes.
     * @param failPoints    called at each point; may throw.
     */
    public CqlSink(
        final SettlementConfiguration configuration,
        final SinkStatus status,
        final String owner,
        final KeyRange range,
        final Consumer<FailPoint> failPoints)
    {
        this.range = range;
        this.history = new HistoryCoverage(HistoryCoverage.HISTORY, range);
        this.sums = new HistoryCoverage(HistoryCoverage.SUMS, range);
        this.failPoints = failPoints;
        this.configuration = configuration;
        this.status = status;
        this.fence = new WriterFence(
            owner, range, configuration.isCqlRangeOwn(range.number()), System::nanoTime);
    }

    @Override
    public String name()
    {
        return 1 == range.number() ? "cql" : "cql-" + range.number();
    }

    @Override
    public SinkPosition open()
    {
        session = CqlSessions.open(configuration);
        CqlSchema.apply(session, configuration);
        statements = new RowStatements(session, configuration);
        return takeTurn();
    }

    @Override
    public String otherWriter()
    {
        return otherWriter;
    }

    @Override
    public SinkPosition takeTurn()
    {
        // Before the position is read: a crash between the two would make it untrue.
        nodes = new NodeWatch(session);
        otherWriter = fence.take(new SessionWriterRows(session, configuration.cqlKeyspace()));
        runner = new StatementRunner(session, status, MAX_IN_FLIGHT, nodes::isUnchanged);
        final StoreProgress progress = StoreProgress.read(session, configuration.cqlKeyspace(), range);
        synced = new SyncedPosition(
            progress.onDisk(), SYNC_PERIODS * TimeUnit.MILLISECONDS.toNanos(configuration.cqlSyncPeriodMs()));
        held = progress.acknowledged(nodes.name());
        if (null == otherWriter)
        {
            mapper = new RowMapper(
                System::currentTimeMillis, new SessionRows(session, configuration.cqlKeyspace()), range);
            for (final HistoryCoverage coverage : List.of(history, sums))
            {
                coverage.open(progress, held.eventSeq());
                session.execute(statements.bind(coverage.row(held.eventSeq())));
            }
        }
        return held;
    }

    /**
     * @param session  connected.
     * @param keyspace of the tables.
     * @return up to which event all rows have been acknowledged.
     */
    public static SinkPosition position(final CqlSession session, final String keyspace)
    {
        return StoreProgress.position(PagedRows.one(session, SimpleStatement.newInstance(
            "SELECT * FROM " + keyspace + ".settlement_progress WHERE id = ?", MAIN).setIdempotent(true)));
    }

    @Override
    public long batchIntervalNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(configuration.cqlBatchIntervalMs());
    }

    @Override
    public void write(final List<SettlementEvent> batch) throws InterruptedException
    {
        fence.renew();
        if (0 == held.chainId())
        {
            // Whose rows they are must be known before the first is there.
            writeProgress(range.rowId(MAIN), new SinkPosition(batch.get(0).chainId(), Checkpoint.START));
        }
        try
        {
            sendRows(batch);
            runner.await();
            failPoints.accept(FailPoint.ROWS_DURABLE);
            // Another bridge may have emptied the store meanwhile: then it must not say that it has all up to here.
            fence.renew();
        }
        catch (final SinkHaltedException ex)
        {
            if (!CqlSchema.exists(session, configuration))
            {
                throw new IllegalStateException("the keyspace is gone, and will be filled again", ex);
            }
            throw ex;
        }
        final SinkPosition position = SinkPosition.after(batch.get(batch.size() - 1));
        writeProgress(range.rowId(MAIN), position);
        failPoints.accept(FailPoint.PROGRESS_DURABLE);
        held = position;
    }

    private void sendRows(final List<SettlementEvent> batch) throws InterruptedException
    {
        final SettlementEvent last = batch.get(batch.size() - 1);
        history.begin(batch.get(0));
        sums.begin(batch.get(0));
        final List<Row> rows = mapper.map(batch, sums.wholeAfter());
        rows.add(history.row(last.eventSeq()));
        rows.add(sums.row(last.eventSeq()));
        statements.send(
            rows, RowBatch.timeOf(view.wrap(last.buffer(), 0).header().clusterTimeNs()), Instant.now(), runner::send);
    }

    @Override
    public void skip(final SettlementEvent event, final String reason) throws InterruptedException
    {
        final SinkPosition position = SinkPosition.after(event);
        runner.run(List.of(SimpleStatement.newInstance(
            "INSERT INTO " + configuration.cqlKeyspace() + ".skipped_events (id, event_seq, reason, skipped_at) " +
            "VALUES (?, ?, ?, ?)", MAIN, event.eventSeq(), reason, Instant.now()).setIdempotent(true),
            statements.bind(history.row(event.eventSeq())), statements.bind(sums.row(event.eventSeq()))));
        writeProgress(range.rowId(MAIN), position);
        held = position;
    }

    @Override
    public void wipe(final String what)
    {
        try (CqlSession own = CqlSessions.open(configuration))
        {
            CqlSchema.dropTables(own, configuration);
        }
    }

    private void writeProgress(final String id, final SinkPosition position) throws InterruptedException
    {
        runner.run(List.of(statements.bind(RowMapper.progress(id, position, nodes.name(), Instant.now()))));
    }

    @Override
    public SinkPosition check() throws InterruptedException
    {
        if (null != otherWriter)
        {
            return synced.position();
        }
        fence.renew();
        if (nodes.isUnchanged() && synced.advance(held, System.nanoTime()))
        {
            writeProgress(range.rowId(SYNCED), synced.position());
        }
        if (!range.isAll() && 1 == range.number())
        {
            writeCommonProgress();
        }
        return synced.position();
    }

    /** What all parts of the rows have. Readers look at this only. */
    private void writeCommonProgress() throws InterruptedException
    {
        final StoreProgress progress = StoreProgress.read(session, configuration.cqlKeyspace(), range);
        final Row historyRow = progress.commonCoverage(HistoryCoverage.HISTORY);
        final Row sumsRow = progress.commonCoverage(HistoryCoverage.SUMS);
        if (null != historyRow && null != sumsRow)
        {
            runner.run(List.of(statements.bind(historyRow), statements.bind(sumsRow)));
            for (final String id : List.of(MAIN, SYNCED))
            {
                final SinkPosition common = progress.common(id, nodes.name());
                if (null != common)
                {
                    writeProgress(id, common);
                }
            }
        }
    }

    @Override
    public void close()
    {
        if (null != session)
        {
            try
            {
                fence.release();
            }
            catch (final RuntimeException ex)
            {
                LOG.debug("another bridge must wait: {}", ex.toString());
            }
            try
            {
                session.forceCloseAsync().toCompletableFuture().get(5, TimeUnit.SECONDS);
            }
            catch (final Exception ex)
            {
                LOG.warn("session not closed cleanly: {}", ex.toString());
            }
            session = null;
        }
    }
}
