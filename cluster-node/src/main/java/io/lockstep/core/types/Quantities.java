package io.lockstep.core.types;

/**
 * Exact arithmetic on money. A product that does not fit in a long gives {@link #OVERFLOW}.
 */
public final class Quantities
{
    public static final long OVERFLOW = -1;
    /** Sentinel for an absent price, quantity or amount. It is SBE's null value for int64. */
    public static final long NULL_VALUE = Long.MIN_VALUE;
    /** Parts per million. */
    public static final long PPM = 1_000_000L;

    private static final long MAX_FAST_PPM_AMOUNT = Long.MAX_VALUE / PPM;

    private Quantities()
    {
    }

    /** Returns a × b, or {@link #OVERFLOW}. The factors must not be negative. */
    public static long multiply(final long a, final long b)
    {
        final long low = a * b;
        return ((a | b) >>> 31) == 0 || (Math.multiplyHigh(a, b) == 0 && low >= 0) ? low : OVERFLOW;
    }

    /** Returns a × b × c, or {@link #OVERFLOW}. The factors must not be negative. */
    public static long multiply(final long a, final long b, final long c)
    {
        final long ab = multiply(a, b);
        return ab < 0 ? OVERFLOW : multiply(ab, c);
    }

    /**
     * Returns ⌈amount × ppm / 10^6⌉, never more than the amount. Fees use it, so rounding favours the exchange.
     *
     * @param amount not negative.
     * @param ppm 0 to {@link #PPM}.
     */
    public static long shareRoundedUp(final long amount, final long ppm)
    {
        if (amount <= MAX_FAST_PPM_AMOUNT)
        {
            return (amount * ppm + (PPM - 1)) / PPM;
        }
        final long whole = amount / PPM;
        final long rest = amount % PPM;
        return whole * ppm + (rest * ppm + (PPM - 1)) / PPM;
    }

    /**
     * Returns ⌊amount × ppm / 10^6⌋. Rebates use it, so rounding favours the exchange.
     *
     * @param amount not negative.
     * @param ppm 0 to {@link #PPM}.
     */
    public static long shareRoundedDown(final long amount, final long ppm)
    {
        if (amount <= MAX_FAST_PPM_AMOUNT)
        {
            return amount * ppm / PPM;
        }
        final long whole = amount / PPM;
        final long rest = amount % PPM;
        return whole * ppm + rest * ppm / PPM;
    }
}
