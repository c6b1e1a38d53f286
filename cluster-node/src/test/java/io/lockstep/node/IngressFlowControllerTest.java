package io.lockstep.node;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A leader in steps of one millisecond, on an artificial clock. Heavy senders always have a further message. */
class IngressFlowControllerTest
{
    private static final int MESSAGE_BYTES = 1_024;
    private static final int LIGHT_SENDER = -1;
    private static final int LIGHT_BYTES = 64;
    private static final int MESSAGES_PER_MS = 100;
    private static final int RUN_MS = 10_000;

    private final long[] appendedByMs = new long[RUN_MS];
    private final IngressFlowController controller = new IngressFlowController(
        () -> this.appended, () -> this.committed, () -> this.applied, () -> TimeUnit.MILLISECONDS.toNanos(this.nowMs));
    private long appended;
    private long committed;
    private long applied;
    private int nowMs;

    @ParameterizedTest
    @CsvSource({
        "1, 2, 1000", "1, 2, 20000", "1, 10, 5000", "1, 200, 5000", "10, 2, 1000", "10, 10, 20000", "10, 200, 5000"})
    void shouldKeepTheServiceBusyAndItsQueueShort(final int heavySenders, final int commitMs, final int bytesPerMs)
    {
        run(RUN_MS / 2, heavySenders, commitMs, bytesPerMs);
        final long before = applied;
        final long longestQueueBytes = run(RUN_MS / 2, heavySenders, commitMs, bytesPerMs);

        final double utilisation = (double)(applied - before) / bytesPerMs / (RUN_MS / 2);
        assertTrue(utilisation > 0.95, "utilisation " + utilisation);
        assertTrue(longestQueueBytes / bytesPerMs <= 60 + commitMs, longestQueueBytes / bytesPerMs + " ms of work");
    }

    /** The service needs a tenth of its time, but gets a core only now and then. */
    @ParameterizedTest
    @CsvSource({"2, 30", "10, 30", "10, 100"})
    void shouldNotHoldASteadySenderBehindAServiceThatWaitsForACore(final int commitMs, final int periodMs)
    {
        long sent = 0;
        for (; nowMs < RUN_MS; nowMs++)
        {
            while (sent <= nowMs && controller.admit(0, MESSAGE_BYTES))
            {
                appended += MESSAGE_BYTES;
                sent++;
            }
            assertTrue(nowMs < 1_000 || nowMs - sent < periodMs, nowMs - sent + " messages wait at " + nowMs + " ms");
            advance(commitMs, nowMs % periodMs < periodMs / 10 ? 100 * MESSAGE_BYTES : 0);
        }
    }

    @Test
    void shouldKeepItsWindowThroughAQuietTime()
    {
        run(1_000, 1, 10, 20_000);
        for (; nowMs < 5_000; nowMs++)
        {
            appended += controller.admit(0, MESSAGE_BYTES) ? MESSAGE_BYTES : 0;
            advance(10, 20_000);
        }

        for (int message = 0; message < 100; message++)
        {
            assertTrue(controller.admit(0, MESSAGE_BYTES), "message " + message + " of a burst");
        }
    }

    @Test
    void shouldAdmitAHeldSenderOnceASecondWhileTheServiceStalls()
    {
        while (controller.admit(0, MESSAGE_BYTES))
        {
            appended += MESSAGE_BYTES;
            controller.run();
        }
        controller.run();
        assertTrue(controller.hasHeld());

        nowMs = 999;
        controller.run();
        assertFalse(controller.admit(0, MESSAGE_BYTES));
        nowMs = 1_000;
        controller.run();
        assertTrue(controller.admit(0, MESSAGE_BYTES));
    }

    @Test
    void shouldHoldNothingAfterTheLeadershipHasEnded()
    {
        run(100, 1, 2, 0);
        appended = -1;

        for (int cycle = 0; cycle < 1_000; cycle++)
        {
            controller.run();
            assertTrue(controller.admit(0, MESSAGE_BYTES));
        }
    }

    private void advance(final int commitMs, final int appliedBytes)
    {
        appendedByMs[nowMs] = appended;
        committed = nowMs < commitMs ? 0 : appendedByMs[nowMs - commitMs];
        applied = Math.min(committed, applied + appliedBytes);
        controller.run();
    }

    /** Returns the most bytes that were committed and not applied. */
    private long run(final int durationMs, final int heavySenders, final int commitMs, final int bytesPerMs)
    {
        long longestQueueBytes = 0;
        int lightHolds = 0;
        for (int i = 0; i < durationMs; i++, nowMs++)
        {
            for (int message = 0; message < MESSAGES_PER_MS; message++)
            {
                appended += controller.admit((nowMs + message) % heavySenders, MESSAGE_BYTES) ? MESSAGE_BYTES : 0;
            }
            if (0 == nowMs % 10)
            {
                lightHolds += controller.admit(LIGHT_SENDER, LIGHT_BYTES) ? 0 : 1;
                appended += LIGHT_BYTES;
            }
            advance(commitMs, bytesPerMs);
            longestQueueBytes = Math.max(longestQueueBytes, committed - applied);
        }
        assertEquals(0, lightHolds, "holds of the light sender");
        return longestQueueBytes;
    }
}
