package io.lockstep.settlement.cql;

import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.Threads;
import org.agrona.CloseHelper;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One thread that reads the events once for several groups of tables, and packs their rows into the same requests. Each
 * group gets only the events after its own position. Either all its groups are up to date (phase LEVEL), or none is.
 */
final class ProjectionPass implements BatchPipeline.Target
{
    /** What a pass needs from the sink. Called on the pass's thread. */
    interface Host
    {
        /** Returns the last event that a pass with these groups may read. */
        long limit(boolean isFilling);

        /** Blocks while trades need the store's capacity. */
        void awaitTurn() throws InterruptedException;

        /** Throws unless this bridge may still write the groups. */
        void renew(List<GroupProgress> groups);

        /** Called when a batch's rows are acknowledged, before any position moves. */
        void onRowsStored();

        /** Called when positions have moved. */
        void sendProgress(StatementRunner runner) throws InterruptedException;

        void onEnded();
    }

    /** After so long without an event, holding rows back saves little, and would keep the store incomplete. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final ShardStore store;
    private final Host host;
    private final List<GroupProgress> groups;
    private final List<Member> members = new ArrayList<>();
    private final Function<TableGroup, Set<Long>> skippedSeqs;
    private final boolean isLevel;
    private final long startSeq;
    private final long singlyUntil;
    private final SinkStatus status = new SinkStatus();
    private final StatementRunner runner;
    private final RowStatementBinder statements;
    private final UnsyncedRowCache unsynced;
    private final Thread thread;
    private final PacedEvents events;
    private final BatchPipeline pipeline;
    private final UnsyncedEventRewriter rewriter;
    private volatile SinkPosition given;
    private volatile long storedSeq;
    private long givenNs;
    private volatile Throwable failure;
    private volatile boolean hasEnded;
    private volatile boolean isAborted;

    private static final class Member
    {
        private final GroupProgress progress;
        private final Projection projection;
        private final long afterSeq;
        private SettlementEvent last;
        private SettlementEvent complete;

        private Member(final GroupProgress progress, final Projection projection, final long afterSeq)
        {
            this.progress = progress;
            this.projection = projection;
            this.afterSeq = afterSeq;
        }
    }

    /**
     * @param permits the runner whose in-flight limit this pass shares.
     * @param tables null if the groups' tables are not watched.
     * @param skippedSeqs the events that each group leaves out.
     * @param singlyUntil events up to this eventSeq are written one at a time, to find the one that the store rejects.
     */
    ProjectionPass(
        final ShardStore store,
        final Host host,
        final List<GroupProgress> groups,
        final StatementRunner permits,
        final TableWatcher tables,
        final Function<TableGroup, Set<Long>> skippedSeqs,
        final long singlyUntil)
    {
        this.store = store;
        this.host = host;
        this.groups = groups;
        this.skippedSeqs = skippedSeqs;
        isLevel = groups.get(0).phase().isLevel();
        runner = permits.sibling(status);
        status.running();
        // Only LEVEL groups are watched, because the TableWatcher assumes that a row is stored once "main" has passed
        // it.
        statements = store.statements().copy().watchedBy(isLevel ? tables : null);
        given = groups.stream().map((group) -> group.acknowledged().position())
            .min(Comparator.comparingLong(SinkPosition::eventSeq)).orElseThrow();
        startSeq = given.eventSeq();
        storedSeq = startSeq;
        this.singlyUntil = singlyUntil;
        final String name = "sink-" + store.name() + "-" + (1 == groups.size() ? groups.get(0).group().word() :
            isLevel ? "tables" : "fill");
        rewriter = new UnsyncedEventRewriter(
            name + "-rewrite", null == store.feed() ? null : store.feed().journal(),
            store.configuration().batchMaxEvents(), this::newRewriteTarget);
        rewriter.onStored(storedSeq);
        final RowReader reader = store.newReader();
        final long inheritedSeq = host.limit(true);
        unsynced = new UnsyncedRowCache((keys) -> readInherited(reader, keys, inheritedSeq));
        groups.forEach((group) -> members.add(new Member(
            group, store.newProjection(group.group(), unsynced, false),
            null == store.feed() ? 0 : group.acknowledged().eventSeq())));
        final boolean isFilling = groups.stream().allMatch((group) -> group.phase().isFilling());
        events = null == store.feed() ? null : new PacedEvents(
            store.feed(), store.configuration(), given, () -> host.limit(isFilling), singlyUntil);
        pipeline = new BatchPipeline(events, this, runner);
        thread = Threads.daemon(name, this::run);
    }

    /**
     * Reads rows only after any rewrite of an earlier pass's events has ended, because the cache lacks that pass's
     * rows.
     */
    private List<Row> readInherited(
        final RowReader reader, final Collection<RowKey> keys, final long inheritedSeq)
    {
        if (keys.isEmpty())
        {
            return List.of();
        }
        try
        {
            rewriter.await(inheritedSeq);
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException("the pass is stopped", ex);
        }
        return reader.read(keys);
    }

    void start()
    {
        if (null != events)
        {
            rewriter.start();
            thread.start();
        }
    }

    private void run()
    {
        try
        {
            pipeline.run();
        }
        catch (final Exception | Error ex)
        {
            failure = isAborted ? null : ex;
        }
        finally
        {
            // Connections do not close cleanly while the thread is interrupted.
            Thread.interrupted();
            CloseHelper.quietCloseAll(events, rewriter);
            hasEnded = true;
            host.onEnded();
        }
    }

    /** Writes a batch on the caller's thread, for a sink without a feed. It may repeat events. */
    void write(final List<SettlementEvent> batch) throws InterruptedException
    {
        if (batch.get(0).eventSeq() <= storedSeq + 1)
        {
            final BatchPipeline.Progress progress = send(batch, true, runner);
            runner.await();
            progress.send(runner);
            runner.await();
        }
    }

    @Override
    public BatchPipeline.Progress send(
        final List<SettlementEvent> batch, final boolean isLast, final StatementRunner to) throws InterruptedException
    {
        if (!batch.isEmpty())
        {
            given = SinkPosition.after(batch.getLast());
            givenNs = System.nanoTime();
        }
        final boolean isUrgent = isLast || given.eventSeq() <= singlyUntil || System.nanoTime() - givenNs > PAUSE_NS;
        final List<Row> rows = new ArrayList<>();
        final Map<GroupProgress, Mark> completed = new HashMap<>();
        SettlementEvent last = null;
        for (final Member member : members)
        {
            map(member, batch, true, isUrgent, rows);
            last = null == member.last ? last : member.last;
            final SettlementEvent complete = null == member.last ? null : member.projection.complete(member.last);
            if (null != complete && (complete != member.complete || null == events))
            {
                member.complete = complete;
                completed.put(member.progress, Mark.after(complete));
                rows.addAll(isLevel ? member.progress.coverage(complete.eventSeq()) : List.of());
            }
        }
        if (batch.isEmpty() && rows.isEmpty() && completed.isEmpty())
        {
            return null;
        }
        if (!rows.isEmpty())
        {
            unsynced.onWrite(rows);
            statements.send(rows, RowBatch.timeOfLast(List.of(last)), Instant.now(), (request) ->
            {
                host.awaitTurn();
                to.send(request);
            });
        }
        final long sentSeq = given.eventSeq();
        return (next) ->
        {
            host.onRowsStored();
            if (isAborted)
            {
                throw new InterruptedException();
            }
            // Another bridge may have wiped the store meanwhile; progress must then not claim the deleted rows.
            host.renew(groups);
            completed.forEach(GroupProgress::onStored);
            groups.forEach((group) -> group.onTaken(sentSeq));
            sendPagesProgress(completed, next);
            storedSeq = Math.max(storedSeq, sentSeq);
            rewriter.onStored(storedSeq);
            host.sendProgress(next);
        };
    }

    /**
     * Writes the compact layout's own progress row. "main" may trail by a whole interval of held-back rows, too long
     * for the queries of a busy account to wait.
     */
    private void sendPagesProgress(final Map<GroupProgress, Mark> completed, final StatementRunner to)
        throws InterruptedException
    {
        for (final Map.Entry<GroupProgress, Mark> group : completed.entrySet())
        {
            if (TableGroup.COMPACT == group.getKey().group())
            {
                to.send(statements.bind(RowMapper.progress(CompactLayout.PROGRESS_ID, group.getValue().position(),
                    store.nodes().current().name(), Instant.now())));
            }
        }
    }

    private void map(
        final Member member,
        final List<SettlementEvent> batch,
        final boolean isFirstWrite,
        final boolean isLast,
        final List<Row> rows)
    {
        final long seen = batch.isEmpty() ? 0 : Math.max(0, member.afterSeq + 1 - batch.get(0).eventSeq());
        if (seen < batch.size())
        {
            List<SettlementEvent> own = batch.subList((int)seen, batch.size());
            member.last = own.getLast();
            if (isFirstWrite)
            {
                member.progress.begin(own.get(0));
            }
            final Set<Long> skipped = skippedSeqs.apply(member.progress.group());
            if (!skipped.isEmpty())
            {
                own = own.stream().filter((event) -> !skipped.contains(event.eventSeq())).toList();
            }
            if (!own.isEmpty())
            {
                rows.addAll(member.projection.map(own, member.progress.wholeAfter()));
            }
        }
        if (null != member.last)
        {
            rows.addAll(member.projection.release(isLast));
        }
    }

    /** Starts to write again what a store node may have lost. Returns false if this pass cannot. */
    boolean rewrite()
    {
        // Give up if a group is ahead of the pass, because the rewrite would not reach that group's later rows.
        final SinkPosition end = given;
        if (!isLevel || null == events || isEnding() ||
            members.stream().anyMatch((member) -> member.afterSeq > end.eventSeq()))
        {
            return false;
        }
        groups.forEach((group) -> group.syncedTracker().onNodeChange());
        rewriter.rewrite(groups.stream().mapToLong((group) -> group.synced().eventSeq()).min().orElseThrow(), end);
        return true;
    }

    private UnsyncedEventRewriter.Target newRewriteTarget()
    {
        final StatementRunner to = new StatementRunner(
            store.session(), status, Math.max(1, store.configuration().cqlMaxInFlight() / 2), store.nodes()::poll);
        final RowStatementBinder binder = store.statements().copy();
        final RowReader reader = store.newReader();
        final List<Member> copies = groups.stream().map((group) -> new Member(
            group, store.newProjection(group.group(), reader, true),
            group.synced().eventSeq())).toList();
        return (batch, isLast) ->
        {
            host.renew(groups);
            final List<Row> rows = new ArrayList<>();
            copies.forEach((member) -> map(member, batch, false, isLast, rows));
            binder.send(rows, RowBatch.timeOfLast(batch), Instant.now(), to::send);
            to.await();
        };
    }

    /** @throws IllegalStateException when the rewrite has failed. */
    boolean isRewritten()
    {
        return rewriter.isDone();
    }

    void onSynced()
    {
        groups.stream().mapToLong((group) -> group.synced().eventSeq()).min().ifPresent(unsynced::onSynced);
    }

    void wake()
    {
        if (null != events)
        {
            events.wake();
        }
    }

    /** Ends the pass once its groups are complete up to the last event that it has read. */
    void finish()
    {
        pipeline.finish();
        wake();
        if (null == events)
        {
            hasEnded = true;
        }
    }

    /** Ends the pass at once. Its groups resume from their acknowledged positions. */
    void abort()
    {
        if (!isAborted)
        {
            isAborted = true;
            thread.interrupt();
        }
        if (null == events)
        {
            hasEnded = true;
        }
    }

    void join(final long timeoutMs)
    {
        Threads.join(thread, timeoutMs);
    }

    boolean isEnding()
    {
        return isAborted || pipeline.isFinishing() || hasEnded;
    }

    boolean hasEnded()
    {
        return hasEnded;
    }

    /** Returns whether the pass has stored a batch, or has nothing to store up to this event. */
    boolean hasWorked(final long limitSeq)
    {
        return storedSeq > startSeq || storedSeq >= limitSeq;
    }

    boolean isLevel()
    {
        return isLevel;
    }

    /** Returns the last event that the pass has read. */
    long givenSeq()
    {
        return given.eventSeq();
    }

    /** Returns the last event of the last batch whose rows are acknowledged. */
    long storedSeq()
    {
        return storedSeq;
    }

    /** Returns null unless the pass has ended with a failure. */
    Throwable failure()
    {
        return failure;
    }

    /** Returns why the pass is retrying statements, or an empty string. */
    String error()
    {
        return status.error();
    }
}
