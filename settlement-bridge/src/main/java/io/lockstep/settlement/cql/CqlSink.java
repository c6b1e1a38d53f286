package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Writes events to the CQL store idempotently: each row's key, values and write timestamp derive from its event, so a
 * rewrite changes nothing. settlement_progress advances once all rows of a batch are acknowledged.
 * <p>
 * The caller's thread writes trades and balances first, with their own progress row. The events then enter a backlog,
 * from which a second thread writes the other tables in larger batches. So indexes and statistics do not delay a trade
 * unless the backlog is full.
 * <p>
 * A store node that crashes may lose writes that it acknowledged but had not fsynced. So the progress row {@link
 * #SYNCED} trails a few seconds behind, at the position that every node has fsynced. When a node leaves or returns,
 * a third thread rewrites the events after that row. The sink reopens and resumes from that row only if no replica is
 * left, or if the rewrite fails. Called by one thread.
 */
public final class CqlSink implements EventSink
{
    /** Points at which a test can inject a failure. */
    public enum FailPoint
    {
        /** All rows of a batch are durable, but its progress row is not written yet. */
        ROWS_DURABLE,
        /** The progress row is durable, but the listener has not been notified yet. */
        PROGRESS_DURABLE
    }

    /** Key of the main progress row, and of the row in single-row tables. */
    public static final String MAIN = "main";

    /** Key of the progress row that survives a crash of the store. */
    public static final String SYNCED = "synced";

    /** Key of the progress row of settled_trades and balances. */
    public static final String TRADES = "trades";

    private static final Logger LOG = LoggerFactory.getLogger(CqlSink.class);
    private static final int MAX_TRADE_REQUESTS = 128;
    /** Shared among all shards; about one minute of events at 1,000 orders/s. */
    private static final long MAX_BACKLOG_BYTES = 32 << 20;
    /**
     * An acknowledged write is on disk after this many commit log sync periods, because a store blocks writes when its
     * fsync is late. ScyllaDB blocks them after two periods.
     */
    private static final long SYNC_PERIODS = 3;

    private final SettlementConfiguration configuration;
    private final SinkStatus status;
    private final Consumer<FailPoint> failPoints;
    private final Function<CqlSession, NodeWatcher> watchers;
    private final CqlWriterLease fence;
    private final KeyRange range;
    private final TradeRowBuilder trades;
    private CqlSession session;
    private StatementRunner runner;
    private RowStatementBinder statements;
    private BacklogRowBuilder backlogRows;
    private EventBacklog backlog;
    private BacklogWriter writer;
    private NodeWatcher nodes;
    private TableWatcher tables;
    private String otherWriter;
    private boolean hasChain;
    private SyncedPositionTracker synced;
    private EventJournal journal;
    private UnsyncedEventRewriter rewriter;
    private long openedSeq;
    /** The last event whose trade and balances are acknowledged. */
    private SinkPosition appended;
    /** The count of node changes for which a rewrite has begun. */
    private long noticedChangeCount;
    /** The count of node changes for which the rewrite has ended. */
    private volatile long repairedChangeCount;
    private volatile SinkPosition held;
    private volatile Listener listener;

    /** Creates a sink for an unsharded store. */
    public CqlSink(final SettlementConfiguration configuration, final SinkStatus status, final String owner)
    {
        this(configuration, status, owner, KeyRange.ALL, (point) ->
        {
        });
    }

    /**
     * @param status updated when the store is slow or unavailable.
     * @param owner this bridge's name as a lease holder; stable across restarts.
     * @param range the shard that this sink writes.
     * @param failPoints called at each fail point; may throw.
     */
    public CqlSink(
        final SettlementConfiguration configuration,
        final SinkStatus status,
        final String owner,
        final KeyRange range,
        final Consumer<FailPoint> failPoints)
    {
        this(configuration, status, owner, range, failPoints, NodeRestartDetector::new);
    }

    CqlSink(
        final SettlementConfiguration configuration,
        final SinkStatus status,
        final String owner,
        final KeyRange range,
        final Consumer<FailPoint> failPoints,
        final Function<CqlSession, NodeWatcher> watchers)
    {
        this.watchers = watchers;
        this.range = range;
        this.trades = new TradeRowBuilder(System::currentTimeMillis, range);
        this.failPoints = failPoints;
        this.configuration = configuration;
        this.status = status;
        this.fence = new CqlWriterLease(
            owner, range, configuration.isCqlRangeOwn(range.number()), System::nanoTime);
    }

    @Override
    public String name()
    {
        return 1 == range.number() ? "cql" : "cql-" + range.number();
    }

    @Override
    public void rereadFrom(final EventJournal events)
    {
        journal = events;
    }

    @Override
    public SinkPosition open()
    {
        session = CqlSessions.open(configuration);
        status.product(new DdlRunner(session).inspect().product());
        LOG.info("sink {} is connected to {}", name(), status.product());
        CqlSchema.apply(session, configuration);
        statements = new RowStatementBinder(session, configuration);
        return tryAcquireLease();
    }

    @Override
    public SinkPosition furthest()
    {
        if (null != session)
        {
            return StoreProgress.furthest(session, configuration.cqlKeyspace());
        }
        try (CqlSession own = CqlSessions.open(configuration))
        {
            return StoreProgress.furthest(own, configuration.cqlKeyspace());
        }
    }

    @Override
    public String otherWriter()
    {
        return otherWriter;
    }

    @Override
    public SinkPosition tryAcquireLease()
    {
        closeWriter();
        // Start watching for node restarts before the position is read. Otherwise a crash between the two steps would
        // go undetected.
        nodes = watchers.apply(session);
        noticedChangeCount = 0;
        repairedChangeCount = 0;
        otherWriter = fence.take(new CqlLeaseTable(session, configuration.cqlKeyspace()));
        runner = new StatementRunner(session, status, MAX_TRADE_REQUESTS, nodes::poll);
        final StoreProgress progress = StoreProgress.read(session, configuration.cqlKeyspace(), range);
        synced = new SyncedPositionTracker(
            progress.onDisk(), SYNC_PERIODS * TimeUnit.MILLISECONDS.toNanos(configuration.cqlSyncPeriodMs()));
        held = progress.acknowledged(nodes.current().name());
        appended = held;
        openedSeq = held.eventSeq();
        hasChain = 0 != held.chainId();
        status.trades(held.eventSeq());
        if (null == otherWriter)
        {
            startWriter(progress);
        }
        return held;
    }

    private void startWriter(final StoreProgress progress)
    {
        tables = new TableWatcher(new WitnessStore(session, configuration, range));
        tables.open(held.eventSeq(), progress.furthestSeq());
        statements.watchWith(tables);
        final RowReader store = new CqlRowReader(session, configuration.cqlKeyspace());
        backlog = new EventBacklog(
            MAX_BACKLOG_BYTES / range.count(), configuration.batchMaxEvents(),
            TimeUnit.MILLISECONDS.toNanos(configuration.cqlBatchIntervalMs()));
        final BacklogWriter started = new BacklogWriter(
            "sink-" + name() + "-backlog", backlog,
            new StatementRunner(session, status, configuration.cqlMaxInFlight(), nodes::poll), new Backlog());
        final long inheritedSeq = progress.furthestSeq();
        backlogRows = new BacklogRowBuilder(configuration, range, statements.copy(), (keys) ->
        {
            if (!keys.isEmpty())
            {
                started.awaitEarlierRows();
                awaitRewrite(inheritedSeq);
            }
            return store.read(keys);
        });
        backlogRows.open(progress, held.eventSeq()).forEach(session::execute);
        rewriter = new UnsyncedEventRewriter(
            "sink-" + name() + "-rewrite", journal, configuration.batchMaxEvents(), this::newRewriteTarget);
        rewriter.onStored(held.eventSeq());
        rewriter.start();
        writer = started;
        writer.start();
    }

    /** No {@link UnsyncedRowCache} has the rows of an earlier writer, so they are read only after their rewrite. */
    private void awaitRewrite(final long inheritedSeq)
    {
        try
        {
            rewriter.await(inheritedSeq);
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException("the sink is closed", ex);
        }
    }

    private UnsyncedEventRewriter.Target newRewriteTarget()
    {
        final StatementRunner to =
            new StatementRunner(session, status, Math.max(1, configuration.cqlMaxInFlight() / 2), nodes::poll);
        final RowStatementBinder binder = statements.copy();
        final TradeRowBuilder tradeRows = new TradeRowBuilder(System::currentTimeMillis, range);
        final BacklogRowBuilder otherRows =
            new BacklogRowBuilder(configuration, range, binder, new CqlRowReader(session, configuration.cqlKeyspace()));
        return (batch) ->
        {
            fence.renew();
            binder.send(tradeRows.map(batch), RowBatch.timeOfLast(batch), Instant.now(), to::send);
            otherRows.resend(batch, backlogRows, to);
            to.await();
        };
    }

    /** Runs on the backlog's thread. */
    private final class Backlog implements BacklogWriter.Target
    {
        @Override
        public void sendRows(final List<SettlementEvent> batch, final StatementRunner to) throws InterruptedException
        {
            backlogRows.send(batch, to);
        }

        @Override
        public Statement<?> progress(final SettlementEvent last)
        {
            failPoints.accept(FailPoint.ROWS_DURABLE);
            // Another bridge may have wiped the store meanwhile; progress must then not claim the deleted rows.
            fence.renew();
            return progressStatement(range.rowId(MAIN), SinkPosition.after(last));
        }

        @Override
        public void onProgress(final SettlementEvent last, final int events)
        {
            failPoints.accept(FailPoint.PROGRESS_DURABLE);
            held = SinkPosition.after(last);
            rewriter.onStored(last.eventSeq());
            listener.onDurable(last, events);
        }
    }

    @Override
    public long batchIntervalNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(configuration.cqlTradesIntervalMs());
    }

    @Override
    public void write(final List<SettlementEvent> batch) throws InterruptedException
    {
        append(batch, Listener.NONE);
        flush();
    }

    @Override
    public void append(final List<SettlementEvent> batch, final Listener durability) throws InterruptedException
    {
        listener = durability;
        fence.renew();
        try
        {
            backlog.requireSound();
            if (!hasChain)
            {
                // Record the chain id before the first row, so that stored rows always belong to a known chain.
                writeProgress(range.rowId(MAIN), new SinkPosition(batch.get(0).chainId(), Checkpoint.START));
                hasChain = true;
            }
            final SettlementEvent last = batch.get(batch.size() - 1);
            tables.onSending(last.eventSeq());
            statements.send(trades.map(batch), RowBatch.timeOfLast(batch), Instant.now(), runner::send);
            runner.await();
            appended = SinkPosition.after(last);
            status.trades(last.eventSeq());
            fence.renew();
            // This write is not awaited here: the next append() or check() awaits it.
            runner.send(progressStatement(range.rowId(TRADES), appended));
            backlog.put(batch);
        }
        catch (final SinkHaltedException ex)
        {
            throw unlessKeyspaceIsGone(ex);
        }
    }

    @Override
    public void flush() throws InterruptedException
    {
        try
        {
            runner.await();
            backlog.flush();
        }
        catch (final SinkHaltedException ex)
        {
            throw unlessKeyspaceIsGone(ex);
        }
    }

    private RuntimeException unlessKeyspaceIsGone(final SinkHaltedException rejection)
    {
        return CqlSchema.exists(session, configuration) ?
            rejection : new IllegalStateException("the keyspace was dropped; it will be rebuilt", rejection);
    }

    @Override
    public void skip(final SettlementEvent event, final String reason) throws InterruptedException
    {
        flush();
        final SinkPosition position = SinkPosition.after(event);
        runner.send(SimpleStatement.newInstance(
            "INSERT INTO " + configuration.cqlKeyspace() + ".skipped_events (id, event_seq, reason, skipped_at) " +
            "VALUES (?, ?, ?, ?)", MAIN, event.eventSeq(), reason, Instant.now()).setIdempotent(true));
        runner.run(backlogRows.skip(event.eventSeq()));
        tables.onSkipped(event.eventSeq());
        writeProgress(range.rowId(TRADES), position);
        writeProgress(range.rowId(MAIN), position);
        status.trades(event.eventSeq());
        appended = position;
        held = position;
        rewriter.onStored(event.eventSeq());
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
        runner.run(List.of(progressStatement(id, position)));
    }

    private Statement<?> progressStatement(final String id, final SinkPosition position)
    {
        final NodeWatcher.Nodes now = nodes.current();
        return statements.bind(RowMapper.progress(
            id, position, repairedChangeCount == now.changeCount() ? now.name() : StoreProgress.REWRITING,
            Instant.now()));
    }

    @Override
    public SinkPosition check() throws InterruptedException
    {
        if (null != otherWriter)
        {
            return synced.position();
        }
        fence.renew();
        try
        {
            backlog.requireSound();
            runner.await();
            final SinkPosition acknowledged = held;
            final long acknowledgedNs = System.nanoTime();
            final NodeWatcher.Nodes now = nodes.poll();
            if (isRepaired(now.changeCount()) && synced.advance(acknowledged, acknowledgedNs, now.unchangedUntilNs()))
            {
                writeProgress(range.rowId(SYNCED), synced.position());
                backlogRows.onSynced(synced.position().eventSeq());
            }
            if (now.changeCount() == repairedChangeCount)
            {
                tables.poll(acknowledged.eventSeq(), now.changeCount());
            }
            if (!range.isAll() && 1 == range.number())
            {
                writeCommonProgress();
            }
        }
        catch (final SinkHaltedException ex)
        {
            throw unlessKeyspaceIsGone(ex);
        }
        return synced.position();
    }

    /** Starts a rewrite after each change of a node. Returns false while the store may lack acknowledged rows. */
    private boolean isRepaired(final long changeCount) throws InterruptedException
    {
        if (changeCount != noticedChangeCount)
        {
            if (null == journal || appended.eventSeq() < openedSeq)
            {
                throw new IllegalStateException("a node of the CQL store left or returned during a reset");
            }
            LOG.info("sink {} rewrites the events after {} up to {}, because a node left or returned",
                name(), synced.position().eventSeq(), appended.eventSeq());
            noticedChangeCount = changeCount;
            synced.onNodeChange();
            rewriter.rewrite(synced.position().eventSeq(), appended);
        }
        if (changeCount != repairedChangeCount && rewriter.isDone())
        {
            repairedChangeCount = changeCount;
            // An idle sink would never replace the progress rows that the node lost.
            final SinkPosition acknowledged = held;
            if (0 != acknowledged.eventSeq())
            {
                runner.run(backlogRows.sentCoverage().stream().map(statements::bind).toList());
                writeProgress(range.rowId(TRADES), appended);
                writeProgress(range.rowId(MAIN), acknowledged);
            }
            // The rewritten rows may be younger than the caller's time of acknowledgement.
            return false;
        }
        return changeCount == repairedChangeCount;
    }

    /** Writes the progress and coverage common to all shards. Readers use only these rows. */
    private void writeCommonProgress() throws InterruptedException
    {
        final StoreProgress progress;
        try
        {
            progress = StoreProgress.read(session, configuration.cqlKeyspace(), range);
        }
        catch (final DriverException ex)
        {
            if (CqlSessions.isPermanent(ex))
            {
                throw ex;
            }
            LOG.debug("common progress waits for the next check: {}", ex.toString());
            return;
        }
        final List<Row> coverage = backlogRows.commonCoverage(progress);
        if (null != coverage)
        {
            runner.run(coverage.stream().map(statements::bind).toList());
            for (final String id : List.of(TRADES, MAIN, SYNCED))
            {
                final Row common = progress.common(id, nodes.current().name(), Instant.now());
                if (null != common)
                {
                    runner.send(statements.bind(common));
                }
            }
            runner.await();
        }
    }

    private void closeWriter()
    {
        CloseHelper.closeAll(writer, rewriter);
        writer = null;
        if (null != tables)
        {
            tables.close(held.eventSeq(), this::requireSteadyWriter);
            tables = null;
        }
    }

    private void requireSteadyWriter()
    {
        fence.renew();
        if (nodes.current().changeCount() != repairedChangeCount)
        {
            throw new IllegalStateException("a node of the CQL store left or returned");
        }
    }

    @Override
    public void close()
    {
        closeWriter();
        if (null != session)
        {
            try
            {
                fence.release();
            }
            catch (final RuntimeException ex)
            {
                LOG.debug("writer lease not released; it will expire: {}", ex.toString());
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
