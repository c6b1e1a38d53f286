package io.lockstep.deploy.checker;

import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tracks the latest acknowledged command at each point in time. A response proves that its command was applied before
 * the response arrived.
 */
final class AcknowledgementTracker
{
    private final NavigableMap<Long, Long> commandSeqByTimeNs = new TreeMap<>();

    void add(final long answeredNs, final long commandSeq)
    {
        if (commandSeq > before(answeredNs + 1))
        {
            // Keep only the responses that raise the highest acknowledged sequence number.
            final Iterator<Long> later = commandSeqByTimeNs.tailMap(answeredNs, true).values().iterator();
            while (later.hasNext() && later.next() <= commandSeq)
            {
                later.remove();
            }
            commandSeqByTimeNs.put(answeredNs, commandSeq);
        }
    }

    /** Returns the first event sequence number of the latest command acknowledged before this time; 0 for none. */
    long before(final long timeNs)
    {
        final Map.Entry<Long, Long> entry = commandSeqByTimeNs.lowerEntry(timeNs);
        return null == entry ? 0 : entry.getValue();
    }
}
