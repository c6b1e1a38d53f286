package io.lockstep.aeronpatch;

import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.status.StreamCounter;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Injects an end-of-stream frame into the log of a dead leader, so that the followers start an election at once.
 * Otherwise they wait for the heartbeat timeout and then for the dead node's vote. A leader that shuts down gracefully
 * sends the frame itself, but Aeron does so only every 100 ms.
 * <p>
 * Each node sends the frame to its own log endpoint. A false alarm costs a short election and loses no data.
 */
public final class EndOfStreamInjector
{
    private static final Logger LOG = LoggerFactory.getLogger(EndOfStreamInjector.class);
    private static final int LOG_STREAM_ID = ConsensusModule.Configuration.logStreamId();
    /** Time to let the leader's last datagrams drain from the socket. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int MAX_SETTLES = 100;
    /**
     * How many times to wait SETTLE_NS for a gap in the log to fill. A leader that shuts down gracefully still
     * retransmits lost datagrams.
     */
    private static final int MAX_SETTLES_OF_LOSS = 5;

    private final String endpoint;
    private volatile Log log;

    /** The stream parameters of the most recent log. */
    private record Log(int sessionId, int initialTermId, int termLength)
    {
    }

    /** @param endpoint this node's log endpoint, as host:port. */
    public EndOfStreamInjector(final String endpoint)
    {
        this.endpoint = endpoint;
    }

    /** Called by the media driver for each setup frame. */
    void onSetup(final SetupFlyweight setup)
    {
        if (LOG_STREAM_ID == setup.streamId())
        {
            log = new Log(setup.sessionId(), setup.initialTermId(), setup.termLength());
        }
    }

    /**
     * Ends the log stream that this node receives.
     *
     * @param logSessionId the session id of the leader's log publication.
     * @param counters the counters of this node's media driver.
     */
    public void send(final int logSessionId, final CountersReader counters)
    {
        final Log last = log;
        if (null == last || logSessionId != last.sessionId)
        {
            return;
        }
        final long position = settledPosition(logSessionId, counters);
        try (DatagramChannel channel = DatagramChannel.open())
        {
            final int colon = endpoint.lastIndexOf(':');
            channel.send(datagram(last, position),
                new InetSocketAddress(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1))));
        }
        catch (final IOException ex)
        {
            LOG.warn("cannot end the log stream; the election waits for the leader heartbeat timeout", ex);
        }
    }

    private static long settledPosition(final int logSessionId, final CountersReader counters)
    {
        long received = position(AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID, logSessionId, counters);
        for (int i = 0; i < MAX_SETTLES; i++)
        {
            LockSupport.parkNanos(SETTLE_NS);
            final long before = received;
            received = position(AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID, logSessionId, counters);
            final boolean isWhole =
                received == position(AeronCounters.DRIVER_RECEIVER_POS_TYPE_ID, logSessionId, counters);
            if (received == before && (isWhole || i >= MAX_SETTLES_OF_LOSS))
            {
                break;
            }
        }
        // A remaining gap will not be filled, so the log ends before it.
        return position(AeronCounters.DRIVER_RECEIVER_POS_TYPE_ID, logSessionId, counters);
    }

    private static long position(final int typeId, final int logSessionId, final CountersReader counters)
    {
        final long[] position = {0};
        counters.forEach((counterId, type, key, label) ->
        {
            if (typeId == type && logSessionId == key.getInt(StreamCounter.SESSION_ID_OFFSET) &&
                LOG_STREAM_ID == key.getInt(StreamCounter.STREAM_ID_OFFSET))
            {
                position[0] = Math.max(position[0], counters.getCounterValue(counterId));
            }
        });
        return position[0];
    }

    private static ByteBuffer datagram(final Log log, final long position)
    {
        final ByteBuffer datagram = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH);
        final DataHeaderFlyweight header = new DataHeaderFlyweight(new UnsafeBuffer(datagram));
        header
            .sessionId(log.sessionId)
            .streamId(LOG_STREAM_ID)
            .termId(LogBufferDescriptor.computeTermIdFromPosition(
                position, LogBufferDescriptor.positionBitsToShift(log.termLength), log.initialTermId))
            .termOffset((int)position & (log.termLength - 1))
            .version(HeaderFlyweight.CURRENT_VERSION)
            .flags(DataHeaderFlyweight.BEGIN_END_AND_EOS_FLAGS)
            .headerType(HeaderFlyweight.HDR_TYPE_DATA)
            .frameLength(0);
        return datagram;
    }
}
