package io.lockstep.settlement.sink;

import io.lockstep.settlement.source.SettlementEvent;

import java.util.List;

/**
 * Writes events, in order, to a store that also records the sink's position. Called by one thread.
 * <p>
 * After any exception but {@link SinkHaltedException}, the caller closes the sink, reopens it, and resumes from the
 * position that {@link #open()} returns.
 */
public interface EventSink extends AutoCloseable
{
    /** Notified when events become durable: in order, on any thread, and never after the sink has closed. */
    interface Listener
    {
        /** For callers that block until the events are durable. */
        Listener NONE = (last, events) ->
        {
        };

        /** Reports that the next {@code events} events, ending with {@code last}, are durable. */
        void onDurable(SettlementEvent last, int events);
    }

    /** Returns the sink's name in the status page and in metrics. */
    String name();

    /** Offers the events, before the sink first opens, to a sink that reads them again in the background. */
    default void rereadFrom(final EventFeed feed)
    {
    }

    /**
     * Returns whether parts of the store trail {@link #append} at their own pace. Such a sink has no appended batch in
     * flight, calls no {@link Listener}, and sets the position in its status by itself.
     */
    default boolean hasProjections()
    {
        return false;
    }

    /** Returns whether an operator's command for a projection is pending, which the next {@link #open} carries out. */
    default boolean isReopenRequested()
    {
        return false;
    }

    /** Announces a reset: the events after this position follow again. */
    default void rewind(final SinkPosition position) throws Exception
    {
    }

    /** As {@link #skip}, for an event that was appended, and at which a projection has halted. */
    default void skipInProjections(final long eventSeq, final String reason) throws Exception
    {
    }

    /**
     * Connects, creates missing topics or tables, and acquires the writer lease unless another bridge holds it.
     *
     * @return the store's position.
     */
    SinkPosition open() throws Exception;

    /**
     * Returns the last event of which the store holds anything, which may lie beyond the position to resume from. It
     * changes nothing in the store, and works while the sink is closed too.
     */
    default SinkPosition furthest() throws Exception
    {
        return SinkPosition.EMPTY;
    }

    /** Returns the name of the bridge that holds the writer lease, or null if this sink holds it. */
    default String otherWriter()
    {
        return null;
    }

    /**
     * Tries again to acquire the writer lease while another bridge holds it.
     *
     * @return the store's position.
     */
    default SinkPosition tryAcquireLease() throws Exception
    {
        return open();
    }

    /**
     * Writes events and blocks until the store has acknowledged all of them.
     *
     * @param batch consecutive events that continue from the sink's position; not empty.
     * @throws Exception when some events may not be durable.
     */
    void write(List<SettlementEvent> batch) throws Exception;

    /**
     * As {@link #write}, but it may return before the events are durable. A failure may then be thrown by any later
     * call. The caller may reuse the list.
     */
    default void append(final List<SettlementEvent> batch, final Listener listener) throws Exception
    {
        write(batch);
        listener.onDurable(batch.getLast(), batch.size());
    }

    /** Blocks until all appended events are durable. */
    default void flush() throws Exception
    {
    }

    /**
     * Returns the minimum time between the starts of two batches, for stores that are cheaper with fewer, larger
     * batches. There is no wait after a full batch. Nor does the first event after an idle period wait, because the
     * interval has already elapsed.
     */
    default long batchIntervalNs()
    {
        return 0;
    }

    /**
     * Checks the store's health and renews the writer lease. Called about once a second, even without events. On
     * standby, it only returns the position.
     *
     * @return the position that survives a crash of the store; never beyond the acknowledged position.
     * @throws Exception when the store may have lost acknowledged writes, or another bridge has taken the lease.
     */
    SinkPosition check() throws Exception;

    /**
     * Writes a durable marker in place of an event that the operator has chosen to skip.
     *
     * @param event the next event after the sink's position.
     */
    void skip(SettlementEvent event, String reason) throws Exception;

    /**
     * Deletes the store's contents for a rebuild. The sink is closed before and after the call.
     *
     * @param what the topics to delete, or empty for everything.
     */
    void wipe(String what) throws Exception;

    /**
     * Removes a lost history from the store, so that the sink continues with the cluster's. It is idempotent. The sink
     * is closed before and after the call.
     *
     * @param next the cluster's first event after the fork.
     * @throws UndoRejectedException if the store must be rebuilt instead.
     */
    default void undo(final Fork fork, final SettlementEvent next) throws Exception
    {
        throw new UndoRejectedException("this store has no undo");
    }

    /** Returns a recent event after which the store can begin again; {@link SinkPosition#EMPTY} if there is none. */
    default SinkPosition recentPosition()
    {
        return SinkPosition.EMPTY;
    }

    /** Moves {@link #recentPosition} back to the last event that a lost history shares, if it lies beyond that. */
    default void cutRecentBackTo(final SinkPosition fork)
    {
    }

    /**
     * As {@link #wipe}, but the store then begins after {@link #recentPosition}. It is idempotent.
     *
     * @throws UndoRejectedException if it must not, and has changed nothing.
     */
    default void wipeToRecent() throws Exception
    {
        throw new UnsupportedOperationException(name() + " has no recent position");
    }

    /** Forgets the causes of a halt that the sink keeps until an operator resumes it. */
    default void resume()
    {
    }

    /** Closes the connections; the sink may be reopened. Never blocks for long and never throws. */
    @Override
    void close();
}
