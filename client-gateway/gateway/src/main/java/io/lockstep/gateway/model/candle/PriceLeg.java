package io.lockstep.gateway.model.candle;

import java.util.SplittableRandom;

/**
 * A piece of a synthetic price path that stays between its first and its last price. It splits into a move, a
 * retracement and another move, as in Mandelbrot's cartoon of Brownian motion. So the high, the low and the volume of
 * any time range follow from a few legs, and no finer detail can contradict them. Immutable.
 *
 * @param begin epoch time in steps of {@link #STEP_MS}, inclusive.
 * @param end exclusive.
 * @param seed determines all detail within the leg.
 */
record PriceLeg(long begin, long end, double fromTicks, double toTicks, Flow buys, Flow sells, long seed)
{
    /** The shortest leg. It divides a second, so that no leg of one step spans two candles. */
    static final long STEP_MS = 250;

    private static final double MIN_RETRACEMENT = 0.12;
    private static final double MAX_RETRACEMENT = 0.5;
    private static final double MAX_SKEW = 0.35;
    /** Takers favour the direction of a retracement by this fraction. */
    private static final double TAKER_BIAS = 0.3;

    /**
     * The volume of one taker side.
     *
     * @param tickLots the sum of price times quantity.
     */
    record Flow(long lots, long tickLots)
    {
        static Flow at(final long lots, final double ticks)
        {
            return new Flow(lots, Math.round(lots * ticks));
        }

        /** Divides the volume so that both sums are exact, and each part trades at its own average price. */
        private Flow[] split(final double middleShare, final double[] ticks)
        {
            final Flow middle = at((long)(lots * middleShare), ticks[1]);
            final long restLots = lots - middle.lots;
            final long restTickLots = tickLots - middle.tickLots;
            final long firstLots = Math.max(0, Math.min(
                restLots, Math.round((restLots * ticks[2] - restTickLots) / (ticks[2] - ticks[0]))));
            // The larger part absorbs the rounding error.
            final boolean isFirstSmaller = firstLots < restLots - firstLots;
            final Flow smaller = isFirstSmaller ? at(firstLots, ticks[0]) : at(restLots - firstLots, ticks[2]);
            final Flow larger = new Flow(restLots - smaller.lots, restTickLots - smaller.tickLots);
            return isFirstSmaller ? new Flow[]{smaller, middle, larger} : new Flow[]{larger, middle, smaller};
        }
    }

    /** Splits a leg of at least two steps. The second of the three parts may be empty. */
    PriceLeg[] split()
    {
        final SplittableRandom random = new SplittableRandom(seed);
        final long steps = end - begin;
        final double back = 2 == steps ? 0 : between(random, MIN_RETRACEMENT, MAX_RETRACEMENT);
        final double first = (1 + back) / 2 + (1 - back) * between(random, -MAX_SKEW, MAX_SKEW);
        final double last = 1 + back - first;
        // As in a random walk, a move takes a time proportional to its square.
        final double stepsPerSquare = steps / (first * first + back * back + last * last);
        final long backSteps = 2 == steps ? 0 : Math.max(1, (long)(back * back * stepsPerSquare));
        final long turn =
            begin + Math.max(1, Math.min(steps - backSteps - 1, Math.round(first * first * stepsPerSquare)));
        final double height = toTicks - fromTicks;
        final double peak = fromTicks + first * height;
        final double trough = peak - back * height;
        final double[] averages = {(fromTicks + peak) / 2, (peak + trough) / 2, (trough + toTicks) / 2};
        final double share = (double)backSteps / steps;
        final double bias = Math.copySign(TAKER_BIAS, height);
        final Flow[] bought = buys.split(share * (1 - bias), averages);
        final Flow[] sold = sells.split(share * (1 + bias), averages);
        return new PriceLeg[]{
            new PriceLeg(begin, turn, fromTicks, peak, bought[0], sold[0], random.nextLong()),
            new PriceLeg(turn, turn + backSteps, peak, trough, bought[1], sold[1], random.nextLong()),
            new PriceLeg(turn + backSteps, end, trough, toTicks, bought[2], sold[2], random.nextLong())};
    }

    /** Built on nextLong alone, because the JDK's algorithms for doubles have changed between releases. */
    static double between(final SplittableRandom random, final double min, final double max)
    {
        return min + (max - min) * (random.nextLong() >>> 11) * 0x1.0p-53;
    }
}
