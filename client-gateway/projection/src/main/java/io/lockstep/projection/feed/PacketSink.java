package io.lockstep.projection.feed;

import org.agrona.DirectBuffer;

/** Receives the packets of a {@link FeedTranslator}. */
@FunctionalInterface
public interface PacketSink
{
    /** The buffer is valid during the call only. */
    void onPacket(DirectBuffer buffer, int offset, int length);
}
