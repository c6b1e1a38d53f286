package io.lockstep.settlement;

import java.util.List;

/**
 * A store that takes events in order and keeps its own position. Called by one thread.
 * <p>
 * Any exception but {@link SinkHaltedException} means "close, open, go on from the position that open returns".
 */
public interface EventSink extends AutoCloseable
{
    /** Learns that events are durable: in order, on any thread, and not after the sink was closed. */
    interface Listener
    {
        /** For a caller that waits. */
        Listener NONE = (last, events) ->
        {
        };

        /** So many more events are durable, up to this one. */
        void onDurable(SettlementEvent last, int events);
    }

    /**
     * @return short name, as in the status.
     */
    String name();

    /**
     * Connect, prepare what is missing, become the writer unless there is another, and read the position.
     *
     * @return what the store holds.
     * @throws Exception when the store cannot be reached or refuses.
     */
    SinkPosition open() throws Exception;

    /**
     * @return who writes to the store instead of this sink; null when this one does.
     */
    default String otherWriter()
    {
        return null;
    }

    /**
     * Try again to become the writer, after {@link #otherWriter()} has named another.
     *
     * @return what the store holds.
     * @throws Exception when the store cannot be reached or refuses.
     */
    default SinkPosition takeTurn() throws Exception
    {
        return open();
    }

    /**
     * Make events durable. Returns when the store has acknowledged all of them.
     *
     * @param batch events in order, the first follows the position; not empty.
     * @throws Exception when it is not known that all are durable.
     */
    void write(List<SettlementEvent> batch) throws Exception;

    /**
     * As {@link #write}, but it may return before the events are durable. A failure may then be thrown by any later
     * call. The caller may reuse the list.
     */
    default void append(final List<SettlementEvent> batch, final Listener listener) throws Exception
    {
        write(batch);
        listener.onDurable(batch.get(batch.size() - 1), batch.size());
    }

    /** Returns when all appended events are durable. */
    default void flush() throws Exception
    {
    }

    /**
     * A store that is cheaper with few large batches may ask for time in which events gather. It is not waited for when
     * a batch was full, nor after a pause.
     *
     * @return least time from the begin of one batch to that of the next, nanoseconds.
     */
    default long batchIntervalNs()
    {
        return 0;
    }

    /**
     * Look after what was written, and go on being the writer. Called about once a second, whether or not there are
     * events. While another bridge writes, only the answer counts.
     *
     * @return position that the store will still hold after it has crashed: at most what it acknowledged.
     * @throws Exception when the store may have lost what it acknowledged, or another has become the writer.
     */
    SinkPosition check() throws Exception;

    /**
     * Keep a record that an event was left out, in its place.
     *
     * @param event  that follows the position.
     * @param reason of the operator.
     * @throws Exception when it is not known that the record is durable.
     */
    void skip(SettlementEvent event, String reason) throws Exception;

    /**
     * Delete what the store holds, so that it is filled again. The sink is closed before and after.
     *
     * @param what parts of it, or empty for all.
     * @throws Exception when it is not known that they are deleted.
     */
    void wipe(String what) throws Exception;

    /**
     * Let go of connections; may be opened again. Never blocks for long and never throws.
     */
    @Override
    void close();
}
