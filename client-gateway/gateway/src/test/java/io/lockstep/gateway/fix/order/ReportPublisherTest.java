package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.EmptyLogon;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderProgress;
import io.lockstep.projection.OrderTerms;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

import static io.lockstep.projection.OrderInfo.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** An acceptance is reported ahead of its event only if each report still comes once and in order. */
class ReportPublisherTest
{
    private static final long ALICE = 1001;
    private static final long BOB = 1002;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> sent = new ArrayList<>();
    private final ReadModel model = new ReadModel();
    private final EventScript script = new EventScript(model::apply);
    private final ReportPublisher publisher = new ReportPublisher();

    @BeforeEach
    void subscribe()
    {
        final FixSession session = (FixSession)Proxy.newProxyInstance(
            FixSession.class.getClassLoader(), new Class<?>[]{FixSession.class}, (proxy, method, args) ->
            switch (method.getName())
            {
                case "profile" -> FixProfile.PLAIN;
                case "logon" -> EmptyLogon.MESSAGE;
                case "channel" -> channel;
                case "isWritable" -> true;
                case "send" -> sent.add(args[0].toString().replaceAll(".*\\|150=(.)\\|.*\\|37=(\\d+)\\|.*", "$2:$1"));
                default -> null;
            });
        script.reference().account(ALICE).account(BOB);
        publisher.onReady(model, 0);
        model.listen(publisher);
        publisher.subscribe(
            ALICE, new ReportQueue(session, new ReportWriter(session, true), new ReportQueue.Budget(100), false));
    }

    private void reply(final long orderId, final long eventsAhead, final long accountSeq)
    {
        final OrderInfo order = new OrderView(new OrderTerms(
            orderId, ALICE, EventScript.BTC_USDT, "c" + orderId, 100, 10, NONE, NONE, NONE, NONE, Side.BUY,
            OrderType.LIMIT, TimeInForce.GTC, SelfTradePrevention.EXPIRE_TAKER, 0, OrderView.NO_ORDER),
            new OrderProgress(
            10, 10, 0, 0, 0, 0, 0, OrderStatus.NEW, CloseReason.NONE, true, OrderInfo.NO_LIST, 0, NONE));
        publisher.onEarlyAcceptance(order, model.eventSeq() + eventsAhead, accountSeq, model.referenceData());
    }

    private EventScript at(final long accountSeq)
    {
        script.accountSeq = accountSeq;
        return script;
    }

    private void buy(final long orderId, final long accountSeq)
    {
        at(accountSeq).limit(orderId, ALICE, Side.BUY, TimeInForce.GTC, 100, 10, "c" + orderId);
    }

    /** Each report is its OrderID and its ExecType. */
    private void assertSent(final String... reports)
    {
        channel.runPendingTasks();
        assertEquals(List.of(reports), sent);
        sent.clear();
    }

    @Test
    void shouldAcknowledgeOnceWhileTheModelLacksEventsOfOthers()
    {
        reply(2, 2, 1);
        reply(3, 3, 2);
        assertSent("2:0", "3:0");
        at(1).limit(1, BOB, Side.SELL, TimeInForce.GTC, 100, 10, "bob");
        buy(2, 1);
        buy(3, 2);
        at(3).trade(1, 3, ALICE, 1, BOB, 100, 10, Side.BUY);
        assertSent("3:F");
    }

    @Test
    void shouldNotOvertakeAFill()
    {
        buy(1, 1);
        assertSent("1:0");
        reply(3, 3, 3);
        assertSent();
        at(1).limit(2, BOB, Side.SELL, TimeInForce.GTC, 100, 10, "bob");
        at(2).trade(1, 1, ALICE, 2, BOB, 100, 10, Side.SELL);
        buy(3, 3);
        assertSent("1:F", "3:0");
    }

    @Test
    void shouldAcknowledgeEarlyAfterEachKindOfEvent()
    {
        at(1).limit(1, BOB, Side.SELL, TimeInForce.GTC, 100, 10, "bob");
        at(1).limit(2, BOB, Side.BUY, TimeInForce.GTC, 100, 10, "bob2");
        final List<Runnable> events = List.of(
            () -> script.limit(3, ALICE, Side.BUY, TimeInForce.GTC, 100, 10, "a"),
            () -> script.trade(1, 3, ALICE, 1, BOB, 100, 1, Side.BUY),
            () -> script.moved(3, ALICE, Side.BUY, 99),
            () -> script.reduced(3, ALICE, Side.BUY, 1, CloseReason.NONE),
            () -> script.replaced(4, 3, ALICE, Side.BUY, TimeInForce.GTC, 98, 5),
            () -> script.closed(4, ALICE, Side.BUY, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 0),
            () -> script.waiting(5, ALICE, Side.SELL, OrderType.STOP_LOSS_LIMIT, TimeInForce.GTC, 100, 10, 90),
            () -> script.triggered(5, ALICE, Side.SELL, OrderType.STOP_LOSS_LIMIT),
            () -> script.trade(2, 2, BOB, 5, ALICE, 100, 1, Side.SELL));
        for (int i = 1; i <= events.size(); i++)
        {
            at(10 * i);
            events.get(i - 1).run();
            channel.runPendingTasks();
            sent.clear();
            reply(100 + i, 1_000, 10 * i + 1);
            assertSent(100 + i + ":0");
        }
    }
}
