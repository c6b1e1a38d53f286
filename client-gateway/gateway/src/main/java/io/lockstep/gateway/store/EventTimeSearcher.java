package io.lockstep.gateway.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Searches stored events for the sequence number at a given time. Events are numbered from 1 without gaps, in time
 * order, and stored in buckets; the oldest may have expired. Each query probes many numbers at once, since that costs
 * about as much as probing one.
 */
final class EventTimeSearcher
{
    private static final int MAX_EVENTS = 64;

    private final long bucketSize;
    private final long newest;
    private final Times times;

    interface Times
    {
        /**
         * Returns the epoch milliseconds of events in one bucket, keyed by number. Future and expired events are
         * absent.
         */
        Map<Long, Long> of(long bucket, List<Long> numbers);
    }

    /**
     * {@code newest} is the number of a stored event. An absent event up to that number counts as expired, and one
     * above it as not yet written. Pass 0 if no event has expired.
     */
    EventTimeSearcher(final long bucketSize, final long newest, final Times times)
    {
        this.bucketSize = bucketSize;
        this.newest = newest;
        this.times = times;
    }

    /** The number of the first event at or after a time. If there is none, the number that the next event will get. */
    long firstAt(final long timeMs)
    {
        if (timeMs <= 0)
        {
            return 1;
        }
        final long bucket = bucketOf(timeMs);
        // Invariant: the events up to number low are before the time, and event number high is not.
        long low = bucket * bucketSize;
        long high = low + bucketSize;
        while (high - low > 1)
        {
            final long step = 1 + (high - low - 1) / (MAX_EVENTS + 1);
            final List<Long> numbers = new ArrayList<>();
            for (long number = low + step; number < high; number += step)
            {
                numbers.add(number);
            }
            final Map<Long, Long> found = times.of(bucket, numbers);
            for (final long number : numbers)
            {
                if (!isBefore(number, found.get(number), timeMs))
                {
                    high = number;
                    break;
                }
                low = number;
            }
        }
        return high;
    }

    /** The last bucket whose first event is before the time, or bucket 0. */
    private long bucketOf(final long timeMs)
    {
        long low = 0;
        long high = 1;
        while (beginsBefore(high, timeMs))
        {
            low = high;
            high *= 2;
        }
        while (high - low > 1)
        {
            final long middle = low + (high - low) / 2;
            if (beginsBefore(middle, timeMs))
            {
                low = middle;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }

    private boolean beginsBefore(final long bucket, final long timeMs)
    {
        final long first = bucket * bucketSize;
        return isBefore(first, times.of(bucket, List.of(first)).get(first), timeMs);
    }

    private boolean isBefore(final long number, final Long eventMs, final long timeMs)
    {
        return null == eventMs ? number <= newest : eventMs < timeMs;
    }
}
