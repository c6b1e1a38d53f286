package io.lockstep.idle;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** A publication's UDP endpoint that wakes the driver through its selector for status messages and NAKs. */
public class SelectedSendEndpoint extends SendChannelEndpoint
{
    private final WakeupGroup group;
    private final SocketReadiness readiness = new SocketReadiness();

    public SelectedSendEndpoint(
        final UdpChannel channel,
        final AtomicCounter status,
        final MediaDriver.Context context,
        final WakeupGroup group)
    {
        super(channel, status, context);
        this.group = group;
    }

    @Override
    public void openChannel()
    {
        super.openChannel();
        readiness.watch(group.driver(), receiveDatagramChannel());
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        return readiness.take() ? super.receive(buffer) : null;
    }
}
