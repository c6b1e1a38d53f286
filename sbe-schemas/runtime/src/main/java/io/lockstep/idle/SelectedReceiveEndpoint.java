package io.lockstep.idle;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** A subscription's UDP endpoint that wakes the driver through its selector, and then the stream's consumers. */
public class SelectedReceiveEndpoint extends ReceiveChannelEndpoint
{
    private final WakeupGroup group;
    private final SocketReadiness readiness = new SocketReadiness();

    public SelectedReceiveEndpoint(
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context,
        final WakeupGroup group)
    {
        super(channel, dispatcher, status, context);
        this.group = group;
    }

    @Override
    public void openChannel()
    {
        super.openChannel();
        readiness.watch(group.driver(), receiveDatagramChannel());
    }

    /**
     * Registers a destination's socket with the driver's selector too. A follower that had to catch up receives the log
     * through such a socket from then on.
     */
    @Override
    public int addDestination(final ReceiveDestinationTransport transport)
    {
        group.driver().register(transport.receiveDatagramChannel(), () -> {});
        return super.addDestination(transport);
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        return readiness.take() ? super.receive(buffer) : null;
    }

    @Override
    public void onSetupMessage(
        final SetupFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress srcAddress,
        final int transportIndex)
    {
        super.onSetupMessage(header, buffer, length, srcAddress, transportIndex);
        group.startPolling();
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress srcAddress,
        final int transportIndex)
    {
        final int received = super.onDataPacket(header, buffer, length, srcAddress, transportIndex);
        group.driver().onReceived(length);
        if (!DataHeaderFlyweight.isHeartbeat(buffer, length))
        {
            group.coalescer().onDatagram(readiness, header.streamId());
        }
        else if (DataHeaderFlyweight.isEndOfStream(buffer))
        {
            group.startPolling();
        }
        return received;
    }
}
