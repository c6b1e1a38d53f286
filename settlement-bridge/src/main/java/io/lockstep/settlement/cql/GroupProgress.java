package io.lockstep.settlement.cql;

import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The positions and the coverage of one group of tables in one shard.
 * <p>
 * The group has two progress rows of its own: one for the acknowledged position, named after the group, and one for the
 * fsynced position. They are written only about once a second, so an up-to-date (level) group resumes from "main" and
 * "synced" where those are further. Their column {@code nodes} holds the nodes' fingerprint, the generation, the time
 * of the row's event, and the time of the generation's first event.
 * <p>
 * The sink's thread calls this. The group's pass calls the methods that say so.
 */
final class GroupProgress
{
    private static final String SYNCED = " synced";

    private final TableGroup group;
    private final KeyRange range;
    private final long syncDelayNs;
    private volatile GroupPhase phase = GroupPhase.FIRST;
    private volatile List<CoverageTracker> coverages = List.of();
    private volatile Mark acknowledged;
    private volatile long firstTimeNs;
    private volatile long takenSeq;
    /** The position that is stored in the group's own progress rows. */
    private volatile Mark recorded;
    private SinkPosition recordedSynced;
    private String recordedNodes;
    private SyncedPositionTracker synced;

    GroupProgress(final TableGroup group, final KeyRange range, final long syncDelayNs)
    {
        this.group = group;
        this.range = range;
        this.syncDelayNs = syncDelayNs;
    }

    TableGroup group()
    {
        return group;
    }

    GroupPhase phase()
    {
        return phase;
    }

    void phase(final GroupPhase value)
    {
        phase = value;
    }

    GroupPhase storedPhase(final StoreProgress progress)
    {
        return GroupPhase.of(progress.row(GroupPhase.rowId(group)));
    }

    /** Returns whether an earlier writer omitted the group, so that it is behind although its stored phase is LEVEL. */
    boolean wasOmitted(final StoreProgress progress, final long mainSeq)
    {
        return 0 != mainSeq && CoverageTracker.wasOmitted(group, progress, mainSeq);
    }

    /** Takes the positions from the store. No pass may be running. */
    void load(final StoreProgress progress, final String nodes)
    {
        final com.datastax.oss.driver.api.core.cql.Row own = progress.row(group.word());
        final com.datastax.oss.driver.api.core.cql.Row ownSynced = progress.row(group.word() + SYNCED);
        final String[] words = wordsOf(own);
        final String[] syncedWords = wordsOf(ownSynced);
        SinkPosition onDisk = phase.isLevel() ? progress.onDisk() : phase.start();
        firstTimeNs = 0;
        if (null != syncedWords)
        {
            onDisk = StoreProgress.later(onDisk, StoreProgress.position(ownSynced));
            firstTimeNs = Long.parseLong(syncedWords[3]);
        }
        Mark mark = new Mark(phase.isLevel() ? StoreProgress.later(progress.acknowledged(nodes), onDisk) : onDisk, 0);
        if (null != words && nodes.equals(words[0]) && StoreProgress.position(own).eventSeq() >= mark.eventSeq())
        {
            mark = new Mark(StoreProgress.position(own), Long.parseLong(words[2]));
            firstTimeNs = Long.parseLong(words[3]);
        }
        synced = new SyncedPositionTracker(onDisk, syncDelayNs);
        takenSeq = 0;
        acknowledged = mark;
        recorded = mark;
        recordedSynced = onDisk;
        recordedNodes = null;
        loadCoverage(progress);
    }

    /** Returns null for a row that is missing, or of another generation. */
    private String[] wordsOf(final com.datastax.oss.driver.api.core.cql.Row row)
    {
        final String[] words = null == row ? null : row.getString("nodes").split(" ");
        return null != words && Long.parseLong(words[1]) == phase.generation() ? words : null;
    }

    private void loadCoverage(final StoreProgress progress)
    {
        final List<CoverageTracker> trackers = new ArrayList<>();
        for (final String id : CoverageTracker.idsOf(group))
        {
            if (!CoverageTracker.isImplied(id) || !progress.coverage(id).isEmpty())
            {
                final CoverageTracker coverage = new CoverageTracker(id, range);
                coverage.open(progress, phase.isLevel() ? acknowledged.eventSeq() : phase.start().eventSeq());
                if (!phase.isLevel() && 0 != firstTimeNs)
                {
                    coverage.begin(phase.start().eventSeq() + 1, RowBatch.timeOf(firstTimeNs));
                }
                trackers.add(coverage);
            }
        }
        coverages = trackers;
    }

    /** Called by the pass, with the first event of each batch. */
    void begin(final SettlementEvent event)
    {
        final long timeNs = Mark.after(event).timeNs();
        if (event.eventSeq() == phase.start().eventSeq() + 1)
        {
            firstTimeNs = timeNs;
        }
        coverages.forEach((coverage) -> coverage.begin(event.eventSeq(), RowBatch.timeOf(timeNs)));
    }

    /** Returns the time after which the tables are complete. Called by the pass. */
    Instant wholeAfter()
    {
        final Instant time = coverages.isEmpty() ? Instant.MIN : coverages.get(0).wholeAfter();
        return null == time ? Instant.MAX : time;
    }

    /** Returns the history_progress rows up to an event. Called by the pass too. */
    List<Row> coverage(final long eventSeq)
    {
        return coverages.stream().map((coverage) -> coverage.row(eventSeq)).toList();
    }

    List<String> coverageIds()
    {
        return coverages.stream().map(CoverageTracker::id).toList();
    }

    /** Called by the pass. */
    void onStored(final Mark mark)
    {
        if (mark.eventSeq() > acknowledged.eventSeq())
        {
            acknowledged = mark;
        }
    }

    /** Called by the pass, once all rows up to an event are stored or held back. */
    void onTaken(final long eventSeq)
    {
        takenSeq = eventSeq;
    }

    /** Any thread may call this. */
    long takenSeq()
    {
        return Math.max(takenSeq, published().eventSeq());
    }

    Mark acknowledged()
    {
        return acknowledged;
    }

    /**
     * Returns the position up to which "main" may advance. The coverage of a group that is not level is written with
     * its own rows, and must never trail "main". Any thread may call this.
     */
    Mark published()
    {
        return phase.isLevel() ? acknowledged : recorded;
    }

    SinkPosition synced()
    {
        return synced.position();
    }

    SinkPosition publishedSynced()
    {
        return phase.isLevel() ? synced.position() : recordedSynced;
    }

    SyncedPositionTracker syncedTracker()
    {
        return synced;
    }

    /**
     * Moves the position back to the fsynced one, because a store node may have lost later rows. No pass may be
     * running.
     */
    void fallBack()
    {
        synced.onNodeChange();
        takenSeq = 0;
        acknowledged = new Mark(synced.position(), 0);
        recorded = acknowledged;
        recordedNodes = null;
    }

    /** Returns the group's own rows for this position, or none if the store has them. */
    List<Row> ownRows(final Mark mark, final String nodes, final Instant now)
    {
        if (0 == mark.eventSeq() ||
            mark.equals(recorded) && synced.position().equals(recordedSynced) && nodes.equals(recordedNodes))
        {
            return List.of();
        }
        final String text = nodes + " " + phase.generation() + " " + mark.timeNs() + " " + firstTimeNs;
        // A position can move back, so the write timestamp comes from the wall clock. If clock skew makes a write lose,
        // the store merely keeps an older row.
        final long timestampMicros = TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + now.getNano() / 1_000;
        final List<Row> rows = new ArrayList<>(List.of(row(group.word(), mark.position(), text, timestampMicros, now)));
        if (0 != synced.position().eventSeq())
        {
            rows.add(row(group.word() + SYNCED, synced.position(), text, timestampMicros, now));
        }
        return rows;
    }

    /** Notes that the store has acknowledged the {@link #ownRows}. */
    void onRecorded(final Mark mark, final String nodes)
    {
        recorded = mark;
        recordedSynced = synced.position();
        recordedNodes = nodes;
    }

    Row phaseRow(final GroupPhase value)
    {
        return row(GroupPhase.rowId(group), value.start(), value.text(), value.timestampMicros(), Instant.now());
    }

    private Row row(
        final String id, final SinkPosition position, final String text, final long timestampMicros, final Instant now)
    {
        return new Row(
            Table.SETTLEMENT_PROGRESS, timestampMicros,
            RowMapper.progress(range.rowId(id), position, text, now).values());
    }
}
