package io.lockstep.client;

import org.agrona.DirectBuffer;

/**
 * Receives the recorded events from an {@link EventTail}: verified, in order, and without gaps or duplicates. It is
 * called on the thread that polls the tail.
 * <p>
 * An exception propagates out of {@link EventTail#poll(int)}, and the next poll delivers the same event again.
 */
@FunctionalInterface
public interface EventHandler
{
    /**
     * Handles the next event.
     *
     * @param buffer holds the event; valid only during the call.
     * @param offset of the event's SBE message header.
     * @param length in bytes, including the message header and the chain hash.
     * @param eventSeq the event's sequence number.
     * @param endPosition the stream position after the event.
     * @param chainHash the event's chain hash, unsigned.
     */
    void onEvent(DirectBuffer buffer, int offset, int length, long eventSeq, long endPosition, long chainHash);
}
