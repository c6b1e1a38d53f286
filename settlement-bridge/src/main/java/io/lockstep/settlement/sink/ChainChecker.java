package io.lockstep.settlement.sink;

import io.lockstep.client.TailHaltedException;
import io.lockstep.sbe.EventChain;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.journal.JournalDamagedException;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.CloseHelper;

/**
 * Checks that a store, the journal and the cluster hold the same chain. The journal of an earlier run may be another
 * history's, so it counts only after the nodes have confirmed it. Single-threaded.
 */
final class ChainChecker implements AutoCloseable
{
    private final EventJournal journal;
    private final EventSource recording;
    /** The journal's last event at the start of this run, or 0 once the journal is confirmed. */
    private long inheritedSeq;
    /** The nodes are asked for the event after this position. If null, only a new event can confirm the journal. */
    private SinkPosition probeAfter = SinkPosition.EMPTY;
    private ArchiveEventReader probe;

    ChainChecker(final EventJournal journal, final EventSource recording)
    {
        this.journal = journal;
        this.recording = recording;
        inheritedSeq = journal.lastEventSeq();
    }

    void trustJournal()
    {
        inheritedSeq = 0;
    }

    /** Passes while the cluster's chain is unknown. */
    void requireClusterChain(final SinkPosition stored)
    {
        requireChain(stored, isConfirmed() ? journal.chainId() : 0);
    }

    /**
     * Returns whether the journal is known to hold the cluster's history. An idle cluster appends nothing that would
     * confirm it, so this polls the nodes for two events. Event 1 supplies the chain id. Comparing the journal's last
     * event detects a history that a restore has lost, which the tail then sets aside.
     *
     * @throws JournalDamagedException if the journal holds another chain.
     */
    boolean pollConfirmation() throws Exception
    {
        final SettlementEvent event = isConfirmed() ? null : poll();
        if (null != event)
        {
            close();
            final long journalChainId = journal.chainId();
            // Another sink may have had the journal discarded meanwhile.
            if (event.chainId() != journalChainId && inheritedSeq == journal.lastEventSeq())
            {
                throw new JournalDamagedException("it holds chain " + Long.toUnsignedString(journalChainId) +
                    ", the cluster's chain is " + Long.toUnsignedString(event.chainId()));
            }
            if (event.eventSeq() < inheritedSeq)
            {
                probeAfter = positionAt(inheritedSeq - 1);
            }
            else
            {
                probeAfter = null;
                inheritedSeq = SinkPosition.after(event).equals(positionAt(inheritedSeq)) ? 0 : inheritedSeq;
            }
        }
        return isConfirmed();
    }

    private SettlementEvent poll() throws Exception
    {
        if (null == probeAfter)
        {
            return null;
        }
        try
        {
            probe = null == probe ? new ArchiveEventReader(recording, probeAfter) : probe;
            return probe.next();
        }
        catch (final TailHaltedException ex)
        {
            if (0 == probeAfter.eventSeq() && 1 != journal.firstEventSeq())
            {
                throw ex;
            }
            close();
            probeAfter = null;
            return null;
        }
    }

    /** Returns null if the journal lacks the event. */
    private SinkPosition positionAt(final long eventSeq)
    {
        try (EventJournal.Reader reader = journal.reader())
        {
            final SettlementEvent event =
                eventSeq >= journal.firstEventSeq() && reader.seek(eventSeq) ? reader.next() : null;
            return null == event ? null : SinkPosition.after(event);
        }
    }

    private boolean isConfirmed()
    {
        final long journaled = journal.lastEventSeq();
        inheritedSeq = inheritedSeq == journaled ? inheritedSeq : 0;
        return 0 != journaled && 0 == inheritedSeq;
    }

    /**
     * Checks that an event continues the store's hash chain. The journal's checksums have already passed, so a
     * mismatch means that the store holds a different history.
     */
    static void requireSuccessor(final SinkPosition stored, final SettlementEvent event)
    {
        requireChain(stored, event.chainId());
        final long previousHash = 0 == stored.eventSeq() ? event.chainId() : stored.checkpoint().chainHash();
        if (event.chainHash() != EventChain.next(previousHash, event.buffer(), 0, event.bytes().length))
        {
            throw forked("event " + event.eventSeq() + " does not follow from the store's event " + stored.eventSeq());
        }
    }

    /** Checks that an event is the store's last one. */
    static void requireSame(final SinkPosition stored, final SettlementEvent event)
    {
        requireChain(stored, event.chainId());
        if (event.chainHash() != stored.checkpoint().chainHash())
        {
            throw forked("the cluster's event " + event.eventSeq() + " differs from the store's");
        }
    }

    /** A chain id is 0 until the first event. */
    private static void requireChain(final SinkPosition stored, final long chainId)
    {
        if (0 != stored.chainId() && 0 != chainId && stored.chainId() != chainId)
        {
            throw new SinkHaltedException("store holds chain " + Long.toUnsignedString(stored.chainId()) +
                ", the cluster's chain is " + Long.toUnsignedString(chainId) + "; " + SinkHaltedException.FOREIGN_CURE);
        }
    }

    private static SinkHaltedException forked(final String evidence)
    {
        return new SinkHaltedException(evidence + ": the store holds another history; " + RebuildGuard.REMEDY);
    }

    /** Disconnects from the nodes. A later poll connects again. */
    @Override
    public void close()
    {
        CloseHelper.quietClose(probe);
        probe = null;
    }
}
