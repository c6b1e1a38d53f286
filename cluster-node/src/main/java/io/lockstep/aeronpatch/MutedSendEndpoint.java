package io.lockstep.aeronpatch;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import org.agrona.concurrent.status.AtomicCounter;

import java.nio.ByteBuffer;

/**
 * Drops every datagram. A backup names the response channels of clients that may still be connected to the original
 * cluster, and a leader that runs on a copy would send them replies and close their sessions.
 */
public final class MutedSendEndpoint extends SendChannelEndpoint
{
    public MutedSendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context)
    {
        super(channel, status, context);
    }

    @Override
    public int send(final ByteBuffer buffer)
    {
        return buffer.remaining();
    }
}
