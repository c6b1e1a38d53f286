package io.lockstep.benchmarks.load;

/**
 * Searches for the highest rate that the exchange can hold. Short probe runs bracket the rate and then bisect. The
 * result must then pass a full-length run, called a hold. After each failed hold, the rate is lowered.
 */
final class HeldRateSearch
{
    static final double FACTOR = 2;

    private static final double RESOLUTION = 1.1;
    private static final double BACKOFF = 0.85;
    private static final long MAX_RATE = 10_000_000;

    /** Runs one rate. */
    interface Trial
    {
        boolean passes(long ratePerSecond, boolean isHold);
    }

    private final double factor;
    private final int maxSteps;
    private final Trial trial;

    /** @param maxSteps the maximum number of probes, and also of holds. */
    HeldRateSearch(final double factor, final int maxSteps, final Trial trial)
    {
        this.factor = factor;
        this.maxSteps = maxSteps;
        this.trial = trial;
    }

    /** Returns the rate that was held, or {@link MaxRateSearch#NONE}. */
    long search(final long firstRate)
    {
        final long probed = probe(firstRate);
        long rate = probed;
        // Give up at a quarter of the rate that passed a probe: a failure that far below it is not caused by the rate.
        for (int i = 0; i < maxSteps && rate > probed / 4; i++)
        {
            if (trial.passes(rate, true))
            {
                return rate;
            }
            rate = (long)(rate * BACKOFF);
        }
        return MaxRateSearch.NONE;
    }

    private long probe(final long firstRate)
    {
        long passed = MaxRateSearch.NONE;
        long failed = MAX_RATE + 1;
        long rate = firstRate;
        for (int i = 0; i < maxSteps && rate > passed && rate < failed && failed > passed * RESOLUTION; i++)
        {
            // One stall, or code that is still being compiled, must not cap the whole search.
            if (trial.passes(rate, false) || trial.passes(rate, false))
            {
                passed = rate;
            }
            else
            {
                failed = rate;
            }
            rate = failed > MAX_RATE ? Math.max(rate + 1, Math.round(rate * factor)) : (passed + failed) / 2;
        }
        return passed;
    }
}
