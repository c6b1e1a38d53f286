package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.lockstep.idle.SelectedSendEndpoint;
import io.lockstep.idle.WakeupGroup;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Resends the setup frame of a new leader's log. Followers open their sockets just after the first setup frame is sent,
 * so they miss it. Aeron repeats the frame only after 100 ms, during which trading is stalled. It runs on the sender's
 * thread. The lock excludes the conductor, which closes endpoints and may have a thread of its own.
 */
public final class SetupFrameResender
{
    private static final int LOG_STREAM_ID = ConsensusModule.Configuration.logStreamId();
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    /** Resending stops after this time: the followers have joined, or the election is slow for another reason. */
    private static final long LONGEST_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LongSupplier monotonicNs;
    private final WakeupGroup wakeupGroup;
    private final SetupFlyweight seen = new SetupFlyweight();
    /** The setup frame of this node's most recent log publication. */
    private final SetupFlyweight datagram = new SetupFlyweight(ByteBuffer.allocateDirect(SetupFlyweight.HEADER_LENGTH));
    /** Null while there is no frame to resend. */
    private volatile Endpoint endpoint;
    private long begunAtNs;
    private long sentAtNs;

    public SetupFrameResender(final LongSupplier monotonicNs, final WakeupGroup wakeupGroup)
    {
        this.wakeupGroup = wakeupGroup;
        this.monotonicNs = monotonicNs;
    }

    public SendChannelEndpoint newEndpoint(
        final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context)
    {
        return new Endpoint(channel, status, context);
    }

    /** Wraps the media driver's idle strategy so that it resends the frame when due. */
    public IdleStrategy runWith(final IdleStrategy idleStrategy)
    {
        return new DutyCycleHook(this::repeat, idleStrategy);
    }

    private void repeat()
    {
        if (null != endpoint)
        {
            resendIfDue();
        }
    }

    private synchronized void resendIfDue()
    {
        if (null != endpoint)
        {
            final long nowNs = monotonicNs.getAsLong();
            if (nowNs - begunAtNs > LONGEST_NS)
            {
                endpoint = null;
            }
            else if (nowNs - sentAtNs >= INTERVAL_NS)
            {
                sentAtNs = nowNs;
                endpoint.sendAgain(datagram.byteBuffer().clear());
            }
        }
    }

    private synchronized void onSend(final Endpoint sender, final ByteBuffer buffer)
    {
        seen.wrap(buffer);
        final boolean isOfLog = HeaderFlyweight.HDR_TYPE_SETUP == seen.headerType() && LOG_STREAM_ID == seen.streamId();
        if (isOfLog && datagram.sessionId() != seen.sessionId())
        {
            datagram.putBytes(0, seen, 0, SetupFlyweight.HEADER_LENGTH);
            endpoint = sender;
            begunAtNs = monotonicNs.getAsLong();
            sentAtNs = begunAtNs;
        }
    }

    /** A send endpoint that intercepts outgoing setup frames. */
    private final class Endpoint extends SelectedSendEndpoint
    {
        Endpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context)
        {
            super(channel, status, context, wakeupGroup);
        }

        @Override
        public int send(final ByteBuffer buffer)
        {
            // Only a datagram of this length can be a setup frame, so data frames skip the further checks.
            if (SetupFlyweight.HEADER_LENGTH == buffer.remaining())
            {
                onSend(this, buffer);
            }
            return super.send(buffer);
        }

        void sendAgain(final ByteBuffer buffer)
        {
            super.send(buffer);
        }

        @Override
        public void close()
        {
            synchronized (SetupFrameResender.this)
            {
                if (this == endpoint)
                {
                    endpoint = null;
                }
            }
            super.close();
        }
    }
}
