package io.lockstep.settlement.sink;

import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.journal.JournalDamagedException;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.CloseHelper;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The events for a sink that reads at a pace of its own.
 *
 * @param recording supplies the events that the journal lacks.
 * @param journalDamaged called with the reason when the journal must be rebuilt.
 */
public record EventFeed(EventJournal journal, EventSource recording, Consumer<String> journalDamaged)
{
    /**
     * How long reads must fail before the journal counts as damaged. A purge deletes files before it moves the
     * journal's start, so one failed read proves nothing.
     */
    private static final long DAMAGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    public Cursor after(final SinkPosition position)
    {
        return new Cursor(position, true);
    }

    /** For a reader that is ahead of the journal. */
    public Cursor fromNodesAfter(final SinkPosition position)
    {
        return new Cursor(position, false);
    }

    /** Returns whether the journal has this event with the same chain hash, and therefore the same earlier history. */
    public boolean holds(final SinkPosition position)
    {
        if (position.eventSeq() < Math.max(1, journal.firstEventSeq()) || position.eventSeq() > journal.lastEventSeq())
        {
            return false;
        }
        try (EventJournal.Reader reader = journal.reader())
        {
            final SettlementEvent event = reader.seek(position.eventSeq()) ? reader.next() : null;
            return null != event && position.equals(SinkPosition.after(event));
        }
    }

    /** Reads the journal, or the nodes while the journal starts after the cursor. Single-threaded. */
    public final class Cursor implements AutoCloseable
    {
        private final boolean usesJournal;
        private SinkPosition position;
        private EventJournal.Reader reader;
        private ArchiveEventReader recorded;
        private boolean isChainProven;
        private long failingSinceNs;

        private Cursor(final SinkPosition position, final boolean usesJournal)
        {
            this.usesJournal = usesJournal;
            this.position = position;
        }

        /**
         * Returns the next event, or null if it is not available yet.
         *
         * @throws SinkHaltedException if the event does not follow from the start position.
         */
        public SettlementEvent next() throws Exception
        {
            final long firstSeq = usesJournal ? journal.firstEventSeq() : 0;
            final SettlementEvent event = 0 == firstSeq || position.eventSeq() + 1 < firstSeq ?
                fromNodes() : fromJournal();
            if (null != event)
            {
                if (!isChainProven)
                {
                    ChainChecker.requireSuccessor(position, event);
                    isChainProven = true;
                }
                position = SinkPosition.after(event);
                failingSinceNs = 0;
            }
            return event;
        }

        private SettlementEvent fromNodes() throws Exception
        {
            if (null == recorded)
            {
                close();
                recorded = new ArchiveEventReader(recording, position);
            }
            return recorded.next();
        }

        private SettlementEvent fromJournal()
        {
            if (position.eventSeq() >= journal.lastEventSeq())
            {
                return null;
            }
            try
            {
                if (null == reader || !reader.isCurrent())
                {
                    close();
                    reader = journal.reader();
                    require(reader.seek(position.eventSeq() + 1));
                }
                final SettlementEvent event = reader.next();
                require(null != event && event.eventSeq() == position.eventSeq() + 1);
                return event;
            }
            catch (final JournalDamagedException ex)
            {
                close();
                failingSinceNs = 0 == failingSinceNs ? System.nanoTime() : failingSinceNs;
                if (System.nanoTime() - failingSinceNs > DAMAGE_TIMEOUT_NS)
                {
                    failingSinceNs = 0;
                    journalDamaged.accept(ex.getMessage());
                }
                return null;
            }
        }

        private void require(final boolean isRead)
        {
            if (!isRead)
            {
                throw new JournalDamagedException("event " + (position.eventSeq() + 1) + " cannot be read");
            }
        }

        @Override
        public void close()
        {
            CloseHelper.quietCloseAll(reader, recorded);
            reader = null;
            recorded = null;
            isChainProven = false;
        }
    }
}
