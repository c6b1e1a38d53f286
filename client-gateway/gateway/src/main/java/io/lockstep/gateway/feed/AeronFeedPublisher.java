package io.lockstep.gateway.feed;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.exceptions.AeronException;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.projection.feed.PacketSink;
import io.lockstep.sbe.FeedProtocol;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Sends increments and snapshots by multi-destination-cast. With {@code fc=max} the fastest reader sets the pace, and
 * even that one is never waited for: an increment that does not fit is dropped, and readers recover from the gap. The
 * streams have separate ports, because a port sends everything to all of its destinations. Not thread-safe.
 */
final class AeronFeedPublisher implements AutoCloseable
{
    static final int INCREMENTS_STREAM_ID = 201;
    static final int SNAPSHOTS_STREAM_ID = 202;

    /**
     * Limits the snapshot chunks per duty cycle, so that a snapshot does not delay the increments in the agent and the
     * driver.
     */
    private static final int CHUNKS_PER_CYCLE = 8;
    /** Aeron batches packets into datagrams up to the MTU, so the MTU is set to just fit the longest packet. */
    private static final int MTU_BYTES = FeedProtocol.MAX_PACKET_LENGTH + DataHeaderFlyweight.HEADER_LENGTH;

    private final Supplier<Aeron> clients;
    private final WakeupGroup wakeups;
    private final String host;
    private final int port;
    private final PacketSink chunkSender = this::offerChunk;
    private final AtomicLong droppedCount = new AtomicLong();
    private Aeron aeron;
    private ExclusivePublication increments;
    private ExclusivePublication snapshots;
    private PacketBuffer snapshot;
    private int cursor;
    private boolean isChunkSent;
    private boolean hasOffered;

    AeronFeedPublisher(final Supplier<Aeron> clients, final WakeupGroup wakeups, final String host, final int port)
    {
        this.clients = clients;
        this.wakeups = wakeups;
        this.host = host;
        this.port = port;
        open();
    }

    private void open()
    {
        aeron = clients.get();
        try
        {
            increments = aeron.addExclusivePublication(channel(port, "8m"), INCREMENTS_STREAM_ID);
            snapshots = aeron.addExclusivePublication(channel(port + 1, "2m"), SNAPSHOTS_STREAM_ID);
        }
        catch (final AeronException ex)
        {
            close();
            throw new IllegalStateException("feed.host, feed.port: cannot send from " + host + " ports " + port +
                " and " + (port + 1) + ": " + ex.getMessage(), ex);
        }
    }

    private String channel(final int controlPort, final String termLength)
    {
        return "aeron:udp?control=" + host + ":" + controlPort + "|control-mode=dynamic|fc=max|mtu=" + MTU_BYTES +
            "|term-length=" + termLength;
    }

    /** Sends an increment or a heartbeat. The driver learns of it at the next {@link #poll}. */
    void send(final DirectBuffer buffer, final int offset, final int length)
    {
        if (Publication.BACK_PRESSURED == offer(increments, buffer, offset, length))
        {
            droppedCount.incrementAndGet();
        }
    }

    private long offer(
        final ExclusivePublication publication, final DirectBuffer buffer, final int offset, final int length)
    {
        long result = publication.offer(buffer, offset, length);
        while (Publication.ADMIN_ACTION == result)
        {
            result = publication.offer(buffer, offset, length);
        }
        hasOffered |= result > 0;
        return result;
    }

    /** Whether a reader waits for a snapshot, and the previous one has been sent. */
    boolean wantsSnapshot()
    {
        return null == snapshot && snapshots.isConnected();
    }

    /** @param packets must not change any more. */
    void beginSnapshot(final PacketBuffer packets)
    {
        snapshot = packets;
        cursor = 0;
    }

    /** Wakes the driver for what was offered, and continues the snapshot. */
    int poll()
    {
        if (aeron.isClosed())
        {
            // Aeron closes the client of a process that was paused for longer than the driver timeout.
            open();
        }
        wakeDriver();
        int chunkCount = 0;
        for (; null != snapshot && chunkCount < CHUNKS_PER_CYCLE; chunkCount++)
        {
            if (cursor == snapshot.limit() || !snapshots.isConnected())
            {
                snapshot = null;
                break;
            }
            final int next = snapshot.read(cursor, chunkSender);
            if (!isChunkSent)
            {
                break;
            }
            cursor = next;
        }
        wakeDriver();
        return chunkCount;
    }

    private void offerChunk(final DirectBuffer buffer, final int offset, final int length)
    {
        isChunkSent = offer(snapshots, buffer, offset, length) > 0;
    }

    private void wakeDriver()
    {
        if (hasOffered)
        {
            hasOffered = false;
            wakeups.wakeDriver();
        }
    }

    /** The increments and heartbeats that even the fastest reader had no room for. Thread-safe. */
    long droppedCount()
    {
        return droppedCount.get();
    }

    @Override
    public void close()
    {
        wakeups.startPolling();
        CloseHelper.quietClose(aeron);
    }
}
