package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.DriverException;
import io.lockstep.client.TailHaltedException;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the projections of one shard: every group of tables but the trades. Groups whose positions are close share a
 * {@link ProjectionPass}, so normally there is one. No method but {@link #close} waits for a pass.
 * <p>
 * The writer of trades writes each group whose lease no other bridge holds. Only a bridge with {@code cql.tables.own}
 * takes such a lease. Both may write a group for a moment, which is harmless, because they write identical rows.
 * <p>
 * The sink's thread calls this, except where a method says otherwise.
 */
final class ProjectionScheduler implements ProjectionPass.Host, AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(ProjectionScheduler.class);
    private static final long JOIN_TIMEOUT_MS = 5_000;
    private static final long LEASES_READ_EVERY_NS = TimeUnit.SECONDS.toNanos(2);
    /** How long groups wait for the other pass of a merge to end. */
    private static final long MERGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    /** Positions count as close within this many batches. */
    private static final int CLOSE_BATCHES = 4;
    /** Groups that are being filled get this fraction of the in-flight limit. */
    private static final int BACKGROUND_SHARE = 4;

    /** The writer of trades. Passes call these methods on their own threads. */
    interface TradeWriter
    {
        void renew();

        void awaitTurn() throws InterruptedException;

        void sendMain(StatementRunner runner) throws InterruptedException;
    }

    private final List<GroupSlot> slots = new ArrayList<>();
    private final List<ProjectionPass> passes = new CopyOnWriteArrayList<>();
    private final Set<Long> skippedSeqs = ConcurrentHashMap.newKeySet();
    private final ShardStore store;
    private final String owner;
    private final TradeWriter trades;
    private final TableWatcher tables;
    private final Consumer<CqlSink.FailPoint> failPoints;
    private final CqlLeaseTable leases;
    private final FillRequests fills;
    private final RowStatementBinder statements;
    private final StatementRunner control;
    private final StatementRunner levelPermits;
    private final StatementRunner backgroundPermits;
    private final long closeEvents;
    private volatile long tradesSeq;
    private volatile long provenSeq;
    private volatile boolean hasEndedPass;
    private volatile long repairedChangeCount;
    private long noticedChangeCount;
    private long lastMainSeq = Long.MAX_VALUE;
    private long earlierMainSeq = Long.MAX_VALUE;
    /** The stored position of the trades, until the journal is known to hold the same history. */
    private SinkPosition unproven;
    private long leasesReadNs = System.nanoTime() - LEASES_READ_EVERY_NS;
    private long mergeEndNs = System.nanoTime();

    /**
     * @param trades null if another bridge writes the trades.
     * @param tables likewise.
     * @param control for the rows that the sink's thread writes.
     */
    ProjectionScheduler(
        final ShardStore store,
        final String owner,
        final TradeWriter trades,
        final TableWatcher tables,
        final StatementRunner control,
        final Consumer<CqlSink.FailPoint> failPoints)
    {
        this.store = store;
        this.owner = owner;
        this.trades = trades;
        this.tables = tables;
        this.control = control;
        this.failPoints = failPoints;
        leases = new CqlLeaseTable(store.session(), store.configuration().cqlKeyspace());
        fills = new FillRequests(store);
        statements = store.statements().copy();
        final int maxInFlight = store.configuration().cqlMaxInFlight();
        levelPermits = new StatementRunner(store.session(), null, maxInFlight, store.nodes()::poll);
        backgroundPermits = new StatementRunner(
            store.session(), null, Math.max(1, maxInFlight / BACKGROUND_SHARE), store.nodes()::poll);
        closeEvents = (long)CLOSE_BATCHES * store.configuration().batchMaxEvents();
    }

    /**
     * Loads each group. The writer of trades also records which groups are omitted, and which must be filled. A group
     * that is no longer omitted continues from "main", and its coverage begins there.
     */
    void open(final StoreProgress progress) throws InterruptedException
    {
        final String nodes = store.nodes().current().name();
        final SinkPosition main = progress.acknowledged(nodes);
        final Set<TableGroup> toFill = null == trades ? Set.of() : fills.take(main.chainId());
        final List<Row> rows = new ArrayList<>();
        for (final TableGroup group : TableGroup.values())
        {
            final GroupProgress own = new GroupProgress(group, store.range(), store.syncDelayNs());
            final boolean isOmitted = store.configuration().cqlOmittedGroups().contains(group);
            own.phase(own.storedPhase(progress));
            if (TableGroup.COMPACT == group && 0 == own.phase().generation() &&
                progress.coverage(CoverageTracker.COMPACT).isEmpty())
            {
                // A store that never had this group gets no row about it.
                if (isOmitted)
                {
                    continue;
                }
                if (null != trades)
                {
                    CompactProjection.requireNoLeftovers(store);
                }
            }
            final boolean isToFill =
                toFill.contains(group) || null != trades && !isOmitted && isOfNewLayout(own, progress, main);
            if (isToFill && TableGroup.COMPACT == group)
            {
                CompactProjection.requireSafeFill(store, progress, main, fills);
            }
            if (null != trades && 0 != main.chainId() && (isOmitted || isToFill))
            {
                // An omitted table may be truncated, so start a new generation, which invalidates the group's earlier
                // positions.
                own.phase(isToFill ? own.phase().fill(main.chainId()) : own.phase().abandon(main.chainId()));
                rows.add(own.phaseRow(own.phase()));
            }
            if (isOmitted || isToFill)
            {
                CoverageTracker.idsOf(group).forEach((id) -> rows.addAll(omitted(id, progress, main.eventSeq())));
            }
            if (!isOmitted && TableGroup.TRADES != group)
            {
                own.load(progress, nodes);
                rows.addAll(own.phase().isLevel() ? own.coverage(own.acknowledged().eventSeq()) : List.of());
                slots.add(new GroupSlot(store, own, owner));
            }
        }
        if (null != trades)
        {
            write(rows);
            fills.done();
        }
        onStoredTrades(progress);
    }

    /** Returns whether an operator has requested a fill, which the next {@link #open} begins. */
    boolean isFillRequested()
    {
        return null != trades && fills.isPending();
    }

    /**
     * Returns whether a change of layout has switched the group on, so that it must be filled without a request. The
     * compact layout's pages are useful only if complete. The wide tables are useful even if incomplete, so if pages
     * are no longer written and event 1 is gone, they begin at "main".
     */
    private boolean isOfNewLayout(final GroupProgress own, final StoreProgress progress, final SinkPosition main)
        throws InterruptedException
    {
        final boolean isWideAfterCompact = Set.of(TableGroup.ORDERS, TableGroup.LEDGER).contains(own.group()) &&
            !progress.coverage(CoverageTracker.COMPACT).isEmpty() && null != store.feed();
        if (own.phase().isFilling() || !own.wasOmitted(progress, main.eventSeq()))
        {
            return false;
        }
        return TableGroup.COMPACT == own.group() ||
            isWideAfterCompact && (isWritten(TableGroup.COMPACT) || fills.hasFirstEvent(main.chainId()));
    }

    private boolean isWritten(final TableGroup group)
    {
        return !store.configuration().cqlOmittedGroups().contains(group);
    }

    /** The coverage of an omitted group does not advance beyond the current event. */
    private List<Row> omitted(final String id, final StoreProgress progress, final long eventSeq)
    {
        final CoverageTracker coverage = new CoverageTracker(id, store.range());
        coverage.open(progress, eventSeq);
        // Readers use only the row for all shards, and nothing else updates that row for an omitted group.
        return store.range().isAll() ? List.of(coverage.row(eventSeq)) :
            List.of(coverage.row(eventSeq), coverage.row(eventSeq).set("id", id));
    }

    private void write(final List<Row> rows) throws InterruptedException
    {
        final Instant now = Instant.now();
        statements.send(rows, now, now, control::send);
        control.await();
    }

    private void onStoredTrades(final StoreProgress progress)
    {
        final SinkPosition stored = progress.trades(store.tradesId(), store.nodes().current().name());
        tradesSeq = stored.eventSeq();
        // While the journal lags, keep the older unproven position, because the journal will reach it first.
        if (null == unproven || null == store.feed() || unproven.eventSeq() <= store.feed().journal().lastEventSeq())
        {
            unproven = stored;
        }
    }

    /** Lets the groups read up to an event whose trades are stored. The caller has checked its chain. */
    void onTrades(final long eventSeq)
    {
        tradesSeq = eventSeq;
        provenSeq = eventSeq;
        unproven = null;
        passes.forEach(ProjectionPass::wake);
    }

    /** Returns whether {@link #supervise} should run before it is due. */
    boolean hasEndedPass()
    {
        return hasEndedPass;
    }

    /** Writes events on the caller's thread, for a sink without a feed. */
    void writeEvents(final List<SettlementEvent> batch) throws InterruptedException
    {
        for (final ProjectionPass pass : passes)
        {
            pass.write(batch);
        }
    }

    /**
     * Carries out commands, records the groups' positions, and starts and ends passes. Call it about once a second.
     *
     * @param main the stored position of that name.
     * @param synced likewise.
     * @param known the store's progress if the caller has just read it, or null.
     */
    void supervise(
        final NodeWatcher.Nodes nodes, final long main, final long synced, final StoreProgress known)
        throws InterruptedException
    {
        hasEndedPass = false;
        slots.forEach(GroupSlot::readCommands);
        if (nodes.changeCount() != noticedChangeCount)
        {
            onNodeChange(nodes.changeCount());
        }
        try
        {
            reap();
            assign(known, nodes.name());
        }
        catch (final DriverException ex)
        {
            if (CqlSessions.isPermanent(ex))
            {
                throw new SinkHaltedException("the CQL store rejected a query: " + ex.getMessage());
            }
            LOG.debug("the groups of tables wait for the next check: {}", ex.toString());
        }
        if (null != unproven && null != store.feed() && slots.stream().anyMatch(GroupSlot::isLocal) &&
            store.feed().holds(unproven))
        {
            provenSeq = unproven.eventSeq();
            unproven = null;
            passes.forEach(ProjectionPass::wake);
        }
        record(nodes, repair());
        if (null != trades)
        {
            level(main, synced);
        }
        merge();
        start();
    }

    private void onNodeChange(final long changeCount)
    {
        noticedChangeCount = changeCount;
        slots.forEach((slot) -> slot.isSuspect = true);
        passes.stream().filter((pass) -> !pass.rewrite()).forEach(ProjectionPass::abort);
    }

    /**
     * Clears the suspect flag of each group that has been rewritten or moved back. Returns whether the last flag has
     * just been cleared.
     */
    private boolean repair()
    {
        for (final GroupSlot slot : slots)
        {
            if (slot.isSuspect && null == slot.pass)
            {
                slot.progress.fallBack();
                slot.isSuspect = false;
            }
            else if (slot.isSuspect && !slot.pass.isEnding())
            {
                try
                {
                    slot.isSuspect = !slot.pass.isRewritten();
                }
                catch (final IllegalStateException ex)
                {
                    LOG.warn("sink {} resumes its tables from the fsynced event: {}", store.name(), ex.getMessage());
                    slot.pass.abort();
                }
            }
        }
        return repairedChangeCount != noticedChangeCount && slots.stream().noneMatch((slot) -> slot.isSuspect);
    }

    private void reap() throws InterruptedException
    {
        for (final ProjectionPass pass : passes)
        {
            if (pass.hasEnded())
            {
                if (GroupSlot.isRejection(pass.failure()) && !CqlSchema.exists(store.session(), store.configuration()))
                {
                    throw new IllegalStateException("the keyspace was dropped; it will be rebuilt", pass.failure());
                }
                if (null != trades && pass.failure() instanceof TailHaltedException)
                {
                    abandonReset(pass);
                }
                slots.stream().filter((slot) -> pass == slot.pass).forEach((slot) -> slot.onEnded(this::trySkip));
                passes.remove(pass);
            }
        }
    }

    /**
     * Drops a reset whose events can no longer be read, because its groups would hold "main" back for ever. The groups
     * stay halted until an operator resumes them.
     */
    private void abandonReset(final ProjectionPass pass) throws InterruptedException
    {
        for (final GroupSlot slot : slots)
        {
            final GroupPhase phase = slot.progress.phase();
            if (pass == slot.pass && null == slot.nextPhase && GroupPhase.Kind.RESET == phase.kind())
            {
                LOG.warn("sink {} drops the reset of the tables {}", store.name(), slot.name());
                slot.nextPhase = phase.abandon(phase.start().chainId());
                write(List.of(slot.progress.phaseRow(slot.nextPhase)));
            }
        }
    }

    /** Looks up whether the event is marked as skipped in the store, as by another bridge or before a restart. */
    private boolean trySkip(final long eventSeq)
    {
        final boolean isSkipped = store.isSkipped(eventSeq);
        if (isSkipped)
        {
            skippedSeqs.add(eventSeq);
        }
        return isSkipped;
    }

    void skip(final long eventSeq)
    {
        skippedSeqs.add(eventSeq);
        slots.forEach((slot) -> slot.onSkipped(eventSeq));
    }

    /** Has every group write the events after this position again, in whichever bridge. */
    void rewind(final SinkPosition position) throws InterruptedException
    {
        final List<Row> rows = new ArrayList<>();
        for (final GroupSlot slot : slots)
        {
            final SinkPosition synced = slot.progress.synced();
            slot.nextPhase = (null == slot.nextPhase ? slot.progress.phase() : slot.nextPhase)
                .reset(0 != synced.chainId() && synced.eventSeq() < position.eventSeq() ? synced : position);
            rows.add(slot.progress.phaseRow(slot.nextPhase));
            slot.abortUnlessRunnable();
        }
        skippedSeqs.clear();
        write(rows);
        passes.forEach((pass) -> pass.join(JOIN_TIMEOUT_MS));
        reap();
        final StoreProgress progress = store.progress();
        for (final GroupSlot slot : slots)
        {
            if (null != slot.pass)
            {
                throw new IllegalStateException("the tables " + slot.name() + " have not stopped for the reset");
            }
            slot.load(progress, store.nodes().current().name());
        }
    }

    /** Finds out which groups this bridge writes, and follows the others in the store. */
    private void assign(final StoreProgress known, final String nodes) throws InterruptedException
    {
        final boolean isDue = null != trades && System.nanoTime() - leasesReadNs >= LEASES_READ_EVERY_NS;
        final Map<String, LeaseTable.Writer> writers = isDue ? leases.peekAll() : null;
        leasesReadNs = isDue ? System.nanoTime() : leasesReadNs;
        final boolean isAllLocal =
            null != trades && slots.stream().allMatch((slot) -> slot.isLocal() && null == slot.nextPhase);
        final StoreProgress progress = null != known || isAllLocal ? known : store.progress();
        for (final GroupSlot slot : slots)
        {
            final boolean wasLocal = slot.isLocal();
            if (null == trades)
            {
                slot.standby = take(slot, progress, nodes);
            }
            else if (isDue)
            {
                final String id = store.range().rowId(slot.name());
                final LeaseTable.Writer writer = writers.getOrDefault(id, LeaseTable.NONE);
                final String holder = slot.lease.liveHolder(writer);
                if (null == holder && !writer.isFree())
                {
                    // Free the expired lease. Otherwise each later start would wait again for it to expire.
                    leases.free(id, writer.epoch());
                }
                slot.standby = null == holder || owner.equals(holder) ? null : holder + " writes";
            }
            if (wasLocal != slot.isLocal() && (wasLocal || null == trades))
            {
                LOG.info("sink {} {} the tables {}", store.name(), wasLocal ? "leaves" : "takes", slot.name());
            }
            if (null == slot.pass && (!wasLocal || null != slot.nextPhase))
            {
                slot.load(progress, nodes);
            }
            else if (!wasLocal && slot.isLocal())
            {
                // The positions are loaded once the former pass has ended.
                slot.standby = "";
            }
            slot.abortUnlessRunnable();
        }
        if (null == trades)
        {
            onStoredTrades(progress);
        }
    }

    /** For a bridge that does not write the trades. Returns why it does not write the group either, or null. */
    private String take(final GroupSlot slot, final StoreProgress progress, final String nodes)
        throws InterruptedException
    {
        final GroupPhase stored = slot.progress.storedPhase(progress);
        if (stored.generation() != slot.progress.phase().generation())
        {
            slot.nextPhase = stored;
        }
        else if (stored.isLevel() && !slot.progress.phase().isLevel())
        {
            becomeLevel(slot, stored);
        }
        if (!store.configuration().cqlOwnGroups().contains(slot.progress.group()) ||
            !store.configuration().isCqlRangeOwn(store.range().number()))
        {
            return "";
        }
        if (slot.isLocal())
        {
            slot.lease.renew();
            return null;
        }
        if (stored.isLevel() && slot.progress.wasOmitted(progress, progress.acknowledged(nodes).eventSeq()))
        {
            return "the writer of trades omits these tables";
        }
        final String holder = slot.lease.take(leases);
        return null == holder ? null : holder + " writes";
    }

    /** Writes the own rows of the groups that this bridge writes. */
    private void record(final NodeWatcher.Nodes nodes, final boolean isJustRepaired) throws InterruptedException
    {
        final List<Row> first = new ArrayList<>();
        final List<Row> own = new ArrayList<>();
        final List<Runnable> onWritten = new ArrayList<>();
        for (final GroupSlot slot : slots)
        {
            final GroupProgress group = slot.progress;
            if (isJustRepaired && null != trades && 0 != group.phase().generation())
            {
                first.add(group.phaseRow(group.phase()));
            }
            if (!slot.isLocal() || null != slot.nextPhase)
            {
                continue;
            }
            final Mark mark = group.acknowledged();
            if (!slot.isSuspect)
            {
                group.syncedTracker().advance(mark.position(), System.nanoTime(), nodes.unchangedUntilNs());
            }
            final String label = slot.isSuspect ? StoreProgress.REWRITING : nodes.name();
            final Mark covered = covered(slot, mark);
            final List<Row> rows = group.ownRows(covered, label, Instant.now());
            if (!rows.isEmpty() && (isJustRepaired || !group.phase().isLevel()) &&
                covered.eventSeq() > group.phase().start().eventSeq())
            {
                first.addAll(group.coverage(covered.eventSeq()));
            }
            if (!rows.isEmpty() && !slot.isSuspect && TableGroup.COMPACT == group.group())
            {
                // A store node may have lost the row that the pass wrote, and an idle pass would never replace it.
                own.add(RowMapper.progress(CompactLayout.PROGRESS_ID, covered.position(), label, Instant.now()));
            }
            own.addAll(rows);
            onWritten.add(() -> group.onRecorded(covered, label));
        }
        write(first);
        write(own);
        onWritten.forEach(Runnable::run);
        passes.forEach(ProjectionPass::onSynced);
        repairedChangeCount = isJustRepaired ? noticedChangeCount : repairedChangeCount;
    }

    /**
     * Returns the group that must be filled before "main" may wait for this one, or null. The order tables depend on
     * the money tables, because one coverage row describes both.
     */
    private GroupSlot prerequisite(final GroupSlot slot)
    {
        return TableGroup.ORDERS != slot.progress.group() || !slot.progress.phase().isFilling() ? null :
            slots.stream().filter((other) -> TableGroup.RECORDS == other.progress.group())
            .filter((other) -> other.progress.phase().isFilling()).findFirst().orElse(null);
    }

    private Mark covered(final GroupSlot slot, final Mark mark)
    {
        final GroupSlot first = prerequisite(slot);
        final Mark limit = null == first ? mark : first.progress.acknowledged();
        return limit.eventSeq() < mark.eventSeq() ? limit : mark;
    }

    /**
     * Moves groups that have caught up to phase LEVEL. Once a group is close, "main" and "synced" wait for it, and it
     * becomes LEVEL when it has reached both.
     */
    private void level(final long main, final long synced) throws InterruptedException
    {
        for (final GroupSlot slot : slots)
        {
            final GroupProgress group = slot.progress;
            if (group.phase().isLevel())
            {
                continue;
            }
            // Another bridge's progress row is one or two checks old, so compare it with an equally old position of
            // "main".
            final boolean isClose = slot.isLocal() && null != slot.pass ? slot.pass.storedSeq() + closeEvents >= main :
                group.published().eventSeq() + closeEvents >= earlierMainSeq;
            final GroupSlot first = prerequisite(slot);
            final boolean wasCounted = slot.isCounted;
            slot.isCounted = !group.phase().isFilling() ||
                !slot.isStopped() && (null == first || first.isCounted) && (wasCounted || isClose);
            if (wasCounted && slot.isCounted && null == first && !slot.isSuspect &&
                group.published().eventSeq() >= main && group.publishedSynced().eventSeq() >= synced &&
                (null == slot.pass || !slot.pass.isEnding()))
            {
                becomeLevel(slot, group.phase().level());
            }
        }
        earlierMainSeq = lastMainSeq;
        lastMainSeq = main;
    }

    /** Moves the group to phase LEVEL. Its current pass writes no coverage rows, so that pass must end first. */
    private void becomeLevel(final GroupSlot slot, final GroupPhase phase) throws InterruptedException
    {
        if (null != slot.pass)
        {
            slot.pass.finish();
            return;
        }
        final GroupProgress group = slot.progress;
        write(slot.isLocal() ? group.coverage(group.acknowledged().eventSeq()) : List.of());
        write(null == trades ? List.of() : List.of(group.phaseRow(phase)));
        group.phase(phase);
        LOG.info("sink {} has filled the tables {}", store.name(), slot.name());
    }

    /** Ends the LEVEL passes whose positions are close, so that one pass takes over their groups. */
    private void merge()
    {
        final List<ProjectionPass> candidates = new ArrayList<>(slots.stream()
            .filter((slot) -> null != slot.pass && !slot.isSuspect && 0 == slot.singlyUntil()).map((slot) -> slot.pass)
            .filter((pass) -> pass.isLevel() && !pass.isEnding() && pass.error().isEmpty()).distinct().toList());
        final long leadSeq = candidates.stream().mapToLong(ProjectionPass::storedSeq).max().orElse(0);
        candidates.removeIf((pass) -> pass.storedSeq() + closeEvents / 2 < leadSeq);
        if (candidates.size() > 1)
        {
            mergeEndNs = System.nanoTime() + MERGE_TIMEOUT_NS;
            candidates.forEach(ProjectionPass::finish);
        }
    }

    private void start()
    {
        if (System.nanoTime() - mergeEndNs < 0 &&
            passes.stream().anyMatch((pass) -> pass.isLevel() && pass.isEnding()))
        {
            return;
        }
        final List<GroupSlot> waiting = new ArrayList<>(slots.stream().filter(GroupSlot::needsPass)
            .sorted(Comparator.comparingLong((slot) -> -slot.progress.acknowledged().eventSeq())).toList());
        while (!waiting.isEmpty())
        {
            final GroupSlot lead = waiting.get(0);
            final boolean isLevel = lead.progress.phase().isLevel();
            final long leadSeq = lead.progress.acknowledged().eventSeq();
            final List<GroupSlot> joined = 0 != lead.singlyUntil() ? List.of(lead) : waiting.stream().filter((slot) ->
                0 == slot.singlyUntil() && isLevel == slot.progress.phase().isLevel() &&
                slot.progress.acknowledged().eventSeq() + closeEvents >= leadSeq).toList();
            final Set<Long> ownSkippedSeqs = lead.ownSkippedSeqs();
            final ProjectionPass pass = new ProjectionPass(
                store, this, joined.stream().map((slot) -> slot.progress).toList(),
                lead.progress.phase().isFilling() ? backgroundPermits : levelPermits, tables,
                (group) -> TableGroup.COMPACT == group ? ownSkippedSeqs : skippedSeqs, lead.singlyUntil());
            joined.forEach((slot) -> slot.pass = pass);
            waiting.removeAll(joined);
            passes.add(pass);
            pass.start();
        }
    }

    /** Returns whether every group that this bridge can advance has stored this event. */
    boolean hasStored(final long eventSeq)
    {
        return slots.stream().noneMatch((slot) -> slot.isLocal() && !slot.isStopped() &&
            slot.progress.phase().isLevel() && slot.progress.acknowledged().eventSeq() < eventSeq);
    }

    /** Returns the lowest of this position and those of the groups that "main" waits for. Any thread may call this. */
    Mark lowest(final Mark ofTrades)
    {
        Mark lowest = ofTrades;
        for (final GroupSlot slot : slots)
        {
            final Mark mark = slot.progress.published();
            lowest = slot.isCounted && mark.eventSeq() < lowest.eventSeq() ? mark : lowest;
        }
        return lowest;
    }

    /** As {@link #lowest}, but a group that holds rows back on purpose counts with the last event that it has taken. */
    long lowestTakenSeq(final long ofTrades)
    {
        return slots.stream().filter((slot) -> slot.isCounted).mapToLong((slot) -> slot.progress.takenSeq())
            .reduce(ofTrades, Math::min);
    }

    SinkPosition lowestSynced(final SinkPosition ofTrades)
    {
        return slots.stream().filter((slot) -> slot.isCounted).map((slot) -> slot.progress.publishedSynced())
            .reduce(ofTrades, (lowest, next) -> next.eventSeq() < lowest.eventSeq() ? next : lowest);
    }

    /**
     * Returns the number of store node changes after which every group has repaired its lost rows. Any thread may call
     * this.
     */
    long repairedChangeCount()
    {
        return repairedChangeCount;
    }

    /** Returns the coverage common to all shards, or null while a shard has not started. */
    List<Row> commonCoverage(final StoreProgress progress)
    {
        final List<Row> rows = new ArrayList<>();
        for (final GroupSlot slot : slots)
        {
            for (final String id : slot.progress.coverageIds())
            {
                final Row row = progress.commonCoverage(id);
                if (null != row)
                {
                    rows.add(row);
                }
                // A shard that never omitted orders or ledger has no row for them; the common row then stays.
                else if (!CoverageTracker.isImplied(id) && !progress.isFilling(slot.progress.group()))
                {
                    return null;
                }
            }
        }
        return rows;
    }

    List<SinkStatus.Group> status()
    {
        return slots.stream().map((slot) -> slot.status(tradesSeq)).toList();
    }

    /**
     * A group that is being filled need not wait until the chain is verified, because its rows are not used as evidence
     * of what a restore has lost.
     */
    @Override
    public long limit(final boolean isFilling)
    {
        return isFilling ? tradesSeq : provenSeq;
    }

    @Override
    public void awaitTurn() throws InterruptedException
    {
        if (null != trades)
        {
            trades.awaitTurn();
        }
    }

    @Override
    public void renew(final List<GroupProgress> groups)
    {
        if (null != trades)
        {
            trades.renew();
            return;
        }
        slots.stream().filter((slot) -> groups.contains(slot.progress)).forEach((slot) -> slot.lease.renew());
    }

    @Override
    public void onRowsStored()
    {
        failPoints.accept(CqlSink.FailPoint.ROWS_DURABLE);
    }

    @Override
    public void sendProgress(final StatementRunner runner) throws InterruptedException
    {
        if (null != trades)
        {
            trades.sendMain(runner);
        }
    }

    @Override
    public void onEnded()
    {
        hasEndedPass = true;
    }

    /** Abandons the passes. The groups resume from the store's progress when the sink is reopened. */
    @Override
    public void close()
    {
        passes.forEach(ProjectionPass::abort);
        passes.forEach((pass) -> pass.join(JOIN_TIMEOUT_MS));
        try
        {
            slots.forEach((slot) -> slot.lease.release());
        }
        catch (final RuntimeException ex)
        {
            LOG.debug("leases of tables not released; they will expire: {}", ex.toString());
        }
    }
}
