package io.lockstep.settlement.journal;

import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.DirectBuffer;

import java.io.IOException;

/** Consecutive events of the journal. The oldest may be evicted at any time. One thread appends. */
interface Generation
{
    /** A position in the events. Its methods may fail in any way if the event is evicted meanwhile. */
    interface Cursor extends AutoCloseable
    {
        /** Returns false if the generation lacks the event. */
        boolean seek(long eventSeq);

        /** Returns the next event, or null if there is none. */
        SettlementEvent read();

        @Override
        void close();
    }

    /** Returns 0 if there is no event. The value is raised before the earlier events are evicted. */
    long firstEventSeq();

    /** Returns the disk space that the events take. */
    long diskBytes();

    /** @throws IOException if there is no room for the event. */
    void append(DirectBuffer buffer, int offset, int length, long eventSeq, long endPosition, long chainId)
        throws IOException;

    /** Returns a cursor before the first event, or null if the generation is closed and has no cursor left. */
    Cursor cursor();

    /** Open cursors stay usable. */
    void close();
}
