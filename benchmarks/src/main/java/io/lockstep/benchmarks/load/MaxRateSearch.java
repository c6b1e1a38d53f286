package io.lockstep.benchmarks.load;

import java.util.function.LongFunction;

/** Searches for the highest sustained rate: multiplies the rate by a factor until a step fails. Single-threaded. */
final class MaxRateSearch
{
    /** The result if even the first rate was not sustained. */
    static final long NONE = 0;

    private final double factor;
    private final int maxSteps;

    MaxRateSearch(final double factor, final int maxSteps)
    {
        if (!(factor > 1))
        {
            throw new IllegalArgumentException("factor must be above 1: " + factor);
        }
        this.factor = factor;
        this.maxSteps = maxSteps;
    }

    /**
     * Returns the highest sustained rate, or {@link #NONE}.
     *
     * @param step runs one rate, and returns the reason why it was not sustained, or null if it was.
     */
    long search(final long firstRate, final LongFunction<String> step)
    {
        long sustained = NONE;
        long rate = firstRate;
        for (int i = 0; i < maxSteps && null == step.apply(rate); i++)
        {
            sustained = rate;
            rate = next(rate);
        }
        return sustained;
    }

    /** Returns the next step's rate, which is higher by at least 1. */
    long next(final long rate)
    {
        return Math.max(rate + 1, Math.round(rate * factor));
    }
}
