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
 * Nearly every lookup is for a new key, and following a link is a cache miss. A bucket therefore also holds a 16-bit
 * Bloom filter of its chain's keys, which is reset when the whole chain has left the ring.
 */
public final class VerdictLog
{
    static final int RECORD_LENGTH = 80;

    private static final long NEVER = Long.MIN_VALUE;
    private static final int PREVIOUS = 0;
    private static final int KEY = 8;
    private static final int DIGEST = 16;
    private static final int ACCOUNT_ID = 24;
    private static final int REQUEST_TIME_NS = 32;
    private static final int CLUSTER_TIME_NS = 40;
    private static final int EVENT_SEQ = 48;
    private static final int CORRELATION_ID = 56;
    private static final int VALUE = 64;
    private static final int RESULT = 72;
    /** The remaining 48 bits hold the positions of nine years at a million commands a second. */
    private static final int FILTER_BITS = 16;
    private static final long FILTER_MASK = (1L << FILTER_BITS) - 1;

    private final int capacity;
    private final long retentionNs;
    /** Null until {@link #allocate}. */
    private OffHeapMemory records;
    private OffHeapMemory buckets;
    /**
     * Positions start at 1. An empty bucket holds 0, which is always below the head and so reads as the end of a chain.
     */
    private long head = 1;
    private long tail = 1;
    private long oldestClusterTimeNs = Long.MAX_VALUE;
    private long evictedRequestTimeNs = NEVER;
    private long evictedClusterTimeNs = NEVER;

    /** @param capacity must be a power of two. */
    VerdictLog(final int capacity, final long retentionNs)
    {
        this.capacity = capacity;
        this.retentionNs = retentionNs;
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

    /** Allocates the memory now, which takes milliseconds. Otherwise the first verdict does. */
    public void allocate()
    {
        if (null == records)
        {
            records = new OffHeapMemory((long)capacity * RECORD_LENGTH);
            buckets = new OffHeapMemory((long)capacity * Long.BYTES).clear();
        }
    }

    /** Commits the ring's pages now, so that no command takes a page fault there. The log must be empty. */
    public void preTouch()
    {
        Invariants.require(0 == size(), "only an empty log is overwritten");
        allocate();
        records.clear();
    }

    public void add(final Verdict verdict)
    {
        Invariants.require(!isFull(), "room for a verdict was made");
        allocate();
        final long at = offset(tail);
        final long bucket = bucket(verdict.key);
        final long entry = buckets.getLong(bucket);
        final long previous = entry >>> FILTER_BITS;
        final long filter = previous < head ? 0 : entry & FILTER_MASK;
        records.putLong(at + PREVIOUS, previous);
        records.putLong(at + KEY, verdict.key);
        records.putLong(at + DIGEST, verdict.digest);
        records.putLong(at + ACCOUNT_ID, verdict.accountId);
        records.putLong(at + REQUEST_TIME_NS, verdict.requestTimeNs);
        records.putLong(at + CLUSTER_TIME_NS, verdict.clusterTimeNs);
        records.putLong(at + EVENT_SEQ, verdict.eventSeq);
        records.putLong(at + CORRELATION_ID, verdict.correlationId);
        records.putLong(at + VALUE, verdict.value);
        records.putLong(at + RESULT, verdict.packResult());
        buckets.putLong(bucket, tail++ << FILTER_BITS | filter | filterBits(verdict.key));
        oldestClusterTimeNs = Math.min(oldestClusterTimeNs, verdict.clusterTimeNs);
    }

    /** Reads the latest verdict with this key. Returns false if there is none or its digest differs. */
    public boolean find(final long key, final long digest, final Verdict found)
    {
        final long entry = head == tail ? 0 : buckets.getLong(bucket(key));
        long position = 0 == (filterBits(key) & ~entry) ? entry >>> FILTER_BITS : 0;
        while (position >= head && records.getLong(offset(position) + KEY) != key)
        {
            position = records.getLong(offset(position) + PREVIOUS);
        }
        if (position < head || records.getLong(offset(position) + DIGEST) != digest)
        {
            return false;
        }
        read((int)(position - head), found);
        return true;
    }

    /** Reads the key's bucket, so that it is in the cache for {@link #find}. The result means nothing. */
    public long peek(final long key)
    {
        return null == buckets ? 0 : buckets.getLong(bucket(key));
    }

    /** @param place the index from the oldest verdict, which is 0. */
    public void read(final int place, final Verdict verdict)
    {
        final long at = offset(head + place);
        verdict.key = records.getLong(at + KEY);
        verdict.digest = records.getLong(at + DIGEST);
        verdict.accountId = records.getLong(at + ACCOUNT_ID);
        verdict.requestTimeNs = records.getLong(at + REQUEST_TIME_NS);
        verdict.clusterTimeNs = records.getLong(at + CLUSTER_TIME_NS);
        verdict.eventSeq = records.getLong(at + EVENT_SEQ);
        verdict.correlationId = records.getLong(at + CORRELATION_ID);
        verdict.value = records.getLong(at + VALUE);
        verdict.unpackResult(records.getLong(at + RESULT));
    }

    /** Removes the oldest verdict. If it has not expired, it is recorded as evicted. */
    public void removeOldest(final long nowNs, final Verdict removed)
    {
        read(0, removed);
        if (!hasExpired(nowNs))
        {
            // Requests up to the evicted request time are rejected as stale. Cap that time at the present, so that a
            // request time in the future cannot block later requests.
            evictedRequestTimeNs = Math.max(evictedRequestTimeNs, Math.min(removed.requestTimeNs, nowNs));
            evictedClusterTimeNs = removed.clusterTimeNs;
        }
        head++;
        oldestClusterTimeNs = head == tail ? Long.MAX_VALUE : records.getLong(offset(head) + CLUSTER_TIME_NS);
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
            for (int field = KEY; field < RECORD_LENGTH; field += Long.BYTES)
            {
                hash = Hashing64.mix(hash, records.getLong(offset(position) + field));
            }
        }
        return Hashing64.finish(hash);
    }

    /** Chooses two bits by the key's top byte, because its low bits choose the bucket. */
    private static long filterBits(final long key)
    {
        return 1L << (key >>> 60) | 1L << (key >>> 56 & FILTER_BITS - 1);
    }

    private long offset(final long position)
    {
        return (position & capacity - 1) * RECORD_LENGTH;
    }

    private long bucket(final long key)
    {
        return (key & capacity - 1) * Long.BYTES;
    }
}
