package io.lockstep.gateway.cluster;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A cluster that completes one command every 0.2 ms, under loads above and below that rate. */
class AdaptiveConcurrencyLimitTest
{
    private static final int MOST = 1024;
    private static final long ANSWER_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final AdaptiveConcurrencyLimit line = new AdaptiveConcurrencyLimit(MOST, MAX_WAIT_NS);
    private final Deque<Long> underWay = new ArrayDeque<>();
    private long nowNs;
    private int answered;
    private int refused;
    private long longestNs;

    /** Time passes in steps of one answer. */
    private void ask(final int answers, final int commandsPerAnswer)
    {
        answered = 0;
        refused = 0;
        longestNs = 0;
        for (int i = 0; i < answers; i++)
        {
            nowNs += ANSWER_NS;
            for (int command = 0; command < commandsPerAnswer; command++)
            {
                if (underWay.size() < line.limit())
                {
                    underWay.add(nowNs);
                }
                else
                {
                    refused++;
                }
            }
            answer();
        }
    }

    private void answer()
    {
        if (!underWay.isEmpty())
        {
            final long durationNs = nowNs + ANSWER_NS - underWay.remove();
            longestNs = Math.max(longestNs, durationNs);
            answered++;
            line.onAnswer(durationNs, underWay.size(), nowNs);
        }
    }

    @Test
    void shouldKeepTheWaitShortWhenTenTimesAsManyCome()
    {
        ask(10_000, 1);
        assertEquals(0, refused);

        ask(5_000, 10);
        ask(20_000, 10);
        assertEquals(20_000, answered, "the cluster is never idle");
        assertEquals(180_000, refused, 2_000);
        assertTrue(longestNs < 2 * MAX_WAIT_NS, "longest wait " + longestNs);

        ask(5_000, 0);
        ask(10_000, 1);
        assertEquals(0, refused);
        assertEquals(ANSWER_NS, longestNs);
        assertEquals(MOST, line.limit());
    }

    @Test
    void shouldForgiveADiskThatStalls()
    {
        ask(1_000, 1);
        final long stallNs = TimeUnit.MILLISECONDS.toNanos(150);
        for (long waitedNs = 0; waitedNs < stallNs; waitedNs += ANSWER_NS)
        {
            nowNs += ANSWER_NS;
            underWay.add(nowNs);
        }
        while (!underWay.isEmpty())
        {
            // All that waited for the disk are answered at once.
            answer();
        }
        ask(1_000, 1);
        assertEquals(0, refused);
    }

    @Test
    void shouldHaveNoLimitOfItsOwnWithoutALongestWait()
    {
        final AdaptiveConcurrencyLimit any = new AdaptiveConcurrencyLimit(MOST, 0);
        any.onAnswer(TimeUnit.SECONDS.toNanos(9), MOST, 1);
        assertEquals(MOST, any.limit());
    }
}
