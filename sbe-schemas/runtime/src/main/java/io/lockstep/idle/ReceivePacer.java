package io.lockstep.idle;

/** Paces the batches in which a media driver receives a stream. The thread that runs the driver calls it. */
@FunctionalInterface
public interface ReceivePacer
{
    /** The time between this batch and the next; 0 to receive each datagram at once. */
    long intervalNs();

    /** Whether earlier datagrams are still being processed, so that even a single new one overlaps with them. */
    default boolean isConsumerBusy()
    {
        return false;
    }
}
