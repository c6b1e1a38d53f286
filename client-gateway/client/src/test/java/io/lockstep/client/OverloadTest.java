package io.lockstep.client;

import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client that offers more than an exchange answers, in steps of one millisecond on an artificial clock. */
class OverloadTest
{
    private static final int ACCOUNTS = 10_000;

    private final ArrayDeque<Sent> queue = new ArrayDeque<>();
    private final OrderRequest order = new OrderRequest().instrumentId(1).side(Side.BUY).price(1).quantity(1)
        .clientOrderId("o");
    private final ExchangeClient client = new ExchangeClient(
        new ExchangeClient.Context().maxInFlight(65_536).recoveryTimeoutNs(0)
            .nanoClock(() -> MILLISECONDS.toNanos(this.nowMs))
            .listener(new NoOpListener()
            {
                @Override
                public void onOutcomeUnknown(final long correlationId, final int templateId)
                {
                    unknownCount++;
                }
            }),
        (receiver) -> transport = new FakeTransport(receiver));
    private FakeTransport transport;
    private long nowMs;
    private int unknownCount;
    private int orderCount;

    private record Sent(long correlationId, long timeMs)
    {
    }

    OverloadTest()
    {
        transport.isRecording = false;
        transport.connect(0);
    }

    @Test
    void shouldHoldOrdersBackAndLetCancelsThroughAtThreeTimesTheCapacity()
    {
        run(2_000, 30, 10, 1);

        assertEquals(80_000, run(8_000, 30, 10, 1), "answers");
        assertEquals(0, unknownCount, "unknown outcomes");
        assertEquals(0, client.resendCount(), "resends");
        assertTrue(client.inFlight() < 1_500, client.inFlight() + " in flight");
        while (place())
        {
            // Fills the window.
        }
        assertTrue(client.cancelOrder(1, 1, 7, null) > 0, "a cancel is sent");
        assertTrue(client.haltTrading() > 0, "a staff command is sent");
    }

    @Test
    void shouldTakeABurstAgainAfterTheOverload()
    {
        run(2_000, 30, 10, 1);
        run(2_000, 1, 10, 1);

        for (int i = 0; i < 10_000; i++)
        {
            assertTrue(place());
        }
    }

    @Test
    void shouldRegainTheRateOfADistantClientAfterAStall()
    {
        run(1_000, 10, 100, 150);
        run(800, 10, 0, 150);
        run(5_000, 10, 100, 150);

        assertEquals(10_000, run(1_000, 10, 100, 150));
    }

    @Test
    void shouldResendNoCommandThatOnlyWaitsForItsTurn()
    {
        run(1, 2_000, 0, 1);
        run(2_100, 0, 1, 1);

        assertEquals(0, client.inFlight());
        assertEquals(0, client.resendCount());
    }

    @Test
    void shouldResendACommandThatALaterOneHasOvertaken()
    {
        place();
        queue.remove();
        run(1_100, 1, 1, 1);

        assertEquals(1, client.resendCount());
    }

    @Test
    void shouldKeepItsShareOfTheMessageLimitAndLeaveRoomForCancels()
    {
        reportLimit(2_000, 2, 0);

        assertEquals(1_000, client.messageLimit());
        assertEquals(500 + 10_000, run(10_000, 30, 100, 1), 2, "half a second's burst, and then the rate");
        int cancelCount = 0;
        while (client.cancelOrder(1 + cancelCount, 1, 7, null) > 0)
        {
            cancelCount++;
        }
        assertEquals(400, cancelCount, 2);
    }

    @Test
    void shouldCountQuoteLevelsAndWhatOtherSessionsHaveUsed()
    {
        reportLimit(1_000, 1, 100);
        final QuoteRequest quotes = new QuoteRequest().accountId(1).instrumentId(1);
        for (int level = 1; level <= 40; level++)
        {
            quotes.bid(level, 1);
        }

        for (int i = 0; i < 10; i++)
        {
            assertTrue(client.replaceQuotes(quotes) > 0);
        }
        assertEquals(ExchangeClient.BACK_PRESSURED, client.replaceQuotes(quotes));
        assertTrue(client.replaceQuotes(new QuoteRequest().accountId(1).instrumentId(1)) > 0, "no levels is a cancel");
    }

    @Test
    void shouldNotLetAStallTurnItsRateIntoABurst()
    {
        reportLimit(200, 1, 0);
        run(1_500, 1, 0, 1);
        assertEquals(100, client.inFlight());

        run(1, 0, 100, 1);
        run(400, 1, 0, 1);
        assertEquals(0, client.inFlight(), "the commands and their copies have only now been charged");
    }

    @Test
    void shouldForgetALimitThatANewLeaderDoesNotConfirm()
    {
        reportLimit(200, 1, 0);
        transport.connect(1);
        run(4_000, 0, 0, 1);
        assertEquals(200, client.messageLimit());

        run(2_000, 0, 0, 1);
        assertEquals(0, client.messageLimit());
    }

    private void reportLimit(final int messagesPerSecond, final int sessionCount, final long usedMs)
    {
        transport.deliver(Answers.messageLimit(messagesPerSecond, sessionCount, MILLISECONDS.toNanos(usedMs)));
        client.poll();
    }

    /** Returns the number of answers. */
    private int run(final int durationMs, final int ordersPerMs, final int answersPerMs, final int roundTripMs)
    {
        int answerCount = 0;
        for (int ms = 0; ms < durationMs; ms++)
        {
            for (int i = 0; i < ordersPerMs; i++)
            {
                place();
            }
            nowMs++;
            for (int i = 0; i < answersPerMs && !queue.isEmpty() && nowMs - queue.peek().timeMs() >= roundTripMs; i++)
            {
                transport.deliver(Answers.result(queue.remove().correlationId(), RejectCode.NONE));
                answerCount++;
            }
            client.poll();
        }
        return answerCount;
    }

    private boolean place()
    {
        final long correlationId = client.newOrder(order.accountId(1 + orderCount++ % ACCOUNTS));
        return correlationId > 0 && queue.add(new Sent(correlationId, nowMs));
    }
}
