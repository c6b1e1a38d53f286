package io.lockstep.core;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.feature.Feature;

/**
 * The time by which money commands are forgotten. It is cluster time, less a recent leap. A leap may come from clocks
 * that were wrong, and cluster time cannot follow their correction. Because the leap evicts no transfer id, requests
 * with the true time can be accepted again, and every earlier one is still recognised.
 */
final class RetentionClock
{
    /** The length of the leaps that do not count yet; 0 for none. */
    long lagNs;
    /** The cluster time after the last of them. */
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
     * Lets the leaps count, unless the clocks were set back since. A restore leaps over time in which the lost history
     * may have used an expired transfer id again, and the corrections must be able to repeat that.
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

    /** An earlier request is stale. This bound is never so low that the request's id could have been forgotten. */
    long earliestRequestTimeNs(final long nowNs)
    {
        return (0 == lagNs ? nowNs : Math.max(timeNs(nowNs), timestampNs)) - ExchangeLimits.MAX_REQUEST_AGE_NS;
    }
}
