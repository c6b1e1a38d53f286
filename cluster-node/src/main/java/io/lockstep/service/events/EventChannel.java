package io.lockstep.service.events;

/** The off-heap stream to which events are written. */
public interface EventChannel
{
    /**
     * Claims space for the next event, blocking without a timeout. The caller must fill it and call {@link #commit}.
     *
     * @param endPosition the stream position after the event.
     * @param length the event's length in bytes.
     * @return the address of the space.
     * @throws org.agrona.concurrent.AgentTerminationException if the stream is no longer recorded.
     */
    long claim(long endPosition, int length);

    /** Commits the last claimed event. */
    void commit();
}
