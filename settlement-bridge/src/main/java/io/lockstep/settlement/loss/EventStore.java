package io.lockstep.settlement.loss;

import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.function.Predicate;

/** A surviving copy of events, byte for byte. It holds one history, but perhaps only parts of it. */
interface EventStore
{
    String name();

    /** The last event; {@link SinkPosition#EMPTY} if there is none. */
    SinkPosition last();

    /** Passes the events from {@code fromSeq} on to the handler, in order, until it returns false. */
    void read(long fromSeq, Predicate<SettlementEvent> handler);

    /** Returns the first event from {@code fromSeq} on, or null. */
    default SettlementEvent first(final long fromSeq)
    {
        final SettlementEvent[] found = new SettlementEvent[1];
        read(fromSeq, (event) ->
        {
            found[0] = event;
            return false;
        });
        return found[0];
    }
}
