package io.lockstep.deploy.checker;

import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Which commands were known to be applied at which time: an answer proves that its command came before. */
final class Acknowledgements
{
    private final NavigableMap<Long, Long> commandSeqByTimeNs = new TreeMap<>();

    void add(final long answeredNs, final long commandSeq)
    {
        if (commandSeq > before(answeredNs + 1))
        {
            // Only answers that raise the maximum are kept.
            final Iterator<Long> later = commandSeqByTimeNs.tailMap(answeredNs, true).values().iterator();
            while (later.hasNext() && later.next() <= commandSeq)
            {
                later.remove();
            }
            commandSeqByTimeNs.put(answeredNs, commandSeq);
        }
    }

    /** @return the latest command that was acknowledged before the time; 0 for none. */
    long before(final long timeNs)
    {
        final Map.Entry<Long, Long> entry = commandSeqByTimeNs.lowerEntry(timeNs);
        return null == entry ? 0 : entry.getValue();
    }
}
