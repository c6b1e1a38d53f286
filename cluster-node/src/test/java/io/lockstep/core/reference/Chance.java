package io.lockstep.core.reference;

import java.util.List;
import java.util.SplittableRandom;

/** Seeded random choices for the generators. */
final class Chance
{
    private final SplittableRandom random;

    Chance(final long seed)
    {
        random = new SplittableRandom(seed);
    }

    boolean percent(final int percent)
    {
        return random.nextInt(100) < percent;
    }

    boolean oneIn(final int count)
    {
        return 0 == random.nextInt(count);
    }

    /** Both ends included. */
    long between(final long low, final long high)
    {
        return low >= high ? low : random.nextLong(low, high + 1);
    }

    int below(final int bound)
    {
        return random.nextInt(bound);
    }

    <T> T of(final List<T> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }

    @SafeVarargs
    final <T> T of(final T... choices)
    {
        return choices[random.nextInt(choices.length)];
    }

    /** Now and then none of them. */
    @SafeVarargs
    final <T> T orNull(final T... choices)
    {
        return oneIn(choices.length + 1) ? null : choices[random.nextInt(choices.length)];
    }

    /** The first is drawn about as often as all that come after the second, and so on. */
    int zipf(final int count)
    {
        return (int)(count / (1L + random.nextInt(count))) - 1;
    }

    /** A value where arithmetic likes to break. */
    long edge()
    {
        switch (random.nextInt(6))
        {
            case 0:
                return 0;

            case 1:
                return random.nextInt(7) - 3;

            case 2:
                return Long.MAX_VALUE - random.nextInt(3);

            case 3:
                return Long.MIN_VALUE + random.nextInt(3);

            default:
                final long value = (1L << random.nextInt(63)) + random.nextInt(5) - 2;
                return random.nextInt(4) == 0 ? -value : value;
        }
    }

    int intEdge()
    {
        return oneIn(2) ? (int)edge() : of(0, 1, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, 4_096, 4_097);
    }
}
