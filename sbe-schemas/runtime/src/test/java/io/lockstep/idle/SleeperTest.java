package io.lockstep.idle;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** No sleep ends by itself here, so a lost wake-up runs into the test's timeout. */
@Timeout(60)
class SleeperTest
{
    private static final int HAND_OVERS = 20_000;
    private static final long FOREVER_NS = TimeUnit.HOURS.toNanos(1);

    private final AtomicInteger turn = new AtomicInteger();

    @Test
    void shouldLoseNoWakeupBetweenAParkingAndASelectingThread() throws InterruptedException
    {
        final SocketSleeper selecting = new SocketSleeper();
        selecting.open();
        try
        {
            handOver(selecting, new Sleeper());
        }
        finally
        {
            selecting.close();
        }
    }

    @Test
    void shouldWakeTheSelectingThreadAfterAnInterruptedCallerHasClosedThePipe() throws InterruptedException
    {
        final SocketSleeper selecting = new SocketSleeper();
        selecting.open();
        try
        {
            Thread.currentThread().interrupt();
            selecting.unblock();
            Thread.interrupted();
            handOver(selecting, new Sleeper());
        }
        finally
        {
            selecting.close();
        }
    }

    private void handOver(final Sleeper even, final Sleeper odd) throws InterruptedException
    {
        final Thread thread = new Thread(() -> play(1, odd, even), "odd");
        thread.setDaemon(true);
        thread.start();
        play(0, even, odd);
        assertEquals(HAND_OVERS, turn.get());
        thread.join();
    }

    private void play(final int parity, final Sleeper self, final Sleeper other)
    {
        for (int now = turn.get(); now < HAND_OVERS && !Thread.currentThread().isInterrupted(); now = turn.get())
        {
            if (parity == now % 2)
            {
                turn.lazySet(now + 1);
                other.wake();
            }
            else
            {
                self.sleep(FOREVER_NS);
            }
        }
    }
}
