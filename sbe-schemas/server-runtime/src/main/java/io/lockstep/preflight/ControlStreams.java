package io.lockstep.preflight;

import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.lockstep.net.UdpSettings;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The request and response streams of one short conversation with an archive, on two plain sockets. A media driver
 * would need threads and a directory in shared memory, which a killed process leaves behind, and it hides whether a
 * datagram arrived. Each stream has a few short messages, so recovery from loss is to repeat all of it.
 */
final class ControlStreams implements AutoCloseable
{
    static final int MAX_MESSAGE_BYTES = 512;

    private static final int MTU_BYTES = UdpSettings.MIN_DATAGRAM_BYTES;
    private static final int HEADER_BYTES = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int STREAM_ID = AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT;
    private static final int RESEND_INTERVAL_MS = 20;

    private final int sessionId = ThreadLocalRandom.current().nextInt();
    /** Random, so that datagrams which a node still sends to an earlier user of the port are ignored. */
    private final int replyStreamId = ThreadLocalRandom.current().nextInt(1 << 16, Integer.MAX_VALUE);
    /** Each request has its own datagram, because a receiver drops a datagram whose first frame it already has. */
    private final List<DatagramPacket> requests = new ArrayList<>();
    private final InetSocketAddress archive;
    private final DatagramSocket receiver;
    private final DatagramSocket sender;
    private int requestBytes;
    private long resendAtNs = System.nanoTime();
    /** Null until the archive has opened its response stream. */
    private SetupFlyweight replySetup;
    private SocketAddress replySource;

    ControlStreams(final InetSocketAddress archive, final InetSocketAddress replyAddress) throws IOException
    {
        this.archive = archive;
        receiver = new DatagramSocket(replyAddress);
        try
        {
            receiver.setSoTimeout(RESEND_INTERVAL_MS);
            sender = new DatagramSocket();
        }
        catch (final IOException ex)
        {
            receiver.close();
            throw ex;
        }
    }

    int replyStreamId()
    {
        return replyStreamId;
    }

    String replyChannel()
    {
        final String address = receiver.getLocalAddress().getHostAddress();
        return "aeron:udp?term-length=64k|endpoint=" +
            (receiver.getLocalAddress() instanceof Inet6Address ? "[" + address + "]" : address) + ":" +
            receiver.getLocalPort();
    }

    boolean hasReply()
    {
        return null != replySetup;
    }

    /** Appends a request, which the next poll sends. */
    void offer(final DirectBuffer message, final int length)
    {
        final DataHeaderFlyweight frame = nextFrame(length, DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
        frame.frameLength(HEADER_BYTES + length).putBytes(HEADER_BYTES, message, 0, length);
        requests.add(new DatagramPacket(frame.byteArray(), frame.capacity(), archive));
        requestBytes += frame.capacity();
    }

    /** Waits briefly for responses. The handler may get one several times. */
    void poll(final Consumer<DirectBuffer> handler) throws IOException
    {
        if (System.nanoTime() - resendAtNs >= 0)
        {
            resendAtNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RESEND_INTERVAL_MS);
            sendRequests();
            if (hasReply())
            {
                askForResponses();
            }
        }
        final DatagramPacket packet = new DatagramPacket(new byte[2 * MTU_BYTES], 2 * MTU_BYTES);
        try
        {
            receiver.receive(packet);
        }
        catch (final SocketTimeoutException ex)
        {
            return;
        }
        final SetupFlyweight setup = new SetupFlyweight(ByteBuffer.wrap(packet.getData()));
        if (HeaderFlyweight.HDR_TYPE_SETUP == setup.headerType() && replyStreamId == setup.streamId())
        {
            replySetup = setup;
            replySource = packet.getSocketAddress();
        }
        else
        {
            onFrames(packet, handler);
        }
    }

    private void onFrames(final DatagramPacket packet, final Consumer<DirectBuffer> handler)
    {
        final DataHeaderFlyweight frame = new DataHeaderFlyweight();
        int offset = 0;
        while (offset + HEADER_BYTES < packet.getLength())
        {
            frame.wrap(packet.getData(), offset, packet.getLength() - offset);
            if (HeaderFlyweight.HDR_TYPE_DATA != frame.headerType() || replyStreamId != frame.streamId() ||
                frame.frameLength() <= HEADER_BYTES || frame.frameLength() > frame.capacity())
            {
                return;
            }
            handler.accept(new UnsafeBuffer(frame, HEADER_BYTES, frame.frameLength() - HEADER_BYTES));
            offset += BitUtil.align(frame.frameLength(), FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    private void sendRequests() throws IOException
    {
        if (!hasReply())
        {
            final SetupFlyweight setup = new SetupFlyweight(ByteBuffer.allocate(SetupFlyweight.HEADER_LENGTH));
            setup.sessionId(sessionId).streamId(STREAM_ID).termLength(LogBufferDescriptor.TERM_MIN_LENGTH)
                .mtuLength(MTU_BYTES);
            send(sender, setup, HeaderFlyweight.HDR_TYPE_SETUP, archive);
        }
        for (final DatagramPacket request : requests)
        {
            sender.send(request);
        }
    }

    /** The status message opens the archive's window, and the NAK makes it repeat what was lost. */
    private void askForResponses() throws IOException
    {
        final StatusMessageFlyweight status =
            new StatusMessageFlyweight(ByteBuffer.allocate(StatusMessageFlyweight.HEADER_LENGTH));
        status.sessionId(replySetup.sessionId()).streamId(replyStreamId).consumptionTermId(replySetup.activeTermId())
            .consumptionTermOffset(replySetup.termOffset()).receiverWindowLength(MTU_BYTES).receiverId(sessionId);
        send(receiver, status, HeaderFlyweight.HDR_TYPE_SM, replySource);
        final NakFlyweight nak = new NakFlyweight(ByteBuffer.allocate(NakFlyweight.HEADER_LENGTH));
        nak.sessionId(replySetup.sessionId()).streamId(replyStreamId).termId(replySetup.activeTermId())
            .termOffset(replySetup.termOffset()).length(MTU_BYTES);
        send(receiver, nak, HeaderFlyweight.HDR_TYPE_NAK, replySource);
    }

    private static void send(
        final DatagramSocket socket, final HeaderFlyweight frame, final int type, final SocketAddress target)
        throws IOException
    {
        frame.version(HeaderFlyweight.CURRENT_VERSION).headerType(type).frameLength(frame.capacity());
        socket.send(new DatagramPacket(frame.byteArray(), frame.capacity(), target));
    }

    private DataHeaderFlyweight nextFrame(final int messageBytes, final short flags)
    {
        final DataHeaderFlyweight header = new DataHeaderFlyweight(
            ByteBuffer.allocate(BitUtil.align(HEADER_BYTES + messageBytes, FrameDescriptor.FRAME_ALIGNMENT)));
        header.sessionId(sessionId).streamId(STREAM_ID).termOffset(requestBytes)
            .version(HeaderFlyweight.CURRENT_VERSION).flags(flags).headerType(HeaderFlyweight.HDR_TYPE_DATA);
        return header;
    }

    /** Sends the last requests and ends their stream, so that the archive frees its buffer without a timeout. */
    @Override
    public void close() throws IOException
    {
        try (receiver; sender)
        {
            sendRequests();
            final DataHeaderFlyweight end = nextFrame(0, DataHeaderFlyweight.BEGIN_END_AND_EOS_FLAGS);
            sender.send(new DatagramPacket(end.byteArray(), HEADER_BYTES, archive));
        }
    }
}
