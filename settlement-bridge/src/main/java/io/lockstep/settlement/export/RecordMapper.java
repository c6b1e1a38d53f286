package io.lockstep.settlement.export;

import java.util.function.Consumer;

/**
 * Converts events to export records. It needs every event from event 1, or a checkpoint of its fields, because an
 * order's later events do not repeat its terms.
 */
interface RecordMapper
{
    /** Passes the event's records to {@code target}, one line each. */
    void onEvent(RecordedEvent event, Consumer<String> target);
}
