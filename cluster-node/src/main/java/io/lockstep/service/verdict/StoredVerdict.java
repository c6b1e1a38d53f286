package io.lockstep.service.verdict;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.memory.OffHeapRecord;
import io.lockstep.core.types.Hashing64;

/** A flyweight over one verdict in the ring of a {@link VerdictLog}. */
final class StoredVerdict extends OffHeapRecord
{
    static final int LENGTH = 80;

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

    private final long positionMask;

    /** @param capacity a power of two. */
    StoredVerdict(final int capacity)
    {
        super(new OffHeapMemory((long)capacity * LENGTH), LENGTH);
        positionMask = capacity - 1;
    }

    void clearAll()
    {
        memory.preTouch();
    }

    StoredVerdict at(final long position)
    {
        moveTo((position & positionMask) * LENGTH);
        return this;
    }

    void write(final long previous, final Verdict verdict)
    {
        putLong(PREVIOUS, previous);
        putLong(KEY, verdict.key);
        putLong(DIGEST, verdict.digest);
        putLong(ACCOUNT_ID, verdict.accountId);
        putLong(REQUEST_TIME_NS, verdict.requestTimeNs);
        putLong(CLUSTER_TIME_NS, verdict.clusterTimeNs);
        putLong(EVENT_SEQ, verdict.eventSeq);
        putLong(CORRELATION_ID, verdict.correlationId);
        putLong(VALUE, verdict.value);
        putLong(RESULT, verdict.packResult());
    }

    void read(final Verdict verdict)
    {
        verdict.key = getLong(KEY);
        verdict.digest = getLong(DIGEST);
        verdict.accountId = getLong(ACCOUNT_ID);
        verdict.requestTimeNs = getLong(REQUEST_TIME_NS);
        verdict.clusterTimeNs = getLong(CLUSTER_TIME_NS);
        verdict.eventSeq = getLong(EVENT_SEQ);
        verdict.correlationId = getLong(CORRELATION_ID);
        verdict.value = getLong(VALUE);
        verdict.unpackResult(getLong(RESULT));
    }

    long previous()
    {
        return getLong(PREVIOUS);
    }

    long key()
    {
        return getLong(KEY);
    }

    long digest()
    {
        return getLong(DIGEST);
    }

    long clusterTimeNs()
    {
        return getLong(CLUSTER_TIME_NS);
    }

    /** Mixes all fields but the link into a hash. */
    long mix(final long seed)
    {
        long hash = seed;
        for (int field = KEY; field < LENGTH; field += Long.BYTES)
        {
            hash = Hashing64.mix(hash, getLong(field));
        }
        return hash;
    }
}
