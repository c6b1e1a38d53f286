package io.lockstep.client.feed;

import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import org.agrona.DirectBuffer;

/**
 * Collects the chunks of snapshots. It holds two at once, because feeds A and B take theirs at different sequences.
 * Snapshots of one sequence are equal, so their chunks complete each other.
 */
final class SnapshotAssembler
{
    private static final long UNUSED = -1;

    private static final class Assembly
    {
        final PacketStore chunks = new PacketStore();
        long sequence = UNUSED;
        int nextChunkIndex;

        void reset(final long newSequence)
        {
            chunks.clear();
            sequence = newSequence;
            nextChunkIndex = 0;
        }
    }

    private Assembly recent = new Assembly();
    private Assembly older = new Assembly();

    /** Returns the snapshot's chunks by index once all are there, and null until then. Call {@link #clear()} next. */
    PacketStore add(final FeedPacketDecoder packet, final DirectBuffer buffer, final int offset, final int length)
    {
        if (packet.sequence() != recent.sequence)
        {
            if (packet.sequence() != older.sequence)
            {
                // A snapshot whose first chunk was missed must not evict another snapshot that can still be completed.
                if (0 != packet.chunkIndex() && UNUSED != older.sequence)
                {
                    return null;
                }
                older.reset(packet.sequence());
            }
            final Assembly swapped = recent;
            recent = older;
            older = swapped;
        }

        recent.chunks.put(packet.chunkIndex(), buffer, offset, length);
        FeedPacketDecoder chunk;
        while (null != (chunk = recent.chunks.get(recent.nextChunkIndex)))
        {
            if (Bool.TRUE == chunk.last())
            {
                return recent.chunks;
            }
            recent.nextChunkIndex++;
        }
        return null;
    }

    void clear()
    {
        recent.reset(UNUSED);
        older.reset(UNUSED);
    }
}
