package io.lockstep.gateway.badday;

import io.lockstep.gateway.badday.Fault.Occasion;

import java.util.HashMap;
import java.util.Map;

/**
 * Decides which request or message draws which fault. A draw depends only on the plan, the route or stream, and the
 * ordinal within it. So neither time nor the interleaving of a bot's threads changes the schedule. Not thread-safe.
 */
final class FaultSchedule
{
    private final BadDayPlan plan;
    private final Map<String, Long> counts = new HashMap<>();

    /**
     * A fault that is due.
     *
     * @param subject the route or stream.
     * @param ordinal of the request or message within its subject, from 1.
     * @param random selects the fault's duration and variant.
     */
    record Draw(Fault fault, String subject, long ordinal, long random)
    {
        /** Both bounds are inclusive. */
        long between(final long min, final long max)
        {
            return min + (random >>> 1) % (max - min + 1);
        }

        boolean isHeads()
        {
            return 0 == (random & 1);
        }

        @Override
        public String toString()
        {
            return subject + " #" + ordinal;
        }
    }

    FaultSchedule(final BadDayPlan plan)
    {
        this.plan = plan;
    }

    /** Counts a request or message, and returns its fault; null if it has none. */
    Draw next(final String subject, final Occasion occasion)
    {
        final long ordinal = counts.merge(subject, 1L, Long::sum);
        final long hash = mix(mix(mix(plan.seed()) + subject.hashCode()) + ordinal);
        double total = 0;
        for (final Fault fault : plan.oneIn().keySet())
        {
            total += share(fault, occasion);
        }
        // Each fault gets a slice of the unit interval as wide as its probability. If the probabilities add up to more
        // than 1, all are scaled down equally.
        double point = (hash >>> 11) * 0x1.0p-53 * Math.max(1, total);
        for (final Fault fault : plan.oneIn().keySet())
        {
            point -= share(fault, occasion);
            if (point < 0)
            {
                return new Draw(fault, subject, ordinal, mix(hash));
            }
        }
        return null;
    }

    private double share(final Fault fault, final Occasion occasion)
    {
        return fault.strikes(occasion) ? 1.0 / plan.oneIn().get(fault) : 0;
    }

    /** One step of SplitMix64. The JDK does not promise that its generators keep their sequences. */
    private static long mix(final long value)
    {
        long bits = value + 0x9E3779B97F4A7C15L;
        bits = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
        return bits ^ bits >>> 31;
    }
}
