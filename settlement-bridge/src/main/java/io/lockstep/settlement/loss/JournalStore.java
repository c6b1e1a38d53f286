package io.lockstep.settlement.loss;

import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.journal.JournalDamagedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;

import java.nio.file.Path;
import java.util.function.Predicate;

/** One generation of a bridge's journal, up to its first damaged event. Single-threaded. */
final class JournalStore implements EventStore, AutoCloseable
{
    private final Path folder;
    private final EventJournal journal;
    private long firstSeq;
    private SinkPosition last = SinkPosition.EMPTY;
    private String damage = "";

    JournalStore(final Path folder)
    {
        this.folder = folder;
        journal = EventJournal.inspect(folder);
        try (EventJournal.Reader reader = journal.reader())
        {
            for (SettlementEvent event = reader.next(); null != event; event = reader.next())
            {
                firstSeq = 0 == firstSeq ? event.eventSeq() : firstSeq;
                last = SinkPosition.after(event);
            }
        }
        catch (final RuntimeException ex)
        {
            // Chronicle reports some damage with exceptions of its own.
            damage = ex instanceof JournalDamagedException ? ex.getMessage() : ex.toString();
        }
    }

    /** Why the events after the last one cannot be read, or an empty string. */
    String damage()
    {
        return damage;
    }

    @Override
    public String name()
    {
        return "journal " + folder;
    }

    @Override
    public SinkPosition last()
    {
        return last;
    }

    @Override
    public void read(final long fromSeq, final Predicate<SettlementEvent> handler)
    {
        if (0 == firstSeq || fromSeq > last.eventSeq())
        {
            return;
        }
        try (EventJournal.Reader reader = journal.reader())
        {
            // Do not seek in a damaged journal: a seek starts at the newest file, which may be the damaged one.
            if (damage.isEmpty() && fromSeq > firstSeq && !reader.seek(fromSeq))
            {
                throw new LossException(name() + " no longer has event " + fromSeq + "; stop the bridge and try again");
            }
            SettlementEvent event;
            do
            {
                event = reader.next();
            }
            while (null != event && (event.eventSeq() < fromSeq || handler.test(event)) &&
                event.eventSeq() < last.eventSeq());
        }
    }

    @Override
    public void close()
    {
        journal.close();
    }
}
