package io.lockstep.service;

import io.aeron.cluster.service.Cluster;

/**
 * An event stream that is recorded, and may have been before.
 */
interface RecordedChannel extends EventChannel, AutoCloseable
{
    /** Opens the stream that the service writes to. */
    @FunctionalInterface
    interface Source
    {
        /**
         * @param cluster       that the service runs in.
         * @param eventPosition position of the stream that belongs to the state.
         * @return the stream, ready for events.
         */
        RecordedChannel open(Cluster cluster, long eventPosition);
    }

    /** The end of what was recorded before this start. */
    RecordedTail tail();

    /**
     * Publish events that were gathered. The service calls this between the entries of the log.
     *
     * @param nowNs by a clock that only goes forward.
     * @return 0 when there was nothing to do.
     */
    default int publish(final long nowNs)
    {
        return 0;
    }

    /** Whether {@link #publish} has held events back. */
    default boolean hasUnpublished()
    {
        return false;
    }

    /** Wait until the stream is recorded up to a position. */
    void awaitRecorded(long position);

    @Override
    void close();
}
