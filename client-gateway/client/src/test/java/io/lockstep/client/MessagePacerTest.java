package io.lockstep.client;

import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.SimulatedLeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.function.LongSupplier;

import static io.lockstep.service.SimulatedLeader.ACCOUNT_ID;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client that sends all that it may, against the real service, in steps of 10 ms on an artificial clock. */
class MessagePacerTest
{
    private static final int STEP_MS = 10;
    private static final int TICK_MS = 100;
    private static final LongSupplier NOTHING = () -> ExchangeClient.BACK_PRESSURED;

    private final OrderRequest order =
        new OrderRequest().accountId(ACCOUNT_ID).instrumentId(1).side(Side.SELL).price(5_000_000).quantity(1);
    private final SimulatedLeader leader = new SimulatedLeader(this::nowNs, this::onReply);
    private ExchangeClient client;
    private FakeTransport transport;
    private long nowMs;
    private int busyCount;
    private int unknownCount;
    private int sentCount;
    private boolean isStalled;
    private boolean losesCommands;
    private boolean losesReplies;

    MessagePacerTest()
    {
        connect(new ExchangeClient.Context().replyTimeoutNs(MILLISECONDS.toNanos(60_000)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5_000})
    void shouldKeepItsSessionThroughASteepCutAndSoonSendAtTheNewLimit(final int earlierLimit)
    {
        leader.setLimit(earlierLimit);
        run(TICK_MS, NOTHING);
        fill(this::query);
        assertTrue(client.inFlight() >= 2_500);

        leader.setLimit(100);
        run(3_000, this::query);
        assertFalse(leader.hasClosedSession());
        assertSendsAt(100);
    }

    @Test
    void shouldKeepItsSessionAfterABurstThatPrecedesTheFirstReport()
    {
        losesReplies = true;
        leader.setLimit(100);
        leader.tick();
        losesReplies = false;

        run(3_000, this::query);
        assertFalse(leader.hasClosedSession());
        assertSendsAt(100);
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 0", "true, 0, 0", "false, 4800, 0", "false, 0, 500", "true, 0, 500", "false, 2500, 500"})
    void shouldGetEveryVerdictAndThenCancelWhenAFailoverFollowsACut(
        final boolean isCommitted, final int electionMs, final int lossMs)
    {
        connect(new ExchangeClient.Context());
        cutBehindABacklog();
        losesReplies = true;
        losesCommands = !isCommitted;
        run(STEP_MS, NOTHING);
        transport.disconnect();
        run(electionMs, NOTHING);

        leader.failOver();
        losesReplies = false;
        losesCommands = true;
        transport.connect(1);
        run(lossMs, NOTHING);
        losesCommands = false;
        assertAnsweredWithin(0 == lossMs ? 100 : 1_600);

        assertTrue(leader.openOrderCount() > 0);
        run(2_200, () -> 0 == leader.openOrderCount() ? NOTHING.getAsLong() : client.massCancel(ACCOUNT_ID, 1, null));
        assertEquals(0, leader.openOrderCount());
    }

    @Test
    void shouldResendALostBacklogAtOnceWithoutALimit()
    {
        leader.setLimit(0);
        connect(new ExchangeClient.Context());
        losesCommands = true;
        for (; sentCount < 4_000; sentCount++)
        {
            assertTrue(query() > 0);
        }
        run(500, NOTHING);
        losesCommands = false;

        assertAnsweredWithin(1_000);
    }

    /** Copies are due after 1, 3 and 7 s. The third ones follow a second after the oldest command's answer. */
    @ParameterizedTest
    @CsvSource({"500, 600", "2500, 600", "6500, 1600"})
    void shouldResendALostBacklogThatExceedsTheLimit(final int lossMs, final int answeredAfterMs)
    {
        cutBehindABacklog();
        losesCommands = true;
        run(lossMs, NOTHING);
        losesCommands = false;

        assertAnsweredWithin(answeredAfterMs);
    }

    @Test
    void shouldNotFillTheBucketWithTheCopiesOfALongStall()
    {
        leader.setLimit(1_000);
        run(TICK_MS, NOTHING);
        isStalled = true;
        run(40_000, this::query);

        assertEquals(2_500, transport.sent.size(), 5);
        isStalled = false;
        run(3_000, NOTHING);
        assertEquals(0, busyCount);
        assertSendsAt(1_000);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "false, 1500", "true, 1500"})
    void shouldKeepSessionAndLimitThroughSnapshotsAndFailovers(final boolean isCommitted, final int electionMs)
    {
        leader.setLimit(200);
        run(TICK_MS, NOTHING);
        for (int term = 1; term <= 3; term++)
        {
            run(1_000, this::place);
            leader.takeSnapshot();
            run(500, NOTHING);
            losesReplies = true;
            isStalled = !isCommitted;
            run(STEP_MS + electionMs, this::place);
            assertTrue(client.inFlight() > 50);

            transport.sent.clear();
            leader.failOver();
            losesReplies = false;
            isStalled = false;
            transport.connect(term);
        }
        run(1_000, NOTHING);

        assertFalse(leader.hasClosedSession());
        assertEquals(0, busyCount);
        assertEquals(sentCount, leader.openOrderCount());
        run(6_000, NOTHING);
        assertSendsAt(200);
    }

    private void connect(final ExchangeClient.Context context)
    {
        context.recoveryTimeoutNs(0).batchThreshold(Integer.MAX_VALUE).orderWindow(255)
            .nanoClock(this::nowNs).epochNanoClock(this::nowNs).listener(new NoOpListener()
            {
                @Override
                public void onCommandResult(final CommandResultDecoder result)
                {
                    busyCount += RejectCode.BUSY == result.code() ? 1 : 0;
                }

                @Override
                public void onOutcomeUnknown(final long correlationId, final int templateId)
                {
                    unknownCount++;
                }
            });
        client = new ExchangeClient(context, (receiver) -> transport = new FakeTransport(receiver));
        transport.connect(0);
    }

    /** Leaves twenty seconds of the new limit in flight, with orders from the first command on. */
    private void cutBehindABacklog()
    {
        for (; sentCount < 2_000; sentCount++)
        {
            assertTrue((0 == sentCount % 10 ? place() : query()) > 0);
        }
        leader.setLimit(100);
        client.poll();
        assertEquals(100, client.messageLimit());
    }

    private void assertAnsweredWithin(final int durationMs)
    {
        run(durationMs, NOTHING);
        assertEquals(0, unknownCount);
        assertEquals(0, client.inFlight());
        assertFalse(leader.hasClosedSession());
    }

    private void assertSendsAt(final int messagesPerSecond)
    {
        run(TICK_MS, this::query);
        busyCount = 0;
        sentCount = 0;
        run(1_000, this::query);
        assertEquals(messagesPerSecond, sentCount, 2);
        assertEquals(0, busyCount);
    }

    private void run(final int durationMs, final LongSupplier command)
    {
        for (int ms = 0; ms < durationMs; ms += STEP_MS)
        {
            fill(command);
            nowMs += STEP_MS;
            if (losesCommands)
            {
                transport.sent.clear();
            }
            if (!isStalled)
            {
                transport.sent.forEach(leader::send);
                transport.sent.clear();
                if (0 == nowMs % TICK_MS)
                {
                    leader.tick();
                }
            }
            client.poll();
        }
    }

    private void fill(final LongSupplier command)
    {
        while (command.getAsLong() > 0)
        {
            sentCount++;
        }
    }

    private long query()
    {
        return client.queryBalances(ACCOUNT_ID);
    }

    private long place()
    {
        return client.newOrder(order.clientOrderId("o" + sentCount));
    }

    private void onReply(final byte[] reply)
    {
        if (!losesReplies)
        {
            transport.deliver(reply);
        }
    }

    private long nowNs()
    {
        return SimulatedLeader.START_NS + MILLISECONDS.toNanos(nowMs);
    }
}
