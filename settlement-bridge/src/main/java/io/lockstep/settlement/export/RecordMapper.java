package io.lockstep.settlement.export;

import java.util.function.Consumer;

/**
 * Converts events to export records. It receives every event from event 1, because an order's later events do not
 * repeat its terms.
 */
interface RecordMapper
{
    /** Passes the event's records to {@code target}, one line each. */
    void onEvent(RecordedEvent event, Consumer<String> target);
}
