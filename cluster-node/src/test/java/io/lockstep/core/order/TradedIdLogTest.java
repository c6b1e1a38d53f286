package io.lockstep.core.order;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.InvariantViolation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TradedIdLogTest
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETENTION_S = ExchangeLimits.TRADED_ID_MEMORY_NS / SECOND_NS;

    private TradedIdLog log = new TradedIdLog();

    private record Entry(long second, long key)
    {
    }

    /**
     * With a limit of 10,000, the keys keep changing between the two indexes. In the last two rows, the positions pass
     * 2^31 and 2^32.
     */
    @ParameterizedTest
    @CsvSource({"0, 1", "10000, 1", "2147483647, 1", "10000, 524280", "10000, -8"})
    void shouldKnowExactlyTheKeysOfTheLastThreeMinutes(final int smallIndexKeys, final int firstPage)
    {
        log = new TradedIdLog(smallIndexKeys, firstPage);
        final long seed = Long.getLong("lockstep.seed", 1);
        System.out.println("TradedIdLogTest -Dlockstep.seed=" + seed);
        final Random random = new Random(seed);
        final Deque<Entry> kept = new ArrayDeque<>();
        long nowNs = 0;
        for (int step = 0; step < 400; step++)
        {
            nowNs += random.nextLong((0 == step % 50 ? 300 : 20) * SECOND_NS);
            log.advanceTime(nowNs);
            while (!kept.isEmpty() && kept.peek().second < nowNs / SECOND_NS - RETENTION_S)
            {
                assertFalse(log.contains(kept.remove().key, false), "an expired key");
            }
            for (int left = random.nextInt(0 == step % 7 ? 9_000 : 40); left > 0; left--)
            {
                // Few buckets make long chains, which end at expired keys.
                kept.add(new Entry(nowNs / SECOND_NS, random.nextLong() >>> 22));
                log.add(kept.peekLast().key);
            }
            assertEquals(List.copyOf(kept), entries());
            if (0 == step % 10)
            {
                kept.forEach((entry) -> assertTrue(log.contains(entry.key, false), "a kept key"));
                kept.forEach((entry) -> assertEquals(0 == (entry.key & 1), log.contains(entry.key, true)));
            }
        }
    }

    @Test
    void shouldFindEachKeyAtOnceAfterAPreTouch()
    {
        log.preTouch();
        for (int i = 1; i <= 300; i++)
        {
            final long idHash = Hashing64.finish(i);
            assertFalse(log.contains(idHash, false));
            log.add(TradedIdLog.key(idHash, 0 == i % 2));
            assertTrue(log.contains(idHash, false));
            assertEquals(0 != i % 2, log.contains(idHash, true));
            assertEquals(i, log.size());
        }
        assertThrows(InvariantViolation.class, log::preTouch, "it would forget the keys");
    }

    /** A snapshot ends the batch, so a node that took none would otherwise diverge. */
    @Test
    void shouldExpireTheKeysOfAnUnfinishedBatch()
    {
        log.advanceTime(SECOND_NS);
        log.add(Hashing64.finish(1));
        log.advanceTime((RETENTION_S + 2) * SECOND_NS);

        assertFalse(log.contains(Hashing64.finish(1), false));
        assertEquals(0, log.size());
    }

    @Test
    void shouldForgetNothingAtItsCapacity()
    {
        for (int i = 0; i < ExchangeLimits.MAX_TRADED_IDS - 1; i++)
        {
            log.advanceTime((1 + i / 4_000_000) * SECOND_NS);
            log.add(Hashing64.finish(i));
        }
        assertFalse(log.isFull());
        log.add(1);
        assertTrue(log.isFull());

        log.add(2);
        log.advanceTime((RETENTION_S + 2) * SECOND_NS - 1);
        assertTrue(log.contains(Hashing64.finish(1), false) && log.contains(2, false));
        log.advanceTime((RETENTION_S + 2) * SECOND_NS);
        assertEquals(ExchangeLimits.MAX_TRADED_IDS + 1 - 4_000_000, log.size());
    }

    @Test
    void shouldMakeRoomWhileClusterTimeStandsStill()
    {
        log.advanceTime(SECOND_NS);
        log.add(Hashing64.finish(-1));
        log.advanceTime(2 * SECOND_NS);
        for (int i = 1; i <= ExchangeLimits.MAX_TRADED_IDS; i++)
        {
            log.add(Hashing64.finish(i));
        }

        log.advanceTime(2 * SECOND_NS);

        assertEquals(ExchangeLimits.MAX_TRADED_IDS - 1, log.size());
        assertFalse(log.contains(Hashing64.finish(-1), false) || log.contains(Hashing64.finish(1), false));
        assertTrue(log.contains(Hashing64.finish(2), false));

        log.advanceTime(3 * SECOND_NS);
        log.add(1);
        log.advanceTime(3 * SECOND_NS);
        assertFalse(log.isFull(), "once time has moved on");
        log.advanceTime((RETENTION_S + 3) * SECOND_NS);
        assertEquals(1, log.size());
    }

    /** Without one link for all its uses, this takes hours. */
    @Test
    void shouldLookUpAReusedIdInConstantTime()
    {
        final long idHash = Hashing64.finish(1);
        log.advanceTime(SECOND_NS);
        for (int i = 0; i < 2_000_000; i++)
        {
            assertFalse(log.contains(idHash, true));
            log.add(TradedIdLog.key(idHash, true));
        }
        assertTrue(log.contains(idHash, false));
    }

    /** Only the keys of one bucket in 256 take part, which loads those buckets as the whole rate would. */
    @Test
    void shouldSeldomReadAnEntryForANewIdWhenItStaysNearItsCapacity()
    {
        log = new TradedIdLog(0, 1);
        final long sampledBuckets = ~(0xFFL << Integer.SIZE);
        final int keysPerSecond = (int)(ExchangeLimits.MAX_TRADED_IDS / (RETENTION_S + 1) / 256);
        final long lookupCount = 10 * RETENTION_S * keysPerSecond;
        for (long i = 0; i < lookupCount; i++)
        {
            final long idHash = Hashing64.finish(i) & sampledBuckets;
            log.advanceTime((1 + i / keysPerSecond) * SECOND_NS);
            assertFalse(log.contains(idHash, false));
            log.add(idHash);
        }

        final double stepsPerLookup = (double)log.chainStepCount() / lookupCount;
        assertTrue(stepsPerLookup > 0 && stepsPerLookup < 0.2, stepsPerLookup + " cache misses for each lookup");
    }

    private List<Entry> entries()
    {
        final List<Entry> entries = new ArrayList<>();
        log.forEach(new long[100], (second, keys, count) ->
        {
            for (int i = 0; i < count; i++)
            {
                entries.add(new Entry(second, keys[i]));
            }
        });
        return entries;
    }
}
