package io.lockstep.settlement.loss;

import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what the sources hold beyond the restored history, and records what no record has yet. After more than one
 * restore the sources may hold several lost histories; each gets its own record. Single-threaded.
 */
final class LossRecorder
{
    /** Stands for a last shared event that is not known. */
    static final long UNKNOWN = -1;

    /**
     * A lost history.
     *
     * @param sharedSeq the last event that it shares with the restored one.
     * @param hash the chain hash of its next event, or 0 if no store has that.
     */
    private record Branch(long sharedSeq, long hash)
    {
        boolean isListedIn(final LossRecord record)
        {
            return sharedSeq == record.sharedSeq() &&
                (0 == hash || 0 == record.branchHash() || hash == record.branchHash());
        }
    }

    private final LossRecords records;
    private final RestoredHistory restored;
    private final LossSources sources;
    private final List<String> reaches = new ArrayList<>();
    /** The record of an undone restore whose applied corrections no source has; null if there is none. */
    private LossRecord vanished;
    private long expectedSeq;

    LossRecorder(final LossRecords records, final RestoredHistory restored, final LossSources sources)
    {
        this.records = records;
        this.restored = restored;
        this.sources = sources;
    }

    /** Sets an event that the old nodes are known to have had. If no source reaches it, the record reports a gap. */
    LossRecorder expecting(final long lastSeq)
    {
        expectedSeq = lastSeq;

        return this;
    }

    /**
     * @param statedSharedSeq the last event of the backup, or {@link #UNKNOWN}. It counts only if no store has the
     *     first lost event.
     * @return the new records.
     */
    List<LossRecord> record(final long statedSharedSeq) throws IOException
    {
        if (statedSharedSeq > restored.lastSeq())
        {
            throw new LossException("--shared-seq: must be at most " + restored.lastSeq() +
                ", the cluster's last event, not " + statedSharedSeq);
        }
        final UndoneRestores earlier = new UndoneRestores(records, restored);
        final List<LossRecord> undone = earlier.untouched();
        final List<EventStore> forked = new ArrayList<>(Stream.concat(sources.stores().stream(), undone.stream())
            .filter(this::hasNews).toList());
        final List<FileStore> files = sources.fileStores(restored.chainId());
        forked.addAll(files.stream().filter((chain) -> hasNews(chain) && isLinked(chain, forked)).toList());
        requireExpected(statedSharedSeq, files);
        TableStore tables = sources.tables();
        tables = null != tables && isForked("the CQL store", tables.last()) ? tables : null;
        vanished = earlier.vanished(Stream.concat(
            forked.stream().map(EventStore::last), Stream.ofNullable(tables).map(TableStore::last)).toList());
        if (null == vanished)
        {
            forked.removeIf((store) -> !undone.contains(store) && earlier.isCorrected(store.last()));
            tables = null != tables && earlier.isCorrected(tables.last()) ? null : tables;
        }

        final List<LossRecord> made = new ArrayList<>();
        while (!forked.stream().allMatch(this::isRecorded) || null != tables && !isRecorded(tables.last()))
        {
            final Branch branch = branch(forked, statedSharedSeq);
            final List<EventStore> own = storesOf(branch, forked);
            final TableStore ownTables = null != tables && agrees(tables.last(), own) ? tables : null;
            if (!own.stream().allMatch(this::isRecorded) || null != ownTables && !isRecorded(ownTables.last()))
            {
                made.add(write(branch, own, ownTables));
            }
            forked.removeAll(own);
            tables = null == ownTables ? tables : null;
        }
        if (current().noneMatch((record) -> record.sharedSeq() >= statedSharedSeq) && made.isEmpty())
        {
            made.add(write(new Branch(UNKNOWN == statedSharedSeq ? restored.lastSeq() : statedSharedSeq, 0),
                List.of(), null));
        }
        // A gap needs a record even if no source has a further event, because only a record holds RECONCILE.
        if (made.isEmpty() && !sources.failures().isEmpty() && current().allMatch(LossRecord::isComplete))
        {
            made.add(write(
                new Branch(current().mapToLong(LossRecord::sharedSeq).max().orElseThrow(), 0), List.of(), null));
        }
        for (final LossRecord record : undone)
        {
            new CorrectionLog(record).supersede();
        }
        return made;
    }

    /**
     * Reports a gap if no source reaches the expected event. The event archive does not count, because it also keeps
     * the histories that earlier restores have lost.
     */
    private void requireExpected(final long statedSharedSeq, final List<FileStore> files)
    {
        final long reachedSeq =
            Stream.concat(sources.stores().stream(), files.stream().filter(NodeDiskStore.class::isInstance))
            .map(EventStore::last).filter((last) -> restored.chainId() == last.chainId())
            .mapToLong(SinkPosition::eventSeq).reduce(Math.max(0, statedSharedSeq), Math::max);
        if (reachedSeq < expectedSeq)
        {
            sources.onUnknown("events " + new EventRange(reachedSeq + 1, expectedSeq) + ": the old nodes had them, " +
                "but no source does; run loss record --old-data with a newer copy of an old node's data");
        }
    }

    /** Returns why the cluster is not the one that the records describe; empty if it is. */
    Optional<String> findSecondLoss() throws IOException
    {
        final LossRecord newest = records.all().get(records.all().size() - 1);
        final String appliedId = new CorrectionLog(newest).lastAppliedId();
        if (!newest.belongsTo(restored) || null != appliedId &&
            !restored.hasApplied(CorrectionApplier.reason(newest, appliedId), newest.restoredSeq()))
        {
            return Optional.of("the cluster lacks the corrections of " + newest.name());
        }
        return sources.stores().stream().filter(this::hasNews).findFirst()
            .map((store) -> store.name() + " has events that neither the cluster nor a record has");
    }

    /** A line for each source: how far it reaches. */
    List<String> reaches()
    {
        return reaches;
    }

    private boolean hasNews(final EventStore store)
    {
        return isForked(store.name(), store.last()) && !isRecorded(store);
    }

    private boolean isForked(final String name, final SinkPosition last)
    {
        final String reach = name + ": up to event " + last.eventSeq();
        if (0 != last.eventSeq() && restored.chainId() != last.chainId())
        {
            reaches.add(reach + " of another exchange");
            return false;
        }
        // The archive keeps every lost history. Asking the records first spares a replay from the oldest fork.
        final RestoredHistory.Verdict verdict =
            isRecorded(last) ? RestoredHistory.Verdict.FORKED : restored.judge(last.checkpoint());
        reaches.add(reach + (RestoredHistory.Verdict.SHARED == verdict ? ", all of which the cluster has" : ""));
        if (RestoredHistory.Verdict.UNKNOWN == verdict)
        {
            sources.onUnknown("whether " + name + " has an earlier lost history: the cluster's event " +
                last.eventSeq() + " cannot be read");
        }
        return RestoredHistory.Verdict.FORKED == verdict;
    }

    /** The files of another exchange must not become corrections, so a chain counts only if it shares an event. */
    private boolean isLinked(final FileStore chain, final List<EventStore> others)
    {
        final boolean isLinked = hasBranch(chain) || chain.fileStarts().anyMatch((start) ->
            RestoredHistory.Verdict.SHARED == restored.judge(start) ||
            others.stream().map((store) -> store.first(start.eventSeq()))
            .anyMatch((event) -> null != event && event.chainHash() == start.chainHash()));
        if (!isLinked)
        {
            sources.onUnknown("events " + new EventRange(chain.firstSeq(), chain.last().eventSeq()) + " in " +
                chain.name() + ": nothing links them to this exchange, so a file is missing or they are foreign");
        }
        return isLinked;
    }

    private boolean hasBranch(final EventStore store)
    {
        try
        {
            return null != branchOf(store);
        }
        catch (final LossException ex)
        {
            System.err.println(ex.getMessage());
            return false;
        }
    }

    private Stream<LossRecord> current()
    {
        return records.all().stream().filter((record) -> record.belongsTo(restored));
    }

    private boolean isRecorded(final SinkPosition last)
    {
        return current().anyMatch((record) -> record.covers(last));
    }

    /**
     * Whether the records list all lost events of this store. A store that was unreadable earlier may end within a
     * record's range, and still have events that the record lacks.
     */
    private boolean isRecorded(final EventStore store)
    {
        return current().filter((record) -> record.covers(store.last())).anyMatch((record) ->
            new EventRange(record.sharedSeq() + 1, store.last().eventSeq())
            .without(current().filter(new Branch(record.sharedSeq(), record.branchHash())::isListedIn)
            .flatMap((each) -> each.ranges().stream()).toList())
            .stream().noneMatch((gap) -> hasAny(store, gap)));
    }

    private static boolean hasAny(final EventStore store, final EventRange range)
    {
        final SettlementEvent event = store.first(range.firstSeq());
        return null != event && range.contains(event.eventSeq());
    }

    /** The latest fork comes first, because a store that lacks its own first lost event most likely belongs to it. */
    private Branch branch(final List<EventStore> stores, final long statedSharedSeq)
    {
        final Stream<Branch> branches = stores.stream().map(this::branchOf).filter(Objects::nonNull);
        return branches.max(Comparator.comparingLong(Branch::sharedSeq)).orElseGet(() ->
        {
            final long sharedSeq = UNKNOWN != statedSharedSeq ? statedSharedSeq :
                current().mapToLong(LossRecord::sharedSeq).max().orElse(UNKNOWN);
            if (UNKNOWN == sharedSeq)
            {
                throw new LossException("no source that was read has the first lost event, so pass --shared-seq: it " +
                    "is last.common.event.seq in restore.properties, in the data.dir of each node");
            }
            return new Branch(sharedSeq, 0);
        });
    }

    /** Finds the store's first event that the cluster lacks. Returns null if the event before it is lost too. */
    private Branch branchOf(final EventStore store)
    {
        while (restored.startSeq() > 0 && hasForkedBy(store, restored.startSeq()))
        {
            restored.extendTo(restored.startSeq() - 1);
        }
        long low = restored.startSeq() + 1;
        long high = Math.min(store.last().eventSeq(), restored.lastSeq() + 1);
        while (low < high)
        {
            final long middle = (low + high) >>> 1;
            final SettlementEvent event = store.first(middle);
            if (restored.contains(event.eventSeq(), event.chainHash()))
            {
                low = event.eventSeq() + 1;
            }
            else
            {
                high = middle;
            }
        }
        final SettlementEvent first = store.first(low);
        final long sharedSeq = first.eventSeq() - 1;
        return sharedSeq <= restored.lastSeq() && LostHistoryReader.follows(restored.chainHash(sharedSeq), first) ?
            new Branch(sharedSeq, first.chainHash()) : null;
    }

    private boolean hasForkedBy(final EventStore store, final long eventSeq)
    {
        final SettlementEvent event = store.first(eventSeq);
        return null == event || eventSeq == event.eventSeq() && !restored.contains(eventSeq, event.chainHash());
    }

    /**
     * Returns the stores that hold this lost history. A store that begins after the fork is assumed to hold it, unless
     * one of its events contradicts that.
     */
    private List<EventStore> storesOf(final Branch branch, final List<EventStore> stores)
    {
        final List<EventStore> own = new ArrayList<>(
            stores.stream().filter((store) -> branch.equals(branchOf(store))).toList());
        for (final EventStore store : stores)
        {
            if (null == branchOf(store) && agrees(SinkPosition.after(store.first(1)), own))
            {
                own.add(store);
            }
        }
        return own;
    }

    private static boolean agrees(final SinkPosition position, final List<EventStore> stores)
    {
        return stores.stream().map((store) -> store.first(position.eventSeq())).noneMatch((event) -> null != event &&
            event.eventSeq() == position.eventSeq() && event.chainHash() != position.checkpoint().chainHash());
    }

    private LossRecord write(final Branch branch, final List<EventStore> stores, final TableStore tables)
        throws IOException
    {
        final boolean hasLoss = !stores.isEmpty() || null != tables;
        if (hasLoss && restored.lastSeq() == branch.sharedSeq())
        {
            // A cluster without an event after the fork may still be starting, and could not be told from a second
            // restore.
            throw new LossException("the cluster has no event after " + branch.sharedSeq() +
                "; close the exchange first: lockstep close");
        }
        final List<LossRecord> earlier = current().filter(branch::isListedIn).toList();
        final List<EventStore> all = new ArrayList<>(stores);
        all.addAll(earlier);
        try (RecordWriter record = new RecordWriter(records, restored, branch.sharedSeq(),
            earlier.stream().flatMap((each) -> each.ranges().stream()).toList()))
        {
            final LostHistoryReader reader = new LostHistoryReader(restored, branch.sharedSeq(), all, tables, record);
            reader.read();
            if (null != vanished)
            {
                record.onMissing("the corrections of " + vanished.name() + ": they were applied before this " +
                    "restore, but no source has them");
            }
            reader.readAnswers(sources, branch.sharedSeq());
            sources.failures().forEach(record::onMissing);
            Stream.concat(stores.stream().map(EventStore::last), Stream.ofNullable(tables).map(TableStore::last))
                .forEach(record::onSourceEnd);
            return record.finish(branch.hash(), reaches);
        }
    }
}
