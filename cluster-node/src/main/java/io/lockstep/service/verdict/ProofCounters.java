package io.lockstep.service.verdict;

import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongHashMap;

/** The counter of the last command of each open session with proof of sender. It is 0 before the first. */
public final class ProofCounters
{
    /** Holds more sessions than a cluster admits, so the map never grows. */
    private static final int CAPACITY = 256;

    private final Long2LongHashMap bySessionId = new Long2LongHashMap(CAPACITY, Hashing.DEFAULT_LOAD_FACTOR, 0);

    /** Returns false, and changes nothing, unless the counter is above the session's last. */
    public boolean advance(final long sessionId, final long counter)
    {
        if (counter <= bySessionId.get(sessionId))
        {
            return false;
        }
        bySessionId.put(sessionId, counter);
        return true;
    }

    public long get(final long sessionId)
    {
        return bySessionId.get(sessionId);
    }

    public void remove(final long sessionId)
    {
        bySessionId.remove(sessionId);
    }

    /** Returns the sessions that have a counter, in ascending order. */
    public long[] sessionIds()
    {
        return bySessionId.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
    }
}
