package io.lockstep.idle;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A subscription's UDP endpoint that wakes the driver through its selector, and then the stream's consumers.
 * <p>
 * Aeron reads one datagram from a socket in each duty cycle, and each cycle visits every image. With hundreds of
 * senders, their heartbeats alone would overflow the socket. So the batch size grows with the image count.
 */
public class SelectedReceiveEndpoint extends ReceiveChannelEndpoint
{
    private static final int IMAGES_PER_EXTRA_DATAGRAM = 8;

    private final WakeupGroup group;
    private final SocketReadiness readiness = new SocketReadiness();
    private final AtomicInteger imageCount = new AtomicInteger();
    private final AtomicCounter bytesReceived;
    private final UnsafeBuffer datagram = new UnsafeBuffer();
    private final DataHeaderFlyweight dataHeader = new DataHeaderFlyweight();
    /** Aeron does not count an extra datagram as work, so the driver's sleeper must not count it either. */
    private boolean isExtraDatagram;

    public SelectedReceiveEndpoint(
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context,
        final WakeupGroup group)
    {
        super(channel, dispatcher, status, context);
        this.group = group;
        bytesReceived = context.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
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
    public void incRefImages()
    {
        super.incRefImages();
        imageCount.incrementAndGet();
    }

    @Override
    public void decRefImages()
    {
        super.decRefImages();
        imageCount.decrementAndGet();
    }

    /** Dispatches the extra datagrams itself, and leaves the last one to Aeron. */
    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        if (!readiness.take())
        {
            return null;
        }
        int extraCount = imageCount.get() / IMAGES_PER_EXTRA_DATAGRAM;
        InetSocketAddress source = super.receive(buffer);
        while (null != source && extraCount-- > 0 && isData(buffer))
        {
            dispatchExtra(buffer.position(), source);
            source = super.receive(buffer);
        }
        return source;
    }

    /** Setup frames are left to Aeron. Each creates a log buffer, so a burst of them would delay the Raft heartbeat. */
    private boolean isData(final ByteBuffer buffer)
    {
        datagram.wrap(buffer);
        return buffer.position() >= DataHeaderFlyweight.HEADER_LENGTH &&
            HeaderFlyweight.CURRENT_VERSION == FrameDescriptor.frameVersion(datagram, 0) &&
            HeaderFlyweight.HDR_TYPE_DATA == FrameDescriptor.frameType(datagram, 0);
    }

    private void dispatchExtra(final int length, final InetSocketAddress source)
    {
        bytesReceived.getAndAddRelease(length);
        dataHeader.wrap(datagram);
        isExtraDatagram = true;
        try
        {
            onDataPacket(dataHeader, datagram, length, source, 0);
        }
        finally
        {
            isExtraDatagram = false;
        }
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
        group.driver().onReceived(isExtraDatagram ? 0 : length);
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
