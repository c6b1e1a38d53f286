package io.lockstep.service.status;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Recent checkpoints of the event chain hash, which nodes compare to detect divergence. Events are counted in blocks of
 * 1,024. A checkpoint is taken at the end of the first command whose last event lies in a new block, so all nodes
 * choose the same events. The service thread writes; any thread may read.
 */
public final class ChainHashHistory
{
    static final int BLOCK_BITS = 10;
    static final int CAPACITY = 1024;

    private final AtomicLongArray eventSeqs = new AtomicLongArray(CAPACITY);
    private final AtomicLongArray hashes = new AtomicLongArray(CAPACITY);
    private long block;

    ChainHashHistory()
    {
    }

    /** Called after each command with its last event. */
    public void onEvents(final long eventSeq, final long chainHash)
    {
        if (eventSeq >>> BLOCK_BITS != block)
        {
            block = eventSeq >>> BLOCK_BITS;
            final int slot = (int)block & CAPACITY - 1;
            // A reader skips the slot if it sees 0, or if the sequence number changes while it reads.
            eventSeqs.set(slot, 0);
            hashes.set(slot, chainHash);
            eventSeqs.set(slot, eventSeq);
        }
    }

    /** Returns the retained hashes after the given event, keyed by event sequence number. */
    public SortedMap<Long, Long> after(final long eventSeq)
    {
        final SortedMap<Long, Long> marks = new TreeMap<>();
        for (int slot = 0; slot < CAPACITY; slot++)
        {
            final long marked = eventSeqs.get(slot);
            final long hash = hashes.get(slot);
            if (marked > eventSeq && marked == eventSeqs.get(slot))
            {
                marks.put(marked, hash);
            }
        }
        return marks;
    }
}
