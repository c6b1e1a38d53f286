package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.gateway.cluster.Caller.Lane;
import io.lockstep.gateway.cluster.ClusterCommand.MassCancel;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.CopyReportEncoder;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A slow cluster gets fewer orders, but still all cancels and halts. */
class BusyClusterTest extends AgentFixture
{
    private static final int MOST = 100;
    private static final PlainCommand HALT =
        new PlainCommand("HaltTrading", OrderInfo.NONE, false, ExchangeCommands::haltTrading);
    private static final MassCancel CANCEL = new MassCancel(1001, 1);

    BusyClusterTest()
    {
        super(MOST, TimeUnit.MILLISECONDS.toNanos(1));
    }

    @Test
    void shouldAdmitAllOrdersWhileWithdrawalsWaitForTheStandby()
    {
        ready();
        final ClusterCommand withdrawal = new ClusterCommand.MoveMoney("Transfer", 1001, 0, 1, 5, "w", (client) -> 0);
        for (int i = 0; i < MOST; i++)
        {
            assertTrue(submit(Lane.PAYOUT, 1001, withdrawal));
            agent.doWork();
        }
        for (long id = link.lastId - 2; id <= link.lastId; id++)
        {
            // The client's resend is reported as a copy at once, long before the result.
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[CopyReportEncoder.BLOCK_LENGTH]);
            new CopyReportEncoder().wrap(copy, 0).correlationId(id).firstCorrelationId(id).firstEventSeq(3);
            agent.listener().onCopyReport(new CopyReportDecoder().wrap(copy, 0, copy.capacity(), 0));
            nowNs += TimeUnit.SECONDS.toNanos(1);
            agent.doWork();
            assertEquals(List.of(), outcomes);
            result(id, 4, RejectCode.NONE);
            assertEquals(3, only().eventSeq());
            assertFalse(outcomes.remove(0).isDuplicate());
        }

        for (int i = 0; i < MOST; i++)
        {
            assertTrue(submit(Lane.TRADE, 1001, ORDER));
            agent.doWork();
        }
        assertEquals(2 * MOST, link.sent.size());
        assertNull(agent.status().notReady());
    }

    @Test
    void shouldLetThroughWhatEndsTrading()
    {
        ready();
        for (int i = 0; i < 3; i++)
        {
            assertTrue(submit(HALT, FOREVER, outcomes::add));
            agent.doWork();
            nowNs += TimeUnit.SECONDS.toNanos(1);
            result(link.lastId, 4, RejectCode.NONE);
            agent.doWork();
        }
        assertEquals(3, outcomes.size());
        int orders = 0;
        while (submit(ORDER, FOREVER, outcomes::add))
        {
            orders++;
        }
        assertEquals(AdaptiveConcurrencyLimit.MIN_LIMIT, orders);
        assertTrue(submit(Lane.HALT, 0, HALT));
        assertTrue(submit(Lane.CANCEL, 1001, CANCEL));
        assertFalse(submit(ORDER, FOREVER, outcomes::add));
    }

    @ParameterizedTest
    @EnumSource(Lane.class)
    void shouldSendFromOneLaneWhileAllOthersAreFull(final Lane lane)
    {
        ready();
        int underWay = 0;
        for (final Lane other : EnumSet.complementOf(EnumSet.of(lane)))
        {
            while (submit(other, underWay, ORDER))
            {
                underWay++;
            }
        }
        assertTrue(underWay < AdmissionControl.totalCapacity(MOST));

        assertTrue(submit(lane, 1001, CANCEL));

        for (int i = 0; i < underWay; i++)
        {
            agent.doWork();
        }
        assertEquals(underWay, link.sent.indexOf(CANCEL));
    }

    @ParameterizedTest
    @EnumSource(value = Lane.class, names = {"QUERY", "CANCEL"})
    void shouldKeepRoomForOthersWhileOneClientFloodsALane(final Lane lane)
    {
        ready();
        int admitted = 0;
        while (submit(lane, 1001, CANCEL))
        {
            admitted++;
        }

        assertTrue(admitted >= MOST / 2);
        assertTrue(submit(lane, 1002, CANCEL));
    }

    @Test
    void shouldSendTheKillSwitchAndTheCountdownPastAFullOrderWindow()
    {
        ready();
        final PlainCommand suspend = new PlainCommand("UpdateAccount", 1001, false, (client) -> 0);
        final PlainCommand countdown = new PlainCommand("CancelAllAfter", 1001, false, (client) -> 0);
        link.heldBack = ORDER;
        submit(Lane.TRADE, 1001, ORDER);
        submit(Lane.HALT, 0, suspend);
        submit(Lane.CANCEL, 1001, countdown);

        agent.doWork();
        agent.doWork();

        assertEquals(List.of(suspend, countdown), link.sent);
    }

    @Test
    void shouldLetACancelWaitForRoomWhileOrdersGiveUp()
    {
        ready();
        link.answer = ClusterLink.BACK_PRESSURED;
        submit(Lane.CANCEL, 1001, CANCEL);
        submit(Lane.TRADE, 1001, ORDER);
        agent.doWork();
        nowNs += 10 * SEND_TIMEOUT_NS;
        agent.doWork();
        assertEquals(Outcome.Kind.NOT_SENT, only().kind());

        link.answer = 0;
        agent.doWork();

        assertEquals(List.of(CANCEL), link.sent);
    }

    @Test
    void shouldServeOrdersEventsAndTheReadsOfCancelsBetweenSlowQueries()
    {
        ready();
        for (int i = 0; i < MOST / 2; i++)
        {
            assertTrue(slowRead(Lane.QUERY));
        }
        agent.doWork();
        submit(ORDER, FOREVER, outcomes::add);
        slowRead(Lane.CANCEL);
        script.account(7);

        agent.doWork();

        assertEquals(List.of("QUERY", "CANCEL", "QUERY"), reads);
        assertEquals(List.of(ORDER), link.sent);
        assertEquals(script.eventSeq(), agent.status().eventSeq());
    }

    @Test
    void shouldDrainABurstOfAnswersInFewButBoundedDutyCycles()
    {
        ready();
        link.waitingFragments = 160_000;

        agent.doWork();

        assertTrue(link.waitingFragments > 150_000 && link.waitingFragments < 159_000, "" + link.waitingFragments);
    }

    private boolean submit(final Lane lane, final long clientId, final ClusterCommand command)
    {
        return submit(new Caller(lane, clientId), command, FOREVER, outcomes::add);
    }

    private boolean slowRead(final Lane lane)
    {
        final Function<ReadModel, String> query = (model) ->
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            return lane.name();
        };
        return read(new Caller(lane, 1), query, "timed out");
    }
}
