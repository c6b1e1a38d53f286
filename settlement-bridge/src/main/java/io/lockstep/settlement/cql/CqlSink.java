package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Writes events to the CQL store idempotently: each row's key, values and write timestamp derive from its event, so a
 * rewrite changes nothing. settlement_progress advances once all rows of a batch are acknowledged.
 * <p>
 * The caller's thread writes trades and balances, and never waits for another table. Each other group of tables is a
 * {@link Projection} with a position of its own, which a {@link ProjectionScheduler} feeds from the journal. The
 * progress row {@link #MAIN} holds the lowest of these positions.
 * <p>
 * A store node that crashes may lose writes that it acknowledged but had not fsynced. So the progress row {@link
 * #SYNCED} trails a few seconds behind, at the position that every node has fsynced. When a node leaves or returns,
 * further threads rewrite the events after that row. The sink reopens and resumes from that row only if no replica is
 * left, or if the rewrite fails. Called by one thread.
 */
public final class CqlSink implements EventSink
{
    /** Points at which a test can inject a failure. */
    public enum FailPoint
    {
        /** A batch's trades and balances are durable, but their progress row is not written yet. */
        TRADES_DURABLE,
        /** The other rows of a batch are durable, but its progress row is not written yet. */
        ROWS_DURABLE,
        /** The progress row is durable, but the status does not show it yet. */
        PROGRESS_DURABLE
    }

    /** Key of the main progress row, and of the row in single-row tables. */
    public static final String MAIN = "main";

    /** Key of the progress row that survives a crash of the store. */
    public static final String SYNCED = "synced";

    /** Key of the progress row of settled_trades and balances. */
    public static final String TRADES = "trades";

    /** Ends the key of the trades' progress row that survives a crash of the store. */
    static final String SYNCED_SUFFIX = " synced";

    private static final Logger LOG = LoggerFactory.getLogger(CqlSink.class);
    private static final int MAX_TRADE_REQUESTS = 128;
    private static final long WRITE_POLL_MS = 20;

    private final SettlementConfiguration configuration;
    private final SinkStatus status;
    private final String owner;
    private final Consumer<FailPoint> failPoints;
    private final Function<CqlSession, NodeWatcher> watchers;
    private final CqlWriterLease fence;
    private final KeyRange range;
    private final TradeRowBuilder trades;
    private final TradePriorityGate priority = new TradePriorityGate(System::nanoTime);
    private UndoBarrier barrier;
    private UndoLock undoLock;
    private EventFeed feed;
    private CqlSession session;
    private StatementRunner runner;
    private RowStatementBinder statements;
    private ShardStore store;
    private NodeWatcher nodes;
    private ProjectionScheduler projections;
    /** Null while another bridge writes the trades. */
    private MainWriter main;
    private TableWatcher tables;
    private String otherWriter;
    private boolean hasChain;
    /** The fsynced position of the trades. */
    private SyncedPositionTracker tradesSynced;
    /** The fsynced position of all tables. */
    private SinkPosition synced;
    private long storedSyncedSeq;
    private UnsyncedEventRewriter rewriter;
    private CurrentStateWriter current;
    private long openedSeq;
    /** The last event whose trade and balances are acknowledged. */
    private volatile Mark appended;
    /** The count of node changes for which a rewrite has begun. */
    private long noticedChangeCount;
    /** The count of node changes for which the rewrite of the trades has ended. */
    private volatile long repairedChangeCount;
    /** The count of node changes after which "main" has been written again. */
    private long mainChangeCount;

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
        barrier = new UndoBarrier(configuration);
        this.watchers = watchers;
        this.owner = owner;
        this.range = range;
        this.trades = new TradeRowBuilder(System::currentTimeMillis, range);
        this.failPoints = failPoints;
        this.configuration = configuration;
        this.status = status;
        this.fence = new CqlWriterLease(
            owner, range, configuration.isCqlRangeOwn(range.number()), System::nanoTime);
    }

    /** Gives the sink, before it opens, the barrier that all shards of its bridge share. */
    public CqlSink behind(final UndoBarrier shared)
    {
        barrier = shared;
        return this;
    }

    @Override
    public String name()
    {
        return 1 == range.number() ? "cql" : "cql-" + range.number();
    }

    /** Without a feed, {@link #append} writes all tables on the caller's thread. */
    @Override
    public void rereadFrom(final EventFeed events)
    {
        feed = events;
    }

    @Override
    public boolean hasProjections()
    {
        return true;
    }

    @Override
    public boolean isReopenRequested()
    {
        return null != projections && projections.isFillRequested() || barrier.isReopenDue(range);
    }

    @Override
    public SinkPosition open()
    {
        barrier.onOpening(range);
        session = CqlSessions.open(configuration);
        status.product(new DdlRunner(session).inspect().product());
        LOG.info("sink {} is connected to {}", name(), status.product());
        CqlSchema.apply(session, configuration);
        statements = new RowStatementBinder(session, configuration);
        undoLock = new UndoLock(new CqlLeaseTable(session, configuration.cqlKeyspace()), System::nanoTime);
        // Check before taking the lease. Otherwise each attempt to open would take the lease that the undo is waiting
        // for.
        undoLock.requireNoUndo();
        return tryAcquireLease();
    }

    @Override
    public SinkPosition furthest()
    {
        if (null != session)
        {
            // Ignore the progress row of the CurrentStateWriter. The fill verifies that position when it reaches it.
            return StoreProgress.furthest(
                session, configuration.cqlKeyspace(), (id) -> !CurrentStateWriter.isOwnRow(id));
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

    /** Returns the position of the trades. That of all tables is in the status. */
    @Override
    public SinkPosition tryAcquireLease()
    {
        try
        {
            return configuration.cqlOwnGroups().isEmpty() ? competeForTrades() : followTrades();
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException("the sink is closed", ex);
        }
    }

    private SinkPosition competeForTrades() throws InterruptedException
    {
        closeWriter();
        watchNodes();
        otherWriter = fence.take(new CqlLeaseTable(session, configuration.cqlKeyspace()));
        final StoreProgress progress = readProgress();
        if (null == otherWriter)
        {
            startWriter(progress);
        }
        startProjections(progress);
        return appended.position();
    }

    /**
     * Follows the trades' position without taking their lease. A bridge with table groups of its own never writes the
     * trades, so that its load does not delay them.
     */
    private SinkPosition followTrades() throws InterruptedException
    {
        if (null == projections)
        {
            watchNodes();
        }
        final LeaseTable.Writer writer =
            new CqlLeaseTable(session, configuration.cqlKeyspace()).peek(range.rowId(MAIN));
        otherWriter = writer.isFree() ? CqlWriterLease.NO_OWNER : writer.owner();
        final StoreProgress progress = readProgress();
        if (null == projections)
        {
            startProjections(progress);
        }
        else
        {
            supervise(nodes.poll(), progress);
        }
        return appended.position();
    }

    /** Call this before any position is read. Otherwise a crash between the two steps would go undetected. */
    private void watchNodes()
    {
        nodes = watchers.apply(session);
        noticedChangeCount = 0;
        repairedChangeCount = 0;
        mainChangeCount = 0;
        store = new ShardStore(name(), session, configuration, range, statements, nodes, feed);
        runner = new StatementRunner(session, status, MAX_TRADE_REQUESTS, nodes::poll);
    }

    private StoreProgress readProgress()
    {
        final StoreProgress progress = store.progress();
        final String name = nodes.current().name();
        // Read the forks after the progress, because an undo stores its fork before it moves the positions.
        statements.stampedBy(CqlSchema.timestamps(session, configuration.cqlKeyspace()));
        undoLock.requireNoUndo();
        synced = progress.onDisk();
        storedSyncedSeq = synced.eventSeq();
        appended = new Mark(progress.trades(store.tradesId(), name), 0);
        status.trades(appended.eventSeq());
        status.position(progress.acknowledged(name));
        return progress;
    }

    private void startWriter(final StoreProgress progress)
    {
        tradesSynced = new SyncedPositionTracker(progress.tradesOnDisk(store.tradesId()), store.syncDelayNs());
        openedSeq = appended.eventSeq();
        hasChain = 0 != appended.position().chainId();
        main = new MainWriter(status.position(), progress.mainSeq());
        tables = new TableWatcher(new WitnessStore(session, configuration, range));
        tables.open(main.held.eventSeq(), progress.furthestSeq());
        tables.onSending(appended.eventSeq());
        statements.watchedBy(tables);
        rewriter = new UnsyncedEventRewriter("sink-" + name() + "-rewrite", null == feed ? null : feed.journal(),
            configuration.batchMaxEvents(), this::newRewriteTarget);
        rewriter.onStored(appended.eventSeq());
        rewriter.start();
        current = new CurrentStateWriter(store, progress, fence::renew, () -> appended.eventSeq());
        if (null != feed && configuration.fillsCurrentStateFirst() && current.isDue())
        {
            current.start();
        }
    }

    private void startProjections(final StoreProgress progress) throws InterruptedException
    {
        projections = new ProjectionScheduler(store, owner, main, tables, runner, failPoints);
        if (null != main)
        {
            main.groups = projections;
        }
        projections.open(progress);
        supervise(nodes.current(), progress);
    }

    private UnsyncedEventRewriter.Target newRewriteTarget()
    {
        final StatementRunner to =
            new StatementRunner(session, status, Math.max(1, configuration.cqlMaxInFlight() / 2), nodes::poll);
        final RowStatementBinder binder = statements.copy();
        final TradeRowBuilder tradeRows = new TradeRowBuilder(System::currentTimeMillis, range);
        return (batch, isLast) ->
        {
            fence.renew();
            binder.send(tradeRows.map(batch, store.hasBalancesWithTrades()),
                RowBatch.timeOfLast(batch), Instant.now(), to::send);
            to.await();
        };
    }

    /** Keeps the progress row "main", and the sink's status, at the lowest position of all groups. Thread-safe. */
    private final class MainWriter implements ProjectionScheduler.TradeWriter
    {
        private final NodeWatcher watcher = nodes;
        private final RowStatementBinder binder = statements.copy();
        private volatile ProjectionScheduler groups;
        private volatile SinkPosition held;
        /** The highest event that the row may hold. */
        private volatile long storedSeq;
        private volatile RuntimeException failure;

        private MainWriter(final SinkPosition held, final long storedSeq)
        {
            this.held = held;
            this.storedSeq = storedSeq;
        }

        @Override
        public void renew()
        {
            fence.renew();
        }

        @Override
        public void awaitTurn() throws InterruptedException
        {
            priority.awaitTurn();
        }

        @Override
        public void sendMain(final StatementRunner to) throws InterruptedException
        {
            send(to, false);
        }

        private void send(final StatementRunner to, final boolean isForced) throws InterruptedException
        {
            // Read the node state before the position, because a group moves its position back before its loss counts
            // as repaired.
            final NodeWatcher.Nodes now = watcher.current();
            final String name = isRepaired(now.changeCount()) ? now.name() : StoreProgress.REWRITING;
            final Mark mark = lowest();
            status.taken(groups.lowestTakenSeq(appended.eventSeq()));
            if (mark.eventSeq() > held.eventSeq() || isForced && 0 != mark.eventSeq())
            {
                if (!store.hasBalancesWithTrades())
                {
                    to.send(binder.bind(RowMapper.progress(range.rowId(TRADES), mark.position(), name, Instant.now())));
                }
                to.send(binder.bind(RowMapper.progress(range.rowId(MAIN), mark.position(), name, Instant.now())),
                    () -> onStored(mark));
            }
        }

        private boolean isRepaired(final long changeCount)
        {
            return changeCount == repairedChangeCount && changeCount == groups.repairedChangeCount();
        }

        /**
         * Returns the lowest position of all groups. A reset or the loss of a node can move it back; the stored row
         * then stays as it is until the position passes it again.
         */
        private synchronized Mark lowest()
        {
            final Mark mark = groups.lowest(appended);
            storedSeq = Math.max(storedSeq, mark.eventSeq());
            if (mark.eventSeq() < held.eventSeq() && null == failure)
            {
                held = mark.position();
                status.position(held);
            }
            return mark;
        }

        /** Runs on the driver's thread. A sink that has failed or closed reports nothing. */
        private synchronized void onStored(final Mark mark)
        {
            final long events = mark.eventSeq() - held.eventSeq();
            if (null != failure || events <= 0 || groups.lowest(appended).eventSeq() < mark.eventSeq())
            {
                return;
            }
            try
            {
                failPoints.accept(FailPoint.PROGRESS_DURABLE);
            }
            catch (final RuntimeException ex)
            {
                failure = ex;
                return;
            }
            held = mark.position();
            if (0 == mark.timeNs())
            {
                status.position(held);
            }
            else
            {
                status.advance(name(), held, mark.timeNs(), (int)Math.min(Integer.MAX_VALUE, events));
            }
        }

        private void requireSound()
        {
            if (null != failure)
            {
                throw failure;
            }
        }

        private synchronized void close()
        {
            failure = new IllegalStateException("the sink is closed");
        }
    }

    @Override
    public long batchIntervalNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(configuration.cqlTradesIntervalMs());
    }

    /** Waits for the other tables too, unless they are paused, halted, being filled or in another bridge. */
    @Override
    public void write(final List<SettlementEvent> batch) throws InterruptedException
    {
        append(batch, Listener.NONE);
        while (null != feed && !projections.hasStored(appended.eventSeq()))
        {
            TimeUnit.MILLISECONDS.sleep(WRITE_POLL_MS);
            supervise(nodes.current(), null);
        }
        supervise(nodes.current(), null);
    }

    @Override
    public void append(final List<SettlementEvent> batch, final Listener unused) throws InterruptedException
    {
        fence.renew();
        try
        {
            main.requireSound();
            requireChain(batch.get(0));
            current.requireSameHistory(batch);
            final SettlementEvent last = batch.getLast();
            tables.onSending(last.eventSeq());
            store(trades.map(batch, store.hasBalancesWithTrades()), RowBatch.timeOfLast(batch));
            failPoints.accept(FailPoint.TRADES_DURABLE);
            onAppended(batch);
        }
        catch (final SinkHaltedException ex)
        {
            throw unlessKeyspaceIsGone(ex);
        }
    }

    private void store(final List<Row> rows, final Instant lastEvent) throws InterruptedException
    {
        priority.onTradesBegun();
        boolean isStored = false;
        try
        {
            statements.send(rows, lastEvent, Instant.now(), runner::send);
            runner.await();
            isStored = true;
        }
        finally
        {
            priority.onEnded(isStored && !rows.isEmpty());
        }
    }

    /** Records the chain id before the first row, so that stored rows always belong to a known chain. */
    private void requireChain(final SettlementEvent event) throws InterruptedException
    {
        if (!hasChain)
        {
            writeProgress(MAIN, new SinkPosition(event.chainId(), Checkpoint.START));
            hasChain = true;
        }
    }

    private void onAppended(final List<SettlementEvent> batch) throws InterruptedException
    {
        fence.renew();
        appended = Mark.after(batch.getLast());
        status.trades(appended.eventSeq());
        status.running();
        // This write is not awaited here: the next append() or check() awaits it.
        runner.send(progressStatement(store.tradesId(), appended.position()));
        rewriter.onStored(appended.eventSeq());
        projections.onTrades(appended.eventSeq());
        if (null == feed)
        {
            supervise(nodes.current(), null);
            projections.writeEvents(batch);
        }
        else if (projections.hasEndedPass())
        {
            supervise(nodes.current(), null);
        }
    }

    /** Awaits the progress of the trades. The other tables follow at their own pace. */
    @Override
    public void flush() throws InterruptedException
    {
        try
        {
            runner.await();
        }
        catch (final SinkHaltedException ex)
        {
            throw unlessKeyspaceIsGone(ex);
        }
    }

    @Override
    public void rewind(final SinkPosition position) throws InterruptedException
    {
        fence.renew();
        projections.rewind(position);
        appended = new Mark(position, 0);
        supervise(nodes.current(), null);
    }

    private RuntimeException unlessKeyspaceIsGone(final SinkHaltedException rejection)
    {
        return CqlSchema.exists(session, configuration) ?
            rejection : new IllegalStateException("the keyspace was dropped; it will be rebuilt", rejection);
    }

    @Override
    public void skip(final SettlementEvent event, final String reason) throws InterruptedException
    {
        requireChain(event);
        skipInProjections(event.eventSeq(), reason);
        onAppended(List.of(event));
        flush();
    }

    @Override
    public void skipInProjections(final long eventSeq, final String reason) throws InterruptedException
    {
        runner.run(List.of(SimpleStatement.newInstance(
            "INSERT INTO " + configuration.cqlKeyspace() + ".skipped_events (id, event_seq, reason, skipped_at) " +
            "VALUES (?, ?, ?, ?)", MAIN, eventSeq, reason, Instant.now()).setIdempotent(true)));
        if (null != tables)
        {
            tables.onSkipped(eventSeq);
        }
        projections.skip(eventSeq);
        status.groups(projections.status());
    }

    @Override
    public void wipe(final String what)
    {
        try (CqlSession own = CqlSessions.open(configuration))
        {
            CqlSchema.dropTables(own, configuration);
        }
    }

    @Override
    public void undo(final Fork fork, final SettlementEvent next) throws Exception
    {
        barrier.awaitClosed();
        try (CqlSession own = CqlSessions.open(configuration))
        {
            new CqlUndoer(own, configuration, status, watchers.apply(own), fork).run(owner, feed, next);
        }
    }

    private void writeProgress(final String id, final SinkPosition position) throws InterruptedException
    {
        runner.run(List.of(progressStatement(id, position)));
    }

    private Statement<?> progressStatement(final String id, final SinkPosition position)
    {
        return statements.bind(progress(id, position));
    }

    private Row progress(final String id, final SinkPosition position)
    {
        final NodeWatcher.Nodes now = nodes.current();
        return RowMapper.progress(range.rowId(id), position,
            repairedChangeCount == now.changeCount() ? now.name() : StoreProgress.REWRITING, Instant.now());
    }

    @Override
    public SinkPosition check() throws InterruptedException
    {
        if (null != otherWriter)
        {
            return synced;
        }
        priority.onCheckBegun();
        try
        {
            fence.renew();
            undoLock.poll();
            main.requireSound();
            runner.await();
            final NodeWatcher.Nodes now = nodes.poll();
            final boolean isRepaired = repairTrades(now.changeCount());
            supervise(now, null);
            writeSynced(isRepaired && tradesSynced.advance(
                appended.position(), System.nanoTime(), now.unchangedUntilNs()));
            if (main.isRepaired(now.changeCount()))
            {
                tables.poll(main.held.eventSeq(), now.changeCount());
            }
            if (!range.isAll() && 1 == range.number())
            {
                CommonProgressWriter.write(store, projections, runner);
            }
        }
        catch (final SinkHaltedException ex)
        {
            throw unlessKeyspaceIsGone(ex);
        }
        finally
        {
            priority.onEnded(false);
        }
        return synced;
    }

    private void supervise(final NodeWatcher.Nodes now, final StoreProgress known) throws InterruptedException
    {
        projections.supervise(now, null == main ? 0 : main.storedSeq, storedSyncedSeq, known);
        if (null != main)
        {
            // Rewrite "main" after a node change: the node may have lost that row, and an idle sink would never write
            // it again.
            final boolean isDue = mainChangeCount != now.changeCount() && main.isRepaired(now.changeCount());
            mainChangeCount = isDue ? now.changeCount() : mainChangeCount;
            main.send(runner, isDue);
            runner.await();
        }
        status.groups(projections.status());
    }

    private void writeSynced(final boolean haveTradesMoved) throws InterruptedException
    {
        final List<Row> rows = new ArrayList<>();
        if (haveTradesMoved && 0 != tradesSynced.position().eventSeq())
        {
            rows.add(progress(store.tradesId() + SYNCED_SUFFIX, tradesSynced.position()));
        }
        final SinkPosition lowest = projections.lowestSynced(tradesSynced.position());
        if (lowest.eventSeq() > storedSyncedSeq)
        {
            rows.add(progress(SYNCED, lowest));
            storedSyncedSeq = lowest.eventSeq();
        }
        statements.send(rows, Instant.now(), Instant.now(), runner::send);
        runner.await();
        synced = lowest;
    }

    /** Starts a rewrite after each change of a node. Returns false while the store may lack acknowledged trades. */
    private boolean repairTrades(final long changeCount) throws InterruptedException
    {
        if (changeCount != noticedChangeCount)
        {
            if (null == feed || appended.eventSeq() < openedSeq)
            {
                throw new IllegalStateException("a node of the CQL store left or returned during a reset");
            }
            LOG.info("sink {} rewrites the events after {} up to {}, because a node left or returned",
                name(), tradesSynced.position().eventSeq(), appended.eventSeq());
            noticedChangeCount = changeCount;
            tradesSynced.onNodeChange();
            rewriter.rewrite(tradesSynced.position().eventSeq(), appended.position());
        }
        if (changeCount != repairedChangeCount && rewriter.isDone())
        {
            repairedChangeCount = changeCount;
            // Rewrite the progress row: the node may have lost it, and an idle sink would never write it again.
            if (0 != appended.eventSeq())
            {
                writeProgress(store.tradesId(), appended.position());
            }
        }
        return changeCount == repairedChangeCount;
    }

    private void closeWriter()
    {
        if (null != main)
        {
            main.close();
        }
        CloseHelper.closeAll(projections, rewriter, current);
        current = null;
        projections = null;
        rewriter = null;
        if (null != tables)
        {
            final MainWriter former = main;
            tables.close(former.held.eventSeq(), () -> requireSteadyWriter(former));
            tables = null;
        }
        main = null;
        status.taken(0);
    }

    private void requireSteadyWriter(final MainWriter writer)
    {
        fence.renew();
        if (!writer.isRepaired(nodes.current().changeCount()))
        {
            throw new IllegalStateException("a node of the CQL store left or returned");
        }
    }

    @Override
    public void close()
    {
        closeWriter();
        status.groups(List.of());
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
        barrier.onClosed(range);
    }
}
