package io.lockstep.market;

import java.util.Random;

/**
 * Seeded random numbers that are identical on every JVM and machine, because {@link Random} and {@link StrictMath} are
 * specified bit for bit. Single-threaded.
 */
final class SeededRandom
{
    private final Random random;

    /**
     * @param run number of this run on its exchange.
     * @param stream distinguishes independent generators with the same seed and run.
     */
    SeededRandom(final long seed, final long run, final int stream)
    {
        random = new Random(mix(mix(mix(seed) + run) + stream));
    }

    /** SplitMix64's finaliser. It decorrelates adjacent seeds. */
    private static long mix(final long value)
    {
        long mixed = value + 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }

    /** Returns a uniform value in [0, 1). */
    double fraction()
    {
        return random.nextDouble();
    }

    /** Returns an approximately standard normal value: the sum of twelve uniform values, minus 6. */
    double gaussian()
    {
        double sum = -6;
        for (int i = 0; i < 12; i++)
        {
            sum += random.nextDouble();
        }
        return sum;
    }

    /** Returns a log-normal factor with median 1. */
    double size(final double spread)
    {
        return StrictMath.exp(spread * gaussian());
    }
}
