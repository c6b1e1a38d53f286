package io.lockstep.sbe;

/** The limits of the public feed. Its messages are in {@code feed-protocol.xml}. */
public final class FeedProtocol
{
    /** With the headers of Aeron, UDP and IP, a packet fits the 1,420 bytes of a WireGuard tunnel. */
    public static final int MAX_PACKET_LENGTH = 1344;

    private FeedProtocol()
    {
    }
}
