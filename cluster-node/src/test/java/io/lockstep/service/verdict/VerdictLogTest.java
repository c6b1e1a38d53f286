package io.lockstep.service.verdict;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

class VerdictLogTest
{
    private static final int CAPACITY = 16;

    /** A bucket holds 32 bits of a position, so some runs cross the sign bit and the wrap-around. */
    @ParameterizedTest(name = "seed {0}, from position {1}")
    @CsvSource({"1, 1", "2, 1", "3, 2147483000", "4, 4294967000", "5, 4294967295", "6, 1099511627000"})
    void shouldFindExactlyTheKeysThatAreInTheRing(final long seed, final long firstPosition)
    {
        final long[] keys = new SplittableRandom(Long.getLong("lockstep.seed", seed)).longs(2_000).toArray();
        final VerdictLog log = new VerdictLog(CAPACITY, 1, firstPosition);
        final Verdict verdict = new Verdict();
        log.preTouch();
        for (int newest = 0; newest < keys.length; newest++)
        {
            if (log.isFull())
            {
                log.removeOldest(0, 0, verdict);
            }
            verdict.key = keys[newest];
            verdict.digest = newest;
            log.add(verdict);
            for (int i = Math.max(0, newest - 3 * CAPACITY); i <= newest; i++)
            {
                assertEquals(newest - i < CAPACITY, log.find(keys[i], i, verdict), "key " + i + " after " + newest);
            }
        }
    }
}
