package io.lockstep.core;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.feature.Feature;

/**
 * The clock that decides when money commands are evicted from deduplication. It is cluster time, less any recent leap
 * (a forward jump of several days). A leap may come from wrong system clocks, and cluster time cannot go back when they
 * are corrected. Because a leap evicts no transfer id, requests with the true time can be accepted again, and every
 * earlier request is still deduplicated.
 */
final class RetentionClock
{
    /** The total length of the leaps that this clock still ignores; 0 for none. */
    long lagNs;
    /** The cluster time at the end of the last ignored leap. */
    long leapEndNs;
    /** The leader's timestamp of the current command. It is set before each one, so no snapshot has it. */
    private long timestampNs;

    void advance(final long fromNs, final long toNs, final long leaderTimestampNs, final int featureLevel)
    {
        timestampNs = leaderTimestampNs;
        if (toNs - fromNs > ExchangeLimits.LEAP_NS && Feature.LEAPS_KEEP_TRANSFERS.isOn(featureLevel))
        {
            lagNs += toNs - fromNs;
            leapEndNs = toNs;
        }
        else if (0 != lagNs && toNs - leapEndNs > ExchangeLimits.TRANSFER_MEMORY_NS)
        {
            // All records from before the leap have expired by now.
            lagNs = 0;
            leapEndNs = 0;
        }
    }

    /**
     * Stops ignoring the leaps, unless the system clocks were set back since. A restore leaps over time in which the
     * lost history may have reused an expired transfer id, and the corrections must be able to reuse it too.
     */
    void onRestore(final long nowNs)
    {
        if (timestampNs >= nowNs)
        {
            lagNs = 0;
            leapEndNs = 0;
        }
    }

    /** It never decreases. */
    long timeNs(final long nowNs)
    {
        return nowNs - lagNs;
    }

    /**
     * Returns the earliest request time that is not stale. No request at or after it can have had its transfer id
     * evicted.
     */
    long earliestRequestTimeNs(final long nowNs)
    {
        return (0 == lagNs ? nowNs : Math.max(timeNs(nowNs), timestampNs)) - ExchangeLimits.MAX_REQUEST_AGE_NS;
    }
}
