package io.lockstep.gateway.feed;

import io.lockstep.projection.feed.PacketSink;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Holds back increments while the feed catches up, because readers would mistake the old books for current ones. A
 * short backlog, as after a change of leader, is sent afterwards. A longer one is dropped, and readers recover from a
 * snapshot. Not thread-safe.
 */
final class CatchUpFilter implements PacketSink
{
    private static final int MAX_BACKLOG_BYTES = 1 << 20;
    /** The longest backlog that is still sent, measured in cluster time from its first packet to its last. */
    private static final long MAX_BACKLOG_NS = TimeUnit.SECONDS.toNanos(1);

    private final PacketSink readers;
    private final PacketBuffer backlog = new PacketBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedPacketDecoder packet = new FeedPacketDecoder();
    private long firstTimeNs;
    private long gapCount;
    private boolean isCurrent;
    /** The catch-up after the start is never sent. */
    private boolean isDropping = true;

    CatchUpFilter(final PacketSink readers)
    {
        this.readers = readers;
    }

    @Override
    public void onPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        if (isCurrent)
        {
            readers.onPacket(buffer, offset, length);
        }
        else if (!isDropping)
        {
            final long timeNs = packet.wrapAndApplyHeader(buffer, offset, header).timeNs();
            firstTimeNs = 0 == backlog.limit() ? timeNs : firstTimeNs;
            backlog.onPacket(buffer, offset, length);
            if (backlog.limit() > MAX_BACKLOG_BYTES || timeNs - firstTimeNs > MAX_BACKLOG_NS)
            {
                backlog.clear();
                isDropping = true;
                gapCount++;
            }
        }
    }

    void onBehind()
    {
        isCurrent = false;
    }

    void onCaughtUp()
    {
        isCurrent = true;
        isDropping = false;
        int cursor = 0;
        while (cursor < backlog.limit())
        {
            cursor = backlog.read(cursor, readers);
        }
        backlog.clear();
    }

    boolean isCurrent()
    {
        return isCurrent;
    }

    /** The backlogs that were dropped. */
    long gapCount()
    {
        return gapCount;
    }
}
