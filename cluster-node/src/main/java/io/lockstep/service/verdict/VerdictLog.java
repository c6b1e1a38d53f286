package io.lockstep.service.verdict;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Invariants;

/**
 * An off-heap ring buffer of command results (verdicts), oldest first, with a hash index by key.
 * <p>
 * A bucket holds the position of its latest verdict, and each verdict links to the previous one. Positions only grow,
 * so a chain ends at the first position that has left the ring, and removal never updates the index. The memory is
 * allocated once.
 * <p>
 * Nearly every lookup is for a new key, and following a link is a cache miss. A bucket therefore also holds a 32-bit
 * Bloom filter of its chain's keys, which is reset when the whole chain has left the ring.
 */
public final class VerdictLog
{
    private static final long NEVER = Long.MIN_VALUE;

    private final int capacity;
    private final long retentionNs;
    /** Null until {@link #allocate}. */
    private StoredVerdict records;
    private OffHeapMemory buckets;
    /** Positions start at 1, so that 0 can stand for no verdict. */
    private long head;
    private long tail;
    private long latestUnfoldedPosition;
    private long oldestClusterTimeNs = Long.MAX_VALUE;
    private long evictedRequestTimeNs = NEVER;
    private long evictedClusterTimeNs = NEVER;

    /** @param capacity must be a power of two. */
    VerdictLog(final int capacity, final long retentionNs)
    {
        this(capacity, retentionNs, 1);
    }

    VerdictLog(final int capacity, final long retentionNs, final long firstPosition)
    {
        this.capacity = capacity;
        this.retentionNs = retentionNs;
        head = firstPosition;
        tail = firstPosition;
    }

    public int size()
    {
        return (int)(tail - head);
    }

    public boolean isFull()
    {
        return size() == capacity;
    }

    public boolean hasExpired(final long nowNs)
    {
        return oldestClusterTimeNs < nowNs - retentionNs;
    }

    /** Whether any verdict lacks {@link Verdict#hasFoldedHash}. */
    public boolean hasUnfoldedHashes()
    {
        return latestUnfoldedPosition >= head;
    }

    /** Allocates the memory now, which takes milliseconds. Otherwise the first verdict does. */
    public void allocate()
    {
        if (null == records)
        {
            records = new StoredVerdict(capacity);
            buckets = new OffHeapMemory((long)capacity * Long.BYTES).preTouch();
        }
    }

    /** Commits the ring's pages now, so that no command takes a page fault there. The log must be empty. */
    public void preTouch()
    {
        Invariants.require(0 == size(), "only an empty log is overwritten");
        allocate();
        records.clearAll();
    }

    public void add(final Verdict verdict)
    {
        Invariants.require(!isFull(), "room for a verdict was made");
        allocate();
        final long bucket = bucket(verdict.key);
        final long entry = buckets.getLong(bucket);
        final long previous = positionIn(entry);
        final int filter = previous < head ? 0 : (int)entry;
        records.at(tail).write(previous, verdict);
        if (!verdict.hasFoldedHash)
        {
            latestUnfoldedPosition = tail;
        }
        buckets.putLong(bucket, tail++ << Integer.SIZE | Integer.toUnsignedLong(filter | filterBits(verdict.key)));
        oldestClusterTimeNs = Math.min(oldestClusterTimeNs, verdict.clusterTimeNs);
    }

    /** Reads the latest verdict with this key. Returns false if there is none or its digest differs. */
    public boolean find(final long key, final long digest, final Verdict found)
    {
        long position = latest(key);
        while (position >= head && records.at(position).key() != key)
        {
            position = records.previous();
        }
        if (position < head || records.digest() != digest)
        {
            return false;
        }
        records.read(found);
        return true;
    }

    /** The start of the key's chain, or 0 if the filter shows that the chain lacks the key. */
    private long latest(final long key)
    {
        final long entry = head == tail ? 0 : buckets.getLong(bucket(key));
        return 0 == (filterBits(key) & ~(int)entry) ? positionIn(entry) : 0;
    }

    /**
     * A bucket holds the lower half of a position, which stands for the latest such position. For an empty or a very
     * old bucket this may be wrong, but then it only leads to keys that do not match.
     */
    private long positionIn(final long entry)
    {
        final long newest = tail - 1;
        return newest - Integer.toUnsignedLong((int)newest - (int)(entry >>> Integer.SIZE));
    }

    /** Reads the key's bucket, so that it is in the cache for {@link #find}. The result means nothing. */
    public long peek(final long key)
    {
        return null == buckets ? 0 : buckets.getLong(bucket(key));
    }

    /** After {@link #peek}: reads the verdict with which {@link #find} begins, if it must read any. */
    public long peekLatest(final long key)
    {
        final long position = latest(key);
        return position < head ? 0 : records.at(position).key();
    }

    /** Reads the verdicts that this many new ones evict, or that expire next. The result means nothing. */
    public long peekOldest(final int count)
    {
        long read = 0;
        for (int place = 0, end = Math.min(count + 1, size()); place < end; place++)
        {
            read += records.at(head + place).key() + records.clusterTimeNs();
        }
        return read;
    }

    /** @param place the index from the oldest verdict, which is 0. */
    public void read(final int place, final Verdict verdict)
    {
        records.at(head + place).read(verdict);
    }

    /**
     * Removes the oldest verdict. If it has not expired, it is recorded as evicted.
     *
     * @param retentionTimeNs the time by which this log's verdicts expire.
     */
    public void removeOldest(final long nowNs, final long retentionTimeNs, final Verdict removed)
    {
        read(0, removed);
        if (!hasExpired(retentionTimeNs))
        {
            // Requests up to the evicted request time are rejected as stale. Cap that time at the present, so that a
            // request time in the future cannot block later requests.
            evictedRequestTimeNs = Math.max(evictedRequestTimeNs, Math.min(removed.requestTimeNs, nowNs));
            evictedClusterTimeNs = removed.clusterTimeNs;
        }
        head++;
        oldestClusterTimeNs = head == tail ? Long.MAX_VALUE : records.at(head).clusterTimeNs();
    }

    /**
     * Whether the verdict of a command with this request time may have been evicted before it expired, because this log
     * was full.
     */
    public boolean mayHaveEvicted(final long requestTimeNs, final long nowNs)
    {
        return requestTimeNs <= evictedRequestTimeNs && evictedClusterTimeNs >= nowNs - retentionNs;
    }

    public long evictedRequestTimeNs()
    {
        return evictedRequestTimeNs;
    }

    public long evictedClusterTimeNs()
    {
        return evictedClusterTimeNs;
    }

    public void restoreEvicted(final long requestTimeNs, final long clusterTimeNs)
    {
        evictedRequestTimeNs = requestTimeNs;
        evictedClusterTimeNs = clusterTimeNs;
    }

    /** Hashes all fields that a snapshot saves. The links are excluded, because positions differ between nodes. */
    public long checksum()
    {
        long hash = Hashing64.mix(Hashing64.mix(size(), evictedRequestTimeNs), evictedClusterTimeNs);
        for (long position = head; position < tail; position++)
        {
            hash = records.at(position).mix(hash);
        }
        return Hashing64.finish(hash);
    }

    /** Chooses four bits by the key's top bits, because its low bits choose the bucket. */
    private static int filterBits(final long key)
    {
        return 1 << (int)(key >>> 59) | 1 << (int)(key >>> 54) | 1 << (int)(key >>> 49) | 1 << (int)(key >>> 44);
    }

    private long bucket(final long key)
    {
        return (key & capacity - 1) * Long.BYTES;
    }
}
