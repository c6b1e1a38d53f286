package io.lockstep.service;

/**
 * The stream that events are written to, outside of the heap.
 */
interface EventChannel
{
    /**
     * Claim space for the next event. This waits without a time limit. The caller must fill the space and then call
     * {@link #commit}.
     *
     * @param endPosition of the stream after the event.
     * @param length      of the event in bytes.
     * @return address of the space.
     * @throws org.agrona.concurrent.AgentTerminationException when the stream is no longer recorded.
     */
    long claim(long endPosition, int length);

    /** The event that was claimed last is complete. */
    void commit();
}
