package io.lockstep.service.events;

import io.aeron.cluster.service.Cluster;

/** An event stream that is recorded, possibly continuing an earlier recording. */
public interface RecordedEventChannel extends EventChannel, AutoCloseable
{
    /** Opens the stream that the service writes to. */
    @FunctionalInterface
    interface Source
    {
        /** @param eventPosition the stream position of the restored state. */
        RecordedEventChannel open(Cluster cluster, long eventPosition);
    }

    /** The end of the recording as it was at start-up. */
    RecordedTail tail();

    /**
     * Publishes batched events. The service calls this between log entries.
     *
     * @param nowNs monotonic time.
     * @return 0 if there was no work.
     */
    default int publish(final long nowNs)
    {
        return 0;
    }

    /** Whether batched events still await {@link #publish}. */
    default boolean hasUnpublished()
    {
        return false;
    }

    /** Blocks until the stream is recorded up to this position. */
    void awaitRecorded(long position);

    @Override
    void close();
}
