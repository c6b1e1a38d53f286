package io.lockstep.service.status;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongPredicate;

/**
 * Recent checkpoints of the event chain hash, which nodes compare to detect divergence. One history has a checkpoint at
 * each timer tick and at the start of each term, keyed by log position.
 * <p>
 * The other is keyed by event, and is the one that all releases know. Events are counted in blocks of 1,024. A
 * checkpoint is taken at the end of the first command whose last event lies in a new block, so all nodes choose the
 * same events. The service thread writes; any thread may read.
 */
public final class ChainHashHistory
{
    static final int BLOCK_BITS = 10;
    static final int CAPACITY = 1024;

    private final AtomicLongArray keys = new AtomicLongArray(CAPACITY);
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
            put(eventSeq, chainHash);
        }
    }

    /** Called at each log entry that all nodes compare, for a history that is keyed by log position. */
    public void onEntry(final long logPosition, final long chainHash)
    {
        block++;
        put(logPosition, chainHash);
    }

    private void put(final long key, final long chainHash)
    {
        final int slot = (int)block & CAPACITY - 1;
        // A reader skips the slot if it sees 0, or if the key changes while it reads.
        keys.set(slot, 0);
        hashes.set(slot, chainHash);
        keys.set(slot, key);
    }

    /** Returns the retained hashes after the given key. */
    public NavigableMap<Long, Long> after(final long key)
    {
        return select((marked) -> marked > key);
    }

    /** Returns the last hashes up to and including the given key. */
    public NavigableMap<Long, Long> upTo(final long key, final int count)
    {
        int last = 0;
        long highest = 0;
        for (int slot = 0; slot < CAPACITY; slot++)
        {
            final long marked = keys.get(slot);
            if (marked > highest && marked <= key)
            {
                highest = marked;
                last = slot;
            }
        }
        final long before = keys.get(last - count & CAPACITY - 1);
        return select((marked) -> marked <= key && (marked > before || before > key));
    }

    /** Returns the retained hashes of the given keys. */
    public NavigableMap<Long, Long> at(final Set<Long> wanted)
    {
        final long[] sorted = wanted.stream().mapToLong(Long::longValue).sorted().toArray();
        return select((marked) -> Arrays.binarySearch(sorted, marked) >= 0);
    }

    private NavigableMap<Long, Long> select(final LongPredicate isWanted)
    {
        final NavigableMap<Long, Long> marks = new TreeMap<>();
        for (int slot = 0; slot < CAPACITY; slot++)
        {
            final long marked = keys.get(slot);
            final long hash = hashes.get(slot);
            if (0 != marked && isWanted.test(marked) && marked == keys.get(slot))
            {
                marks.put(marked, hash);
            }
        }
        return marks;
    }
}
