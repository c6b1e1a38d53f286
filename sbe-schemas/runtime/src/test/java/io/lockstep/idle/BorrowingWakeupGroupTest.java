package io.lockstep.idle;

import io.aeron.Publication;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

/** The receiving agent runs its media driver. No loan ends by itself. */
class BorrowingWakeupGroupTest extends CoalescingWakeupGroupTest
{
    private int sentCount;

    @BeforeEach
    void borrow()
    {
        receiver.idleStrategy.borrowDriver();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReceiveOnTheAgentsThreadUntilTheGroupPollsOrRecallsTheDriver(final boolean isRecalled)
    {
        final Publication publication = connectAndBorrow();
        for (int i = 0; i < 100; i++)
        {
            exchange(publication);
            assertSame(Thread.currentThread(), receiver.receivingThread);
        }

        // The agent now does not idle, as if it were blocked.
        receiver.receivingThread = null;
        final Runnable endLoan = isRecalled ? receiver.group::recallDriver : receiver.group::startPolling;
        offer(publication, sentCount);
        await(() ->
        {
            endLoan.run();
            return null != receiver.receivingThread;
        });
        assertNotSame(Thread.currentThread(), receiver.receivingThread);
    }

    /** Only the sender's heartbeats could end the sleeps otherwise, and they are too few. */
    @Test
    void shouldWakeAnAgentThatSleepsInTheDriver()
    {
        connectAndBorrow();
        final Thread agent = new Thread(() -> IntStream.range(0, 2_000).forEach((i) -> receiver.idleStrategy.idle(0)));
        agent.setDaemon(true);
        agent.start();
        await(() ->
        {
            receiver.idleStrategy.wake();
            return !agent.isAlive();
        });
    }

    @Test
    void shouldReceiveWhileTheAgentIsNeverIdle()
    {
        final Publication publication = connectAndBorrow();
        receiver.receivingThread = null;
        offer(publication, sentCount);

        await(() ->
        {
            receiver.idleStrategy.idle(1);
            return null != receiver.receivingThread;
        });
        assertSame(Thread.currentThread(), receiver.receivingThread);
    }

    private Publication connectAndBorrow()
    {
        final Publication publication = connectAndSleep();
        while (Thread.currentThread() != receiver.receivingThread)
        {
            exchange(publication);
        }
        return publication;
    }

    private void exchange(final Publication publication)
    {
        offer(publication, sentCount++);
        receive(sentCount);
    }
}
