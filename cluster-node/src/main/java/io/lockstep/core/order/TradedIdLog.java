package io.lockstep.core.order;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Invariants;

/**
 * Remembers the client order ids of evicted orders that have traded, so that a retry with a new request time cannot
 * trade again. An id leaves by its age alone, so no account can shorten the time for another. At the capacity the core
 * rejects new orders instead, unless cluster time has stood still.
 * <p>
 * An entry is a key: the salted 64-bit hash of the account and the id, whose lowest bit is replaced by a flag. The keys
 * form a queue of pages, so the memory follows the largest size, and not the capacity. A bucket holds the position of
 * its latest key, and each key links to the previous one. A chain ends at the first position that has left the queue,
 * so an expiry never updates the index.
 * <p>
 * A bucket also has a Bloom filter of its chain, because each step along a chain is a cache miss. An expired key leaves
 * its bits set. The false positive that follows walks the whole chain, and rebuilds the filter.
 */
public final class TradedIdLog
{
    private static final long NS_PER_S = 1_000_000_000L;
    private static final int RETENTION_S = (int)(ExchangeLimits.TRADED_ID_MEMORY_NS / NS_PER_S);
    private static final int SECOND_MASK = ceilingPowerOfTwo(RETENTION_S + 1) - 1;
    /**
     * Several times what any machine can trade in a second. More keys in one second mean that cluster time stood still.
     */
    private static final int MAX_KEYS_PER_REAL_SECOND = 8_000_000;
    /** The owner has cancelled the rest of the order, so a command may ask to use its id again. */
    private static final long REUSABLE = 1;

    private static final int PAGE_SHIFT = 12;
    private static final int PAGE_KEYS = 1 << PAGE_SHIFT;
    private static final int PAGE_LENGTH = PAGE_KEYS * (Long.BYTES + Integer.BYTES);
    /**
     * Includes room beyond the capacity: open orders can still close when the log is full, and each close evicts at
     * most two orders.
     */
    private static final int MAX_PAGES =
        ceilingPowerOfTwo((ExchangeLimits.MAX_TRADED_IDS + 2 * ExchangeLimits.MAX_OPEN_ORDERS) / PAGE_KEYS + 3);
    private static final int BUCKETS = ceilingPowerOfTwo(ExchangeLimits.MAX_TRADED_IDS / 16);
    /** The position of the latest key, and then the filter. */
    private static final int BUCKET_LENGTH = 2 * Integer.BYTES;
    private static final int FILTER_OFFSET = Integer.BYTES;
    /** Keys are indexed in batches of this size, so that their cache misses overlap. */
    private static final int BATCH = 32;

    /** Each page has its keys, then their links. */
    private final OffHeapMemory pages = new OffHeapMemory(PAGE_LENGTH);
    /**
     * The buckets are never cleared. A stale position is harmless: it is outside the queue, or leads to keys that do
     * not match.
     */
    private final OffHeapMemory buckets = new OffHeapMemory((long)BUCKETS * BUCKET_LENGTH);
    private final int[] pageTable = new int[MAX_PAGES];
    private final int[] freePages = new int[MAX_PAGES];
    private final int[] countsBySecond = new int[SECOND_MASK + 1];
    private final int[] unlistedBuckets = new int[BATCH];
    private int pageCount;
    private int freePageCount;
    private int unlistedCount;
    /** Positions wrap around, so only their differences are compared. Fresh buckets hold 0, which precedes the head. */
    private int head = PAGE_KEYS;
    private int tail = PAGE_KEYS;
    private int restoredCount;
    private long second;
    private long secondStartNs;

    /** Receives the keys of one second of cluster time, or a part of them. */
    public interface KeyConsumer
    {
        void accept(long second, long[] keys, int count);
    }

    private static int ceilingPowerOfTwo(final int value)
    {
        return Integer.highestOneBit(2 * value - 1);
    }

    /** Returns the key of an order, given the hash of its account and its client order id. */
    public static long key(final long idHash, final boolean isReusable)
    {
        return isReusable ? idHash | REUSABLE : idHash & ~REUSABLE;
    }

    public int size()
    {
        return tail - head;
    }

    public boolean isFull()
    {
        return size() >= ExchangeLimits.MAX_TRADED_IDS;
    }

    /**
     * Whether any key came from a snapshot. The accounts' greatest ids do not cover such keys, because a restore
     * derives those ids from the retained orders only.
     */
    boolean hasRestoredKeys()
    {
        return restoredCount > 0;
    }

    /** Expires the keys that are older than the retention, in whole seconds. */
    public void advanceTime(final long nowNs)
    {
        if (nowNs - secondStartNs >= NS_PER_S)
        {
            beginSecond(nowNs / NS_PER_S);
        }
        if (isFull() && hasStandstill())
        {
            makeRoom();
        }
    }

    private void beginSecond(final long newSecond)
    {
        listLatest();
        for (long old = second - RETENTION_S; old <= second && old < newSecond - RETENTION_S; old++)
        {
            removeOldest(countsBySecond[(int)old & SECOND_MASK]);
            countsBySecond[(int)old & SECOND_MASK] = 0;
        }
        second = newSecond;
        secondStartNs = newSecond * NS_PER_S;
    }

    /** Returns whether one second has so many keys that cluster time must have stood still in it. */
    private boolean hasStandstill()
    {
        for (final int count : countsBySecond)
        {
            if (count > MAX_KEYS_PER_REAL_SECOND)
            {
                return true;
            }
        }
        return false;
    }

    /**
     * Removes the oldest keys until one more fits. After cluster time has stood still, the keys are older than their
     * recorded seconds say.
     */
    private void makeRoom()
    {
        listLatest();
        for (long old = second - RETENTION_S; isFull(); old++)
        {
            final int excess = size() - ExchangeLimits.MAX_TRADED_IDS + 1;
            final int count = Math.min(excess, countsBySecond[(int)old & SECOND_MASK]);
            countsBySecond[(int)old & SECOND_MASK] -= count;
            removeOldest(count);
        }
    }

    private void removeOldest(final int count)
    {
        final int pagesLeft = ((head & PAGE_KEYS - 1) + count) >>> PAGE_SHIFT;
        for (int i = 0; i < pagesLeft; i++)
        {
            freePages[freePageCount++] = pageTable[pageSlot(head + i * PAGE_KEYS)];
        }
        head += count;
        restoredCount = Math.max(0, restoredCount - count);
    }

    void add(final long key)
    {
        append(second, key);
    }

    /** Adds a key of a snapshot. The time must be restored first, and the keys must come oldest first. */
    public void restore(final long evictedSecond, final long key)
    {
        Invariants.require(
            evictedSecond <= second && evictedSecond >= second - RETENTION_S, "a restored id has not expired");
        append(evictedSecond, key);
        restoredCount++;
    }

    private void append(final long evictedSecond, final long key)
    {
        if (0 == (tail & PAGE_KEYS - 1))
        {
            pageTable[pageSlot(tail)] = newPage();
        }
        pages.putLong(keyOffset(tail++), key);
        countsBySecond[(int)evictedSecond & SECOND_MASK]++;
        unlistedBuckets[unlistedCount++] = bucket(key);
        if (BATCH == unlistedCount)
        {
            buckets.prefetch(unlistedBuckets, BATCH, BUCKET_LENGTH);
            listLatest();
        }
    }

    private int newPage()
    {
        if (freePageCount > 0)
        {
            return freePages[--freePageCount];
        }
        Invariants.require(pageCount < MAX_PAGES, "no order was placed at the capacity of traded ids");
        pages.ensure((pageCount + 1L) * PAGE_LENGTH);
        return pageCount++;
    }

    private void listLatest()
    {
        for (int i = 0; i < unlistedCount; i++)
        {
            final int position = tail - unlistedCount + i;
            final long bucketOffset = (long)unlistedBuckets[i] * BUCKET_LENGTH;
            final int latest = buckets.getInt(bucketOffset);
            final boolean hasChain = Integer.compareUnsigned(latest - head, position - head) < 0;
            final int filter = hasChain ? buckets.getInt(bucketOffset + FILTER_OFFSET) : 0;
            final long key = pages.getLong(keyOffset(position));
            // A maker may reuse one id for every order. To keep the chain short, the new key replaces an equal key at
            // the head of the chain, which would expire earlier anyway.
            final boolean isRepeated = mayHave(filter, key) && pages.getLong(keyOffset(latest)) == key;
            pages.putInt(linkOffset(position), isRepeated ? pages.getInt(linkOffset(latest)) : latest);
            buckets.putInt(bucketOffset, position);
            buckets.putInt(bucketOffset + FILTER_OFFSET, filter | filterBits(key));
        }
        unlistedCount = 0;
    }

    /** @param mayReuseId whether the command may use the id of an order that its owner has cancelled. */
    boolean contains(final long idHash, final boolean mayReuseId)
    {
        listLatest();
        final long bucketOffset = (long)bucket(idHash) * BUCKET_LENGTH;
        return mayHave(buckets.getInt(bucketOffset + FILTER_OFFSET), idHash) &&
            chainContains(bucketOffset, idHash, mayReuseId);
    }

    private boolean chainContains(final long bucketOffset, final long idHash, final boolean mayReuseId)
    {
        int filter = 0;
        int later = tail;
        int position = buckets.getInt(bucketOffset);
        while (Integer.compareUnsigned(position - head, later - head) < 0)
        {
            final long key = pages.getLong(keyOffset(position));
            if (key == key(idHash, false) || (!mayReuseId && key == key(idHash, true)))
            {
                return true;
            }
            filter |= filterBits(key);
            later = position;
            position = pages.getInt(linkOffset(position));
        }
        buckets.putInt(bucketOffset + FILTER_OFFSET, filter);
        return false;
    }

    /** Prefetches the buckets of ids, given the upper halves of their hashes. */
    void prefetch(final int[] idHashes, final int count)
    {
        if (head != tail)
        {
            buckets.prefetch(idHashes, count, BUCKET_LENGTH);
        }
    }

    /** Passes all keys, oldest first, in an array that they are copied to. */
    public void forEach(final long[] keys, final KeyConsumer consumer)
    {
        int position = head;
        for (long evicted = second - RETENTION_S; evicted <= second; evicted++)
        {
            for (int left = countsBySecond[(int)evicted & SECOND_MASK]; left > 0; left -= keys.length)
            {
                final int count = Math.min(left, keys.length);
                for (int i = 0; i < count; i++)
                {
                    keys[i] = pages.getLong(keyOffset(position++));
                }
                consumer.accept(evicted, keys, count);
            }
        }
    }

    private static int bucket(final long key)
    {
        return (int)(key >>> Integer.SIZE) & BUCKETS - 1;
    }

    /** Two of 32 bits. They depend neither on the key's flag nor on its bucket. */
    private static int filterBits(final long key)
    {
        return 1 << (int)(key >>> 1 & 31) | 1 << (int)(key >>> 6 & 31);
    }

    private static boolean mayHave(final int filter, final long key)
    {
        return (filter & filterBits(key)) == filterBits(key);
    }

    private static int pageSlot(final int position)
    {
        return position >>> PAGE_SHIFT & MAX_PAGES - 1;
    }

    private long pageOffset(final int position)
    {
        return (long)pageTable[pageSlot(position)] * PAGE_LENGTH;
    }

    private long keyOffset(final int position)
    {
        return pageOffset(position) + (position & PAGE_KEYS - 1) * Long.BYTES;
    }

    private long linkOffset(final int position)
    {
        return pageOffset(position) + PAGE_KEYS * Long.BYTES + (position & PAGE_KEYS - 1) * Integer.BYTES;
    }
}
