package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.Outcome.Kind;
import io.lockstep.gateway.follow.ModelObserver;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.ExecutionReportEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.client.StateHashReportEncoder;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClusterAgentTest extends AgentFixture
{
    private static final PlainCommand CREATE_ACCOUNT =
        new PlainCommand("CreateAccount", 7, true, (client) -> client.createAccount(7, 0));
    private static final PlainCommand STATE_HASH =
        new PlainCommand("StateHash", OrderInfo.NONE, false, ExchangeCommands::requestStateHash);

    @Test
    void shouldTakeNothingWithoutASession()
    {
        link.isConnected = false;
        agent.doWork();
        assertFalse(submit(ORDER, FOREVER, outcomes::add));
        assertFalse(read("early"));
        assertEquals("no session with the cluster", agent.status().notReady());
        assertTrue(agent.status().isAlive());
    }

    @Test
    void shouldBeReadyWhenTheModelIsWhereTheClusterWasWhenAsked()
    {
        agent.doWork();
        assertEquals(1, link.probes);
        assertEquals("the read model is catching up", agent.status().notReady());
        balanceReport(link.lastId, 4);
        agent.doWork();
        assertEquals("the read model is catching up", agent.status().notReady());
        assertFalse(agent.isUpToDate());
        script(4);
        assertNull(agent.status().notReady());
        assertTrue(agent.isUpToDate());
        assertEquals(4, agent.status().eventSeq());
        assertEquals(1, link.probes);
    }

    @Test
    void shouldProbeAgainWithANewLeaderAndWhenTheProbeWasNotAnswered()
    {
        agent.doWork();
        agent.listener().onOutcomeUnknown(link.lastId, 57);
        agent.doWork();
        assertEquals(2, link.probes);
        agent.listener().onConnected(2);
        agent.doWork();
        assertEquals(3, link.probes);
    }

    @Test
    void shouldCollectReportsUpToTheLastOfTheCommand()
    {
        ready();
        assertTrue(submit(ORDER, FOREVER, outcomes::add));
        agent.doWork();
        assertEquals(List.of(ORDER), link.sent);
        report(link.lastId, 10, "c1", ExecType.NEW, OrderStatus.NEW, false);
        report(link.lastId, 11, "c1", ExecType.TRADE, OrderStatus.PARTIALLY_FILLED, false);
        report(link.lastId, 12, "other", ExecType.CANCELED, OrderStatus.CANCELED, false);
        assertTrue(outcomes.isEmpty());
        report(link.lastId, 13, "c1", ExecType.TRADE, OrderStatus.FILLED, true);

        final Outcome outcome = only();
        assertEquals(Kind.APPLIED, outcome.kind());
        assertEquals(13, outcome.eventSeq());
        assertEquals(2, outcome.fills().size());
        assertEquals(OrderStatus.FILLED, outcome.order().status());
        assertEquals(SelfTradePrevention.EXPIRE_TAKER, outcome.order().selfTradePrevention());
        assertEquals(0, agent.status().inFlight());
    }

    @Test
    void shouldIgnoreReportsThatNobodyWaitsFor()
    {
        ready();
        report(ExecutionReportEncoder.correlationIdNullValue(), 10, "c1", ExecType.TRADE, OrderStatus.FILLED, true);
        report(4711, 11, "c1", ExecType.TRADE, OrderStatus.FILLED, true);
        assertTrue(outcomes.isEmpty());
    }

    @Test
    void shouldTellRefusals()
    {
        ready();
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        result(link.lastId, 10, RejectCode.INSUFFICIENT_BALANCE);
        assertEquals(Kind.REJECTED, only().kind());
        assertEquals(RejectCode.INSUFFICIENT_BALANCE, only().reject());
    }

    @Test
    void shouldHoldAReadUntilTheModelShowsWhatWasTold()
    {
        ready();
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        report(link.lastId, 6, "c1", ExecType.NEW, OrderStatus.NEW, true);
        assertEquals(1, outcomes.size());
        assertTrue(read("after"));
        script(1);
        assertTrue(reads.isEmpty());
        assertFalse(agent.isUpToDate());
        assertEquals(1, agent.status().inFlight());
        script(1);
        assertEquals(List.of("after@6"), reads);
        assertTrue(agent.isUpToDate());
        assertEquals(0, agent.status().inFlight());
    }

    @Test
    void shouldPeekAtALaggingModelAheadOfTheReadsThatWait()
    {
        ready();
        result(4711, 99, RejectCode.NONE);
        read("late");
        agent.peek(Caller.ANONYMOUS, (model) -> "peek@" + model.eventSeq(), () -> "shed", Runnable::run)
            .thenAccept(reads::add);
        agent.doWork();
        assertEquals(List.of("peek@4"), reads);
        assertEquals(1, agent.status().inFlight());
    }

    @Test
    void shouldReadOnlyAtTheBoundaryOfACommand()
    {
        ready();
        script.more().account(5);
        script.account(6);
        feed.limit = 1;
        read("whole");
        agent.doWork();
        assertTrue(reads.isEmpty());
        agent.doWork();
        assertEquals(List.of("whole@6"), reads);
    }

    @Test
    void shouldGiveUpAReadThatTheModelDoesNotReachInTime()
    {
        ready();
        result(4711, 99, RejectCode.NONE);
        read("late");
        agent.doWork();
        nowNs += READ_TIMEOUT_NS - 1;
        agent.doWork();
        assertTrue(reads.isEmpty());
        nowNs += 1;
        agent.doWork();
        assertEquals(List.of("late timed out"), reads);
        nowNs += TimeUnit.SECONDS.toNanos(10);
        agent.doWork();
        assertEquals("the read model is 12000 ms behind", agent.status().notReady());
    }

    @Test
    void shouldGiveUpAReadInTimeWhenTheStreamRestsInsideOfACommand()
    {
        ready();
        script.more().account(5);
        agent.doWork();
        read("half");
        agent.doWork();
        assertEquals(0, agent.doWork(), "nothing to do must let the thread idle");
        nowNs += READ_TIMEOUT_NS;
        agent.doWork();
        assertEquals(List.of("half timed out"), reads);
        assertEquals(0, agent.status().inFlight());
    }

    @Test
    void shouldAnswerReferenceDataLateWhenTheStreamRestsInsideOfACommand()
    {
        ready();
        submit(CREATE_ACCOUNT, FOREVER, outcomes::add);
        agent.doWork();
        result(link.lastId, 99, RejectCode.NONE);
        script.more().account(5);
        agent.doWork();
        nowNs += READ_TIMEOUT_NS;
        agent.doWork();
        assertEquals(Kind.APPLIED, only().kind());
    }

    @Test
    void shouldGiveUpReadsWhenTheStreamBreaksInsideOfACommand()
    {
        ready();
        script.more().account(5);
        agent.doWork();
        read("half");
        agent.doWork();
        feed.failure = new IllegalStateException("no node can continue");
        agent.doWork();
        assertEquals(List.of("half timed out"), reads);
    }

    @Test
    void shouldAnswerReferenceDataWhenTheModelShowsIt()
    {
        ready();
        submit(CREATE_ACCOUNT, FOREVER, outcomes::add);
        agent.doWork();
        result(link.lastId, 5, RejectCode.NONE);
        agent.doWork();
        assertTrue(outcomes.isEmpty());
        script(1);
        assertEquals(Kind.APPLIED, only().kind());
    }

    @Test
    void shouldAnswerReferenceDataLateWhenTheModelDoesNotGetThere()
    {
        ready();
        submit(CREATE_ACCOUNT, FOREVER, outcomes::add);
        agent.doWork();
        result(link.lastId, 99, RejectCode.NONE);
        nowNs += READ_TIMEOUT_NS;
        agent.doWork();
        assertEquals(Kind.APPLIED, only().kind());
    }

    @Test
    void shouldSayUnknownWhenNoAnswerCame()
    {
        ready();
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        agent.listener().onOutcomeUnknown(link.lastId, NewOrderEncoder.TEMPLATE_ID);
        assertEquals(Kind.UNKNOWN, only().kind());
        report(link.lastId, 9, "c1", ExecType.NEW, OrderStatus.NEW, true);
        assertEquals(1, outcomes.size());
    }

    @Test
    void shouldNotTakeAnEarlierOrderOfThatIdAndTermsForTheAnswer()
    {
        ready();
        script.limit(9, 1001, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "c1");
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        agent.listener().onOutcomeUnknown(link.lastId, NewOrderEncoder.TEMPLATE_ID);
        assertEquals(Kind.UNKNOWN, only().kind());
    }

    @Test
    void shouldWaitForRoomAndThenSayThatNothingWasSent()
    {
        ready();
        link.answer = ClusterLink.BACK_PRESSURED;
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        assertTrue(outcomes.isEmpty());
        nowNs += SEND_TIMEOUT_NS;
        agent.doWork();
        assertEquals(Kind.NOT_SENT, only().kind());
        assertTrue(link.sent.isEmpty());
    }

    @Test
    void shouldSendInOrderAfterBackPressure()
    {
        ready();
        link.answer = ClusterLink.BACK_PRESSURED;
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        link.answer = 0;
        submit(STATE_HASH, FOREVER, outcomes::add);
        agent.doWork();
        assertEquals(List.of(ORDER, STATE_HASH), link.sent);
    }

    @Test
    void shouldNotHoldUpOthersForACommandThatHasToWait()
    {
        ready();
        link.heldBack = ORDER;
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        submit(new CancelOrder(1002, 1, 1, null), FOREVER, outcomes::add);
        agent.doWork();
        agent.doWork();
        assertEquals(List.of(new CancelOrder(1002, 1, 1, null)), link.sent);
        link.heldBack = null;
        agent.doWork();
        assertEquals(2, link.sent.size());
    }

    @Test
    void shouldKeepTheCommandsOfAnAccountInOrder()
    {
        ready();
        final CancelOrder first = new CancelOrder(1002, 1, 1, null);
        final CancelOrder second = new CancelOrder(1002, 1, 2, null);
        link.heldBack = first;
        submit(first, FOREVER, outcomes::add);
        submit(second, FOREVER, outcomes::add);
        agent.doWork();
        agent.doWork();
        link.heldBack = null;
        agent.doWork();
        assertEquals(List.of(first, second), link.sent);
    }

    @Test
    void shouldSayAtOnceThatNothingWasSentWhenTheSessionIsGone()
    {
        ready();
        link.answer = -2;
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        assertEquals(Kind.NOT_SENT, only().kind());
    }

    @Test
    void shouldNotSendWhatIsPastItsTimeWindow()
    {
        ready();
        submit(ORDER, nowUs, outcomes::add);
        nowUs++;
        agent.doWork();
        assertEquals(Kind.EXPIRED, only().kind());
        assertTrue(link.sent.isEmpty());
    }

    @Test
    void shouldTellWhatTheProtocolCannotCarry()
    {
        ready();
        link.failure = new IllegalArgumentException("code must be of A-Z 0-9 _ only: btc");
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        assertEquals(Kind.INVALID, only().kind());
        assertTrue(only().detail().contains("A-Z"));
    }

    @Test
    void shouldBoundWhatIsUnderWay()
    {
        ready();
        for (int i = 0; i < 4; i++)
        {
            assertTrue(submit(ORDER, FOREVER, outcomes::add));
        }
        assertFalse(submit(ORDER, FOREVER, outcomes::add));
        for (int i = 0; i < 4; i++)
        {
            assertTrue(read("query"));
        }
        assertFalse(read("full"));
        agent.doWork();
        assertFalse(submit(ORDER, FOREVER, outcomes::add));
        report(link.lastId, 9, "c1", ExecType.NEW, OrderStatus.NEW, true);
        assertTrue(submit(ORDER, FOREVER, outcomes::add));
    }

    @Test
    void shouldCarryAStateHash()
    {
        ready();
        submit(STATE_HASH, FOREVER, outcomes::add);
        agent.doWork();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new StateHashReportEncoder().wrap(buffer, 0).correlationId(link.lastId).eventSeq(5).logPosition(640)
            .stateHash(-2);
        agent.listener().onStateHashReport(new StateHashReportDecoder().wrap(
            buffer, 0, StateHashReportEncoder.BLOCK_LENGTH, StateHashReportEncoder.SCHEMA_VERSION));
        assertEquals(-2, only().stateHash());
        assertEquals(640, only().logPosition());
    }

    /** The streams disconnect their subscribers when they open, so a client that waited for readiness must be later. */
    @Test
    void shouldBeReadyOnlyAfterTheObserver()
    {
        final List<String> states = new ArrayList<>();
        agent.observe(new ModelObserver()
        {
            @Override
            public void onReady(final ReadModel model, final long readyNs)
            {
                states.add(String.valueOf(agent.status().notReady()));
            }
        });
        ready();
        assertEquals(List.of("the read model is catching up"), states);
    }

    @Test
    void shouldAnswerNoReadAfterAnUnknownEvent()
    {
        final List<Long> stops = new ArrayList<>();
        agent.observe(new ModelObserver()
        {
            @Override
            public void onStopped(final long stoppedNs)
            {
                stops.add(stoppedNs);
            }
        });
        ready();
        read("waiting");
        script.fromTheFuture();
        agent.doWork();
        assertEquals(List.of("waiting timed out"), reads);
        assertFalse(read("later"));
        assertFalse(agent.isUpToDate());
        assertTrue(agent.status().notReady().startsWith("the read model has stopped: event 5 is of schema 2, "));
        assertEquals(4, agent.status().eventSeq());
        assertEquals(1, stops.size());
    }

    @Test
    void shouldStopReadingWhenTheStreamBreaks()
    {
        ready();
        feed.failure = new IllegalStateException("no node can continue");
        read("broken");
        agent.doWork();
        assertFalse(read("never"));
        assertEquals("the read model has stopped: no node can continue", agent.status().notReady());
        assertTrue(submit(ORDER, FOREVER, outcomes::add));
        agent.doWork();
        assertEquals(1, link.sent.size());
        assertEquals(1, feed.failures);
    }

    @Test
    void shouldSurviveACallbackThatThrows()
    {
        ready();
        submit(ORDER, FOREVER, (outcome) ->
        {
            throw new IllegalStateException("callback");
        });
        agent.doWork();
        report(link.lastId, 9, "c1", ExecType.NEW, OrderStatus.NEW, true);
        assertEquals(0, agent.status().inFlight());
    }

    @Test
    void shouldSurviveACallbackThatEndsInAnError()
    {
        ready();
        final Function<ReadModel, String> query = (model) ->
        {
            throw new NoClassDefFoundError("callback");
        };
        final CompletableFuture<String> failed = agent.read(Caller.ANONYMOUS, query, () -> "", Runnable::run);
        read("next");
        agent.doWork();
        assertTrue(failed.isCompletedExceptionally());
        assertEquals(List.of("next@4"), reads);
    }

    @Test
    void shouldAdmitACommandAtOnceAndSendItAfterItsHandOff()
    {
        ready();
        final List<Runnable> handOffs = new ArrayList<>();
        final long lastId = link.lastId;
        agent.submit(new Caller(Caller.Lane.TRADE, 1001), ORDER, null, FOREVER, handOffs::add);
        agent.doWork();
        assertEquals(1, agent.status().inFlight());
        assertEquals(lastId, link.lastId);

        handOffs.forEach(Runnable::run);
        agent.doWork();
        assertEquals(lastId + 1, link.lastId);
    }

    @Test
    void shouldAnswerEverythingThatIsOpenWhenItCloses()
    {
        ready();
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        result(4711, 99, RejectCode.NONE);
        read("open");
        agent.doWork();
        submit(new CancelOrder(1, 1, 1, null), FOREVER, outcomes::add);
        agent.onClose();

        assertEquals(List.of(Kind.UNKNOWN, Kind.NOT_SENT), outcomes.stream().map(Outcome::kind).toList());
        assertEquals(List.of("open timed out"), reads);
        assertTrue(link.isClosed && feed.isClosed);
        assertFalse(submit(ORDER, FOREVER, outcomes::add));
        assertFalse(agent.status().isAlive());
        assertEquals(0, agent.status().inFlight());
    }
}
