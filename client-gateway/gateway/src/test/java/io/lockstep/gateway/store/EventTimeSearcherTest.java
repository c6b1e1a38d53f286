package io.lockstep.gateway.store;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EventTimeSearcherTest
{
    private static final int BUCKET_SIZE = 1_000;

    private final long seed = Long.getLong("lockstep.seed", 1);
    private final Random random = new Random(seed);
    private int questions;

    private EventTimeSearcher search(final long[] timesMs)
    {
        return search(timesMs, 0);
    }

    /** Times of events; the first has number 1. Some of the first are gone. */
    private EventTimeSearcher search(final long[] timesMs, final int expired)
    {
        return new EventTimeSearcher(BUCKET_SIZE, 0 == expired ? 0 : timesMs.length, (bucket, numbers) ->
        {
            questions++;
            final Map<Long, Long> found = new HashMap<>();
            for (final long number : numbers)
            {
                assertEquals(bucket, number / BUCKET_SIZE);
                if (number > expired && number <= timesMs.length)
                {
                    found.put(number, timesMs[(int)number - 1]);
                }
            }
            return found;
        });
    }

    @Test
    void shouldFindTheFirstEventAtATime()
    {
        for (int round = 0; round < 300; round++)
        {
            final long[] timesMs = new long[random.nextInt(9) * BUCKET_SIZE / 2 + random.nextInt(3)];
            long timeMs = 1 + random.nextInt(3);
            for (int i = 0; i < timesMs.length; i++)
            {
                timeMs += random.nextInt(3);
                timesMs[i] = timeMs;
            }
            final EventTimeSearcher search = search(timesMs);
            for (final long wantedMs : List.of(0L, 1L, timeMs, timeMs + 1, random.nextLong(timeMs + 1)))
            {
                long expected = 1;
                while (wantedMs > 0 && expected <= timesMs.length && timesMs[(int)expected - 1] < wantedMs)
                {
                    expected++;
                }
                assertEquals(expected, search.firstAt(wantedMs), "seed " + seed + ", " + wantedMs);
            }
        }
    }

    @Test
    void shouldFindWhatIsLeftWhenTheOldestHaveExpired()
    {
        for (int round = 0; round < 300; round++)
        {
            final long[] timesMs = new long[2 + random.nextInt(5 * BUCKET_SIZE)];
            for (int i = 0; i < timesMs.length; i++)
            {
                timesMs[i] = 10 + 2L * i;
            }
            final int expired = 1 + random.nextInt(timesMs.length - 1);
            final EventTimeSearcher search = search(timesMs, expired);
            final int wanted = random.nextInt(timesMs.length);
            assertEquals(Math.max(expired, wanted) + 1, search.firstAt(timesMs[wanted]),
                "seed " + seed + ", " + expired + " of " + timesMs.length + " expired, " + wanted);
            assertEquals(timesMs.length + 1, search.firstAt(Long.MAX_VALUE), "seed " + seed);
        }
    }

    @Test
    void shouldAskFewQuestions()
    {
        final long[] timesMs = new long[100 * BUCKET_SIZE];
        for (int i = 0; i < timesMs.length; i++)
        {
            timesMs[i] = i + 1;
        }
        assertEquals(77_777, search(timesMs).firstAt(77_777));
        assertTrue(questions <= 16, "questions: " + questions);
    }
}
