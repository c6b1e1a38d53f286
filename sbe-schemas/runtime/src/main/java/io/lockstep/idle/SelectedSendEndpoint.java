package io.lockstep.idle;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import org.agrona.BitUtil;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A publication's UDP endpoint that wakes the driver through its selector for status messages and NAKs.
 * <p>
 * Aeron joins frames up to the MTU of their stream. Recorded events, snapshots and the archive's control streams have
 * Aeron's default MTU, whatever the driver's is. If the driver's is smaller, this endpoint therefore splits datagrams
 * between frames, so that IP need not fragment them.
 */
public class SelectedSendEndpoint extends SendChannelEndpoint
{
    private final WakeupGroup group;
    private final SocketReadiness readiness = new SocketReadiness();
    private final int maxDatagramBytes;

    public SelectedSendEndpoint(
        final UdpChannel channel,
        final AtomicCounter status,
        final MediaDriver.Context context,
        final WakeupGroup group)
    {
        super(channel, status, context);
        this.group = group;
        maxDatagramBytes =
            context.mtuLength() < Configuration.MTU_LENGTH_DEFAULT ? context.mtuLength() : Integer.MAX_VALUE;
    }

    @Override
    public void openChannel()
    {
        super.openChannel();
        readiness.watch(group.driver(), receiveDatagramChannel());
    }

    @Override
    public int send(final ByteBuffer buffer)
    {
        return buffer.remaining() <= maxDatagramBytes ? super.send(buffer) : sendInParts(buffer);
    }

    /** After a short send Aeron repeats the whole datagram, and the receiver ignores the frames that it has. */
    private int sendInParts(final ByteBuffer buffer)
    {
        final int end = buffer.limit();
        int sentBytes = 0;
        int partStart = buffer.position();
        while (partStart < end)
        {
            buffer.limit(end);
            int partEnd = frameEnd(buffer, partStart);
            while (partEnd < end && frameEnd(buffer, partEnd) - partStart <= maxDatagramBytes)
            {
                partEnd = frameEnd(buffer, partEnd);
            }
            sentBytes += super.send(buffer.limit(partEnd).position(partStart));
            partStart = partEnd;
        }
        return sentBytes;
    }

    /** A padding frame ends with the datagram, because only its header is sent. */
    private static int frameEnd(final ByteBuffer buffer, final int frameStart)
    {
        final int word = buffer.getInt(frameStart);
        final int frameLength = ByteOrder.LITTLE_ENDIAN == buffer.order() ? word : Integer.reverseBytes(word);
        return Math.min(buffer.limit(), frameStart + BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT));
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        return readiness.take() ? super.receive(buffer) : null;
    }
}
