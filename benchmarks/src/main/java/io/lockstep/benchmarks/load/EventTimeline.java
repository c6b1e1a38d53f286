package io.lockstep.benchmarks.load;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * When the cluster reached each event. It converts a reader's position into a lag in time, so no process is asked for
 * its own lag. Not thread-safe.
 */
final class EventTimeline
{
    /** The first and the last sample with each position. */
    private final NavigableMap<Long, long[]> timesNsByEventSeq = new TreeMap<>();

    void add(final long eventSeq, final long atNs)
    {
        if (timesNsByEventSeq.isEmpty() || eventSeq >= timesNsByEventSeq.lastKey())
        {
            timesNsByEventSeq.computeIfAbsent(eventSeq, (key) -> new long[]{atNs, atNs})[1] = atNs;
        }
    }

    /** The age of the first event that a reader lacks. An event before the first sample counts from that sample. */
    long lagNs(final long readerEventSeq, final long atNs)
    {
        final Map.Entry<Long, long[]> after = timesNsByEventSeq.higherEntry(readerEventSeq);
        if (null == after)
        {
            return 0;
        }
        final Map.Entry<Long, long[]> before = timesNsByEventSeq.floorEntry(readerEventSeq);
        long madeNs = after.getValue()[0];
        if (null != before)
        {
            final double share = (after.getKey() - readerEventSeq - 1.0) / (after.getKey() - before.getKey());
            madeNs -= (long)(share * (madeNs - before.getValue()[1]));
        }
        return Math.max(0, atNs - madeNs);
    }
}
