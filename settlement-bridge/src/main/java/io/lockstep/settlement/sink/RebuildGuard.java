package io.lockstep.settlement.sink;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.TailHaltedException;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps a rebuild from wiping a store that cannot be refilled, or that holds events which the cluster has lost and no
 * loss record lists. Used by one sink's thread.
 */
final class RebuildGuard
{
    /** The advice for a store that holds events which the cluster lacks. */
    static final String REMEDY = "after a restore, run lockstep loss record and then lockstep loss realign";

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /**
     * A replay has no end marker. It counts as ended after this long without an event, if the journal ends at the same
     * event.
     */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final EventSource recording;
    private final EventJournal journal;
    private final Consumer<String> journalDamaged;
    private final Predicate<SinkPosition> isRecorded;
    private final NanoClock clock;

    RebuildGuard(
        final EventSource recording,
        final EventJournal journal,
        final Consumer<String> journalDamaged,
        final Predicate<SinkPosition> isRecorded,
        final NanoClock clock)
    {
        this.recording = recording;
        this.journal = journal;
        this.journalDamaged = journalDamaged;
        this.isRecorded = isRecorded;
        this.clock = clock;
    }

    /**
     * Returns why the store must not be wiped, or null if it may be.
     *
     * @param start the event after which the store would be refilled.
     * @param furthest asks for the last event of which the store holds anything.
     * @param isWhole false if only some of Kafka's topics are to be wiped.
     * @throws IllegalStateException if no node answers, so that the rebuild must wait.
     */
    String objection(final SinkPosition start, final Callable<SinkPosition> furthest, final boolean isWhole)
        throws Exception
    {
        try
        {
            final SinkPosition proven = new SinkPosition(eventAfter(start).chainId(), start.checkpoint());

            return unrecordedLoss(proven, furthest.call(), isWhole);
        }
        catch (final TailHaltedException ex)
        {
            return "the events cannot be replayed from event " + (start.eventSeq() + 1) +
                "; resume continues the store: " + ex.getMessage();
        }
    }

    /**
     * @throws TailHaltedException if the nodes cannot continue from the position.
     * @throws IllegalStateException if no node answers.
     */
    SettlementEvent eventAfter(final SinkPosition position) throws Exception
    {
        final long startNs = clock.nanoTime();
        try (ArchiveEventReader reader = new ArchiveEventReader(recording, position))
        {
            SettlementEvent event;
            while (null == (event = reader.next()))
            {
                if (clock.nanoTime() - startNs > TIMEOUT_NS)
                {
                    reader.requireNoRefusal();
                    throw new IllegalStateException(
                        "rebuild postponed: no node has delivered event " + (position.eventSeq() + 1));
                }
                TimeUnit.NANOSECONDS.sleep(IDLE_NS);
            }

            return event;
        }
    }

    private String unrecordedLoss(final SinkPosition proven, final SinkPosition furthest, final boolean isWhole)
        throws Exception
    {
        final boolean isListed = isRecorded.test(furthest);
        if (isListed && isWhole || !isLost(proven, furthest))
        {
            return null;
        }
        return isListed ? "the other topics would keep events that the cluster has lost; rebuild all of them" :
            "the store's event " + furthest.eventSeq() + " is not in the cluster's history, and no record lists it; " +
            REMEDY;
    }

    /** @param proven an event of the cluster, after which the nodes can replay. */
    private boolean isLost(final SinkPosition proven, final SinkPosition position) throws Exception
    {
        if (0 == position.eventSeq())
        {
            return false;
        }
        final Checkpoint snapshot = recording.checkpointUpTo(position.eventSeq() - 1);
        final boolean isNearer = snapshot.eventSeq() < proven.eventSeq() && proven.eventSeq() < position.eventSeq();
        final Checkpoint near = isNearer ? proven.checkpoint() : snapshot;
        try (ArchiveEventReader all = new ArchiveEventReader(
            recording, near.isStart() ? SinkPosition.EMPTY : new SinkPosition(proven.chainId(), near)))
        {
            long heardNs = clock.nanoTime();
            long replayedSeq = 0;
            while (true)
            {
                final SettlementEvent event = all.next();
                if (null == event)
                {
                    final long silenceNs = clock.nanoTime() - heardNs;
                    final long limitNs = journal.lastEventSeq() == replayedSeq ? SILENCE_NS : TIMEOUT_NS;
                    if (replayedSeq > 0 && silenceNs > limitNs)
                    {
                        all.requireNoRefusal();
                        return true;
                    }
                    pause(silenceNs);
                }
                else if (event.chainId() != position.chainId() || event.eventSeq() == position.eventSeq())
                {
                    // The store of another exchange holds nothing that this one could have lost.
                    return event.chainId() == position.chainId() &&
                        event.chainHash() != position.checkpoint().chainHash();
                }
                else
                {
                    heardNs = clock.nanoTime();
                    replayedSeq = event.eventSeq();
                }
            }
        }
    }

    /** Discards a journal that a record lists as lost. The wiped store would be filled from it otherwise. */
    void discardLostJournal() throws InterruptedException
    {
        try (EventJournal.Reader reader = journal.reader())
        {
            final long lastSeq = journal.lastEventSeq();
            if (0 != lastSeq && reader.seek(lastSeq) && isRecorded.test(SinkPosition.after(reader.next())))
            {
                journalDamaged.accept("a record lists its events as lost");
                final long startNs = clock.nanoTime();
                while (reader.isCurrent())
                {
                    pause(clock.nanoTime() - startNs);
                }
            }
        }
    }

    private static void pause(final long waitedNs) throws InterruptedException
    {
        if (waitedNs > 2 * TIMEOUT_NS)
        {
            throw new IllegalStateException("rebuild postponed: the nodes do not answer");
        }
        TimeUnit.NANOSECONDS.sleep(IDLE_NS);
    }
}
