package io.lockstep.settlement.journal;

import io.lockstep.sbe.EventChain;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** The latest events on the heap, so that the sinks that keep up need no disk. */
final class MemoryGeneration implements Generation
{
    /** About 10 MB of heap. */
    static final int CAPACITY = 32_768;

    private final AtomicReferenceArray<SettlementEvent> ring = new AtomicReferenceArray<>(CAPACITY);
    private volatile long firstEventSeq;

    @Override
    public long firstEventSeq()
    {
        return firstEventSeq;
    }

    @Override
    public long diskBytes()
    {
        return 0;
    }

    @Override
    public void append(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long chainId)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        final long chainHash = buffer.getLong(offset + length - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN);
        firstEventSeq = 0 == firstEventSeq ? eventSeq : Math.max(firstEventSeq, eventSeq - CAPACITY + 1);
        ring.set((int)(eventSeq % CAPACITY), new SettlementEvent(eventSeq, endPosition, chainHash, chainId, bytes));
    }

    private SettlementEvent get(final long eventSeq)
    {
        final SettlementEvent event = ring.get((int)(eventSeq % CAPACITY));
        return null != event && event.eventSeq() == eventSeq ? event : null;
    }

    @Override
    public Cursor cursor()
    {
        return new Cursor()
        {
            private long nextSeq;

            @Override
            public boolean seek(final long eventSeq)
            {
                nextSeq = eventSeq;
                return null != get(eventSeq);
            }

            @Override
            public SettlementEvent read()
            {
                final SettlementEvent event = get(0 == nextSeq ? firstEventSeq : nextSeq);
                nextSeq = null == event ? nextSeq : event.eventSeq() + 1;
                return event;
            }

            @Override
            public void close()
            {
            }
        };
    }

    @Override
    public void close()
    {
    }
}
