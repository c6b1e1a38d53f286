package io.lockstep.core.limit;

import io.lockstep.core.types.ExchangeLimits;

import java.util.Arrays;

/**
 * How many resting orders one incoming order may meet. Each fill counts, and so does each prevented self-trade. All
 * other commands wait while an order matches, so this bounds their wait.
 */
public final class FillLimits
{
    /** The instrument id of the limit for all instruments without their own. */
    public static final int EXCHANGE_WIDE = 0;

    private static final int UNLIMITED = 0;
    /** An instrument then inherits the exchange-wide limit. If that is unset too, there is no limit. */
    private static final int UNSET = -1;

    private final int[] limits = new int[ExchangeLimits.MAX_INSTRUMENTS + 1];

    public FillLimits()
    {
        Arrays.fill(limits, UNSET);
    }

    public static boolean isValid(final int instrumentId, final int maxFills)
    {
        return maxFills >= (EXCHANGE_WIDE == instrumentId ? UNLIMITED : UNSET);
    }

    public boolean isSet(final int instrumentId)
    {
        return UNSET != limits[instrumentId];
    }

    /** Returns the value that was set: 0 is unlimited, and -1 selects the exchange-wide limit. */
    public int get(final int instrumentId)
    {
        return limits[instrumentId];
    }

    public void set(final int instrumentId, final int maxFills)
    {
        limits[instrumentId] = maxFills;
    }

    /** Returns the limit that applies in an instrument; Long.MAX_VALUE if there is none. */
    public long inForce(final int instrumentId)
    {
        final int limit = limits[UNSET == limits[instrumentId] ? EXCHANGE_WIDE : instrumentId];
        return limit <= UNLIMITED ? Long.MAX_VALUE : limit;
    }
}
