package io.lockstep.aeronpatch;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.StandbySnapshotDecoder;
import io.aeron.driver.Configuration;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.idle.SelectedReceiveEndpoint;
import io.lockstep.idle.WakeupGroup;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteOrder;

/**
 * A receive endpoint that drops datagrams in which a frame or a request declares more bytes than it contains. Aeron
 * checks neither length. Aeron Cluster and Aeron Archive allocate a buffer of the declared length before they
 * authenticate the sender, so a declared length of 2 GB would kill the node.
 * <p>
 * On request streams it also drops padding frames that no real message could have caused, because the driver zeroes the
 * whole length that a padding frame's header declares.
 */
public final class DatagramLengthFilter extends SelectedReceiveEndpoint
{
    /**
     * The longest padding that a real message can cause. The log takes messages of up to 2 MiB, and at the smallest MTU
     * the frame headers double their length.
     */
    static final int MAX_PADDING_LENGTH = 4 * 1024 * 1024;

    private static final int INGRESS_STREAM_ID = AeronCluster.Configuration.ingressStreamId();
    private static final int CONSENSUS_STREAM_ID = ConsensusModule.Configuration.consensusStreamId();
    private static final int ARCHIVE_STREAM_ID = AeronArchive.Configuration.controlStreamId();
    private static final int FRAME_ALIGNMENT = 32;
    private static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;
    private static final long UNSIGNED = 0xFFFF_FFFFL;
    private static final int BEGIN = DataHeaderFlyweight.BEGIN_FLAG;
    private static final int WHOLE = DataHeaderFlyweight.BEGIN_AND_END_FLAGS;

    private final CanvassPositionLimiter canvassLimiter;
    private final boolean isFollowersLog;

    public DatagramLengthFilter(
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter statusIndicator,
        final MediaDriver.Context context,
        final WakeupGroup wakeupGroup,
        final CanvassPositionLimiter canvassLimiter)
    {
        super(channel, dispatcher, statusIndicator, context, wakeupGroup);
        this.canvassLimiter = canvassLimiter;
        isFollowersLog = CatchUpRevocationFilter.appliesTo(channel);
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress srcAddress,
        final int transportIndex)
    {
        if (!isSound(header.streamId(), buffer, length) ||
            isFollowersLog && CatchUpRevocationFilter.drops(buffer, length))
        {
            return 0;
        }
        if (CONSENSUS_STREAM_ID == header.streamId())
        {
            canvassLimiter.correct(buffer, length);
        }
        return super.onDataPacket(header, buffer, length, srcAddress, transportIndex);
    }

    /** Whether a datagram is a heartbeat, or consists of complete frames whose requests have valid lengths. */
    static boolean isSound(final int streamId, final DirectBuffer buffer, final int length)
    {
        if (length < HEADER_LENGTH)
        {
            return false;
        }
        final int termOffset = buffer.getInt(DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
        if (termOffset < 0 || 0 != termOffset % FRAME_ALIGNMENT)
        {
            return false;
        }
        if (HEADER_LENGTH == length && 0 == buffer.getInt(0))
        {
            return true;
        }
        final boolean hasRequests =
            INGRESS_STREAM_ID == streamId || CONSENSUS_STREAM_ID == streamId || ARCHIVE_STREAM_ID == streamId;
        int frame = 0;
        while (frame < length)
        {
            final int remaining = length - frame;
            final int frameLength = remaining < HEADER_LENGTH ? 0 : buffer.getInt(frame, ByteOrder.LITTLE_ENDIAN);
            if (frameLength < HEADER_LENGTH)
            {
                return false;
            }
            final boolean isPadding = DataHeaderFlyweight.HDR_TYPE_PAD ==
                unsignedShort(buffer, frame + DataHeaderFlyweight.TYPE_FIELD_OFFSET);
            if (frameLength > remaining)
            {
                // Only the header of a padding frame is sent.
                return isPadding && (hasRequests ?
                    isCausedByMessage((long)termOffset + frame, frameLength) :
                    frameLength <= LogBufferDescriptor.TERM_MAX_LENGTH);
            }
            final int flags = buffer.getByte(frame + DataHeaderFlyweight.FLAGS_FIELD_OFFSET);
            if (hasRequests && 0 != (flags & BEGIN) && !(isPadding && HEADER_LENGTH == frameLength) &&
                !isSound(streamId, flags, buffer, frame + HEADER_LENGTH, frame + frameLength))
            {
                return false;
            }
            frame += BitUtil.align(frameLength, FRAME_ALIGNMENT);
        }
        return true;
    }

    /** Padding replaces an aborted claim, or a message that did not fit into the rest of its term. */
    private static boolean isCausedByMessage(final long termOffset, final int paddingLength)
    {
        final long end = termOffset + paddingLength;
        // A message takes at most an eighth of a term, or a quarter with its frame headers. Padding at the end of a
        // term ends at the term length, which is a power of two.
        return paddingLength <= Configuration.MAX_UDP_PAYLOAD_LENGTH ||
            1 == Long.bitCount(end) && paddingLength <= Math.min(end / 4, MAX_PADDING_LENGTH);
    }

    private static boolean isSound(
        final int streamId, final int flags, final DirectBuffer buffer, final int begin, final int end)
    {
        if (begin + MessageHeaderDecoder.ENCODED_LENGTH > end)
        {
            // A decoder would read the rest of the header from the next frame.
            return false;
        }
        final boolean isArchive = ARCHIVE_STREAM_ID == streamId;
        final int templateId = unsignedShort(buffer, begin + MessageHeaderDecoder.templateIdEncodingOffset());
        int unreadFields = (isArchive ? VarDataFieldTable.ARCHIVE : VarDataFieldTable.CLUSTER)
            .count(templateId, unsignedShort(buffer, begin + MessageHeaderDecoder.versionEncodingOffset()));
        if (!isArchive && 0 == unreadFields)
        {
            // A standby node's request has lengths inside a repeating group. Lockstep has no standby nodes.
            return StandbySnapshotDecoder.TEMPLATE_ID != templateId;
        }
        if (WHOLE != (flags & WHOLE))
        {
            return false;
        }
        long next = begin + MessageHeaderDecoder.ENCODED_LENGTH +
            unsignedShort(buffer, begin + MessageHeaderDecoder.blockLengthEncodingOffset());
        while (next + Integer.BYTES <= end)
        {
            next += Integer.BYTES + (buffer.getInt((int)next, ByteOrder.LITTLE_ENDIAN) & UNSIGNED);
            unreadFields--;
        }
        // If the request omits a field's length, the decoder reads it from the bytes after the message: first the
        // alignment padding, then the next frame. An omitted length must therefore lie within the padding and read as
        // zero.
        final int alignedEnd = BitUtil.align(end, FRAME_ALIGNMENT);
        return next == end && end + unreadFields * Integer.BYTES <= alignedEnd && isZero(buffer, end, alignedEnd);
    }

    private static boolean isZero(final DirectBuffer buffer, final int begin, final int end)
    {
        for (int i = begin; i < Math.min(end, buffer.capacity()); i++)
        {
            if (0 != buffer.getByte(i))
            {
                return false;
            }
        }
        return true;
    }

    private static int unsignedShort(final DirectBuffer buffer, final int offset)
    {
        return Short.toUnsignedInt(buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN));
    }
}
