package io.lockstep.core.order;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.memory.OffHeapRecord;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Invariants;

import java.util.Arrays;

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
 * <p>
 * Each access to the large index misses the cache and the TLB. So new keys go to a small index while the log is short,
 * and a lookup reads each index that still has keys. No key ever moves between them.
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
    private static final int PAGE_LENGTH = PAGE_KEYS * Entry.LENGTH;
    /**
     * Includes room beyond the capacity: open orders can still close when the log is full, and each close evicts at
     * most two orders.
     */
    private static final int MAX_PAGES =
        ceilingPowerOfTwo((ExchangeLimits.MAX_TRADED_IDS + 2 * ExchangeLimits.MAX_OPEN_ORDERS) / PAGE_KEYS + 3);
    private static final int PRE_TOUCHED_LENGTH = 32 << 20;
    /**
     * Two keys for each bucket at the capacity. The filters also hold expired keys, so with four a lookup would read
     * five times as many entries.
     */
    private static final int BUCKETS = ceilingPowerOfTwo(ExchangeLimits.MAX_TRADED_IDS / 2);
    private static final int SMALL_BUCKETS = Math.max(1, BUCKETS / 16);
    /** Keys are listed in the queue and the index in batches of this size, so that their cache misses overlap. */
    private static final int BATCH = 128;
    private static final int UNLISTED_FILTER_WORDS = 32;

    private final OffHeapMemory pages = new OffHeapMemory(PAGE_LENGTH);
    private final Entry entry = new Entry(pages);
    private final Index smallIndex = new Index(SMALL_BUCKETS);
    private final Index largeIndex = new Index(BUCKETS);
    private final int smallIndexKeys;
    private final int[] pageTable = new int[MAX_PAGES];
    private final int[] freePages = new int[MAX_PAGES];
    private final int[] countsBySecond = new int[SECOND_MASK + 1];
    private final long[] unlistedKeys = new long[BATCH];
    private final int[] unlistedHashes = new int[BATCH];
    /** A Bloom filter of the batch. With it a lookup seldom reads the batch, and never has to list it early. */
    private final long[] unlistedFilter = new long[UNLISTED_FILTER_WORDS];
    private int pageCount;
    private int freePageCount;
    private int unlistedCount;
    /** Positions wrap around, so only their differences are compared. */
    private int head;
    private int tail;
    private int restoredCount;
    private long second;
    private long secondStartNs;
    private long chainStepCount;

    /** Receives the keys of one second of cluster time, or a part of them. */
    public interface KeyConsumer
    {
        void accept(long second, long[] keys, int count);
    }

    public TradedIdLog()
    {
        // Fresh buckets hold position 0, which thus precedes the head.
        this(2 * SMALL_BUCKETS, 1);
    }

    /**
     * @param smallIndexKeys the size of the log from which new keys go to the large index.
     * @param firstPage the first position, counted in pages.
     */
    TradedIdLog(final int smallIndexKeys, final int firstPage)
    {
        this.smallIndexKeys = smallIndexKeys;
        head = firstPage << PAGE_SHIFT;
        tail = head;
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

    /**
     * Commits the memory of the indexes and of the first pages. This avoids page faults at up to 15,000 traded orders a
     * second. The log must be empty.
     */
    public void preTouch()
    {
        Invariants.require(0 == size(), "the log is cleared only before its first key");
        smallIndex.preTouch();
        largeIndex.preTouch();
        pages.ensure(PRE_TOUCHED_LENGTH);
        pages.clear();
    }

    public int size()
    {
        return tail - head + unlistedCount;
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
        countsBySecond[(int)evictedSecond & SECOND_MASK]++;
        unlistedFilter[unlistedWord(key)] |= unlistedBit(key);
        unlistedKeys[unlistedCount] = key;
        unlistedHashes[unlistedCount] = (int)(key >>> Integer.SIZE);
        if (BATCH == ++unlistedCount)
        {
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
        final Index index = tail - head < smallIndexKeys ? smallIndex : largeIndex;
        index.prefetch(unlistedHashes, unlistedCount);
        for (int i = 0; i < unlistedCount; i++)
        {
            list(index, unlistedKeys[i]);
        }
        unlistedCount = 0;
        Arrays.fill(unlistedFilter, 0);
    }

    private void list(final Index index, final long key)
    {
        if (0 == (tail & PAGE_KEYS - 1))
        {
            pageTable[pageSlot(tail)] = newPage();
        }

        final int latest = index.atBucketOf(key).latest();
        // The filter of an expired chain is dropped. A branch on that would often be mispredicted.
        final int hasChainMask = (int)(Integer.toUnsignedLong(latest - head) - (tail - head) >> Long.SIZE - 1);
        final int filter = index.filter() & hasChainMask;
        // A maker may reuse one id for every order. To keep the chain short, the new key replaces an equal key at the
        // head of the chain, which would expire earlier anyway.
        final int previous = mayHave(filter, key) && entryAt(latest).key() == key ? entry.previous() : latest;
        entryAt(tail).set(key, previous);
        index.add(tail++, filter | filterBits(key));
    }

    /** @param mayReuseId whether the command may use the id of an order that its owner has cancelled. */
    boolean contains(final long idHash, final boolean mayReuseId)
    {
        final boolean mayBeUnlisted = 0 != (unlistedFilter[unlistedWord(idHash)] & unlistedBit(idHash));
        return (mayBeUnlisted && batchContains(idHash, mayReuseId)) ||
            indexContains(smallIndex, idHash, mayReuseId) || indexContains(largeIndex, idHash, mayReuseId);
    }

    private boolean indexContains(final Index index, final long idHash, final boolean mayReuseId)
    {
        return hasKeys(index) && mayHave(index.atBucketOf(idHash).filter(), idHash) &&
            chainContains(index, idHash, mayReuseId);
    }

    private boolean hasKeys(final Index index)
    {
        return Integer.compareUnsigned(index.newestPosition - head, tail - head) < 0;
    }

    private boolean batchContains(final long idHash, final boolean mayReuseId)
    {
        for (int i = 0; i < unlistedCount; i++)
        {
            if (blocks(unlistedKeys[i], idHash, mayReuseId))
            {
                return true;
            }
        }
        return false;
    }

    /** Walks the chain of the index's current bucket. */
    private boolean chainContains(final Index index, final long idHash, final boolean mayReuseId)
    {
        int filter = 0;
        int later = tail;
        int position = index.latest();
        while (Integer.compareUnsigned(position - head, later - head) < 0)
        {
            chainStepCount++;
            final long key = entryAt(position).key();
            if (blocks(key, idHash, mayReuseId))
            {
                return true;
            }
            filter |= filterBits(key);
            later = position;
            position = entry.previous();
        }
        index.filter(filter);
        return false;
    }

    /** Counts the entries that lookups have read. It is not replicated state. */
    long chainStepCount()
    {
        return chainStepCount;
    }

    private static boolean blocks(final long key, final long idHash, final boolean mayReuseId)
    {
        return key == key(idHash, false) || (!mayReuseId && key == key(idHash, true));
    }

    /** Prefetches the buckets of ids, given the upper halves of their hashes. */
    void prefetch(final int[] idHashes, final int count)
    {
        if (hasKeys(smallIndex))
        {
            smallIndex.prefetch(idHashes, count);
        }
        if (hasKeys(largeIndex))
        {
            largeIndex.prefetch(idHashes, count);
        }
    }

    /** Passes all keys, oldest first, in an array that they are copied to. */
    public void forEach(final long[] keys, final KeyConsumer consumer)
    {
        listLatest();
        int position = head;
        for (long evicted = second - RETENTION_S; evicted <= second; evicted++)
        {
            for (int left = countsBySecond[(int)evicted & SECOND_MASK]; left > 0; left -= keys.length)
            {
                final int count = Math.min(left, keys.length);
                for (int i = 0; i < count; i++)
                {
                    keys[i] = entryAt(position++).key();
                }
                consumer.accept(evicted, keys, count);
            }
        }
    }

    /** Four of 32 bits. They depend neither on the key's flag nor on its bucket. */
    private static int filterBits(final long key)
    {
        return BloomMasks.intMask((int)key >>> 1);
    }

    private static int unlistedWord(final long key)
    {
        return (int)(key >>> 27) & UNLISTED_FILTER_WORDS - 1;
    }

    private static long unlistedBit(final long key)
    {
        return 1L << (key >>> 21);
    }

    private static boolean mayHave(final int filter, final long key)
    {
        return (filter & filterBits(key)) == filterBits(key);
    }

    private static int pageSlot(final int position)
    {
        return position >>> PAGE_SHIFT & MAX_PAGES - 1;
    }

    private Entry entryAt(final int position)
    {
        return entry.at(pageTable[pageSlot(position)] << PAGE_SHIFT | position & PAGE_KEYS - 1);
    }

    /** A key, and the position of the previous key in its chain. */
    private static final class Entry extends OffHeapRecord
    {
        private static final int PREVIOUS = Long.BYTES;
        private static final int LENGTH = PREVIOUS + Integer.BYTES;

        Entry(final OffHeapMemory memory)
        {
            super(memory, LENGTH);
        }

        Entry at(final int number)
        {
            moveTo(Integer.toUnsignedLong(number) * LENGTH);
            return this;
        }

        long key()
        {
            return getLong(0);
        }

        int previous()
        {
            return getInt(PREVIOUS);
        }

        void set(final long key, final int previous)
        {
            putLong(0, key);
            putInt(PREVIOUS, previous);
        }
    }

    /**
     * A flyweight over a table of buckets. Each holds the position of a chain's latest key, and the chain's Bloom
     * filter. The buckets need no clearing, because a stale position is outside the queue, or leads to other keys.
     */
    private static final class Index extends OffHeapRecord
    {
        private static final int FILTER = Integer.BYTES;
        private static final int LENGTH = FILTER + Integer.BYTES;

        private final int bucketMask;
        private int newestPosition;

        Index(final int bucketCount)
        {
            super(OffHeapMemory.forTable((long)bucketCount * LENGTH), LENGTH);
            bucketMask = bucketCount - 1;
        }

        void preTouch()
        {
            memory.preTouch();
        }

        /** @param hashes the upper halves of keys. */
        void prefetch(final int[] hashes, final int count)
        {
            memory.prefetch(hashes, count, LENGTH);
        }

        Index atBucketOf(final long key)
        {
            moveTo(Integer.toUnsignedLong((int)(key >>> Integer.SIZE) & bucketMask) * LENGTH);
            return this;
        }

        int latest()
        {
            return getInt(0);
        }

        int filter()
        {
            return getInt(FILTER);
        }

        void filter(final int filter)
        {
            putInt(FILTER, filter);
        }

        void add(final int position, final int filter)
        {
            putInt(0, position);
            filter(filter);
            newestPosition = position;
        }
    }
}
