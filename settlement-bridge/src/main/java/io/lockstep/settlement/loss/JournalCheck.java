package io.lockstep.settlement.loss;

import io.lockstep.settlement.journal.EventJournal;

import java.nio.file.Path;

/** Tells the launcher whether a journal goes beyond a position of the event stream. It needs no running node. */
public final class JournalCheck
{
    private static final int EXIT_AHEAD = 3;

    private JournalCheck()
    {
    }

    /**
     * Exits with 3 if the journal has a later event, otherwise with 0.
     *
     * @param args the journal's directory, and the position.
     */
    public static void main(final String[] args)
    {
        boolean isAhead = false;
        for (final Path folder : EventJournal.generations(Path.of(args[0])))
        {
            try (JournalStore journal = new JournalStore(folder))
            {
                isAhead |= journal.last().checkpoint().position() > Long.parseLong(args[1]);
            }
        }
        System.exit(isAhead ? EXIT_AHEAD : 0);
    }
}
