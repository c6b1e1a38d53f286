package io.lockstep.idle;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DriverLenderTest
{
    private static final long SHORT_TERM_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long FOR_EVER_NS = TimeUnit.HOURS.toNanos(1);

    private final Sleeper driver = new Sleeper();
    private volatile boolean needsOwner;
    private volatile boolean isDone;
    private final DriverLender lender = new DriverLender(driver, () -> needsOwner);

    @Test
    void shouldTakeTheDriverBackFromAnAgentThatHasStoppedAndNotLendItAgain()
    {
        assertFalse(lender.tryBorrow());
        assertTrue(lender.isWanted());
        lender.lend(SHORT_TERM_NS, () ->
        {
            assertTrue(lender.tryBorrow());
            lender.giveBack();
        });
        assertFalse(lender.isWanted());
    }

    @Test
    void shouldNotLendADriverThatNeedsItsOwner()
    {
        lender.lend(FOR_EVER_NS, () ->
        {
            needsOwner = true;
            assertFalse(lender.tryBorrow());
        });
        assertFalse(lender.isWanted());
    }

    @Test
    void shouldNeverLetTwoThreadsRunTheDriver() throws InterruptedException
    {
        final AtomicInteger runners = new AtomicInteger();
        final AtomicInteger loans = new AtomicInteger();
        final Thread agent = new Thread(() ->
        {
            while (!isDone)
            {
                if (lender.tryBorrow())
                {
                    runners.incrementAndGet();
                    loans.incrementAndGet();
                    driver.sleep(FOR_EVER_NS);
                    runners.decrementAndGet();
                    lender.giveBack();
                }
                Thread.yield();
            }
        });
        agent.setDaemon(true);
        agent.start();
        try
        {
            while (loans.get() < 200)
            {
                lender.lend(SHORT_TERM_NS, () -> {});
                assertEquals(0, runners.get());
            }
        }
        finally
        {
            isDone = true;
        }
        agent.join();
    }
}
