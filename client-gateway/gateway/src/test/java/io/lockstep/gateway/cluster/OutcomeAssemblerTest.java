package io.lockstep.gateway.cluster;

import io.lockstep.client.OrderListRequest;
import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.MassCancel;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The outcomes assembled from the replies to the newer commands. */
class OutcomeAssemblerTest extends AgentFixture
{
    private static final ReplaceOrder REPLACEMENT = new ReplaceOrder(
        9, null, new NewOrder(order("replacement-10").price(5_100_000).quantity(20_000), 0, false));

    @Test
    void shouldTellOfAReplacementOnlyWhatBecameOfTheNewOrder()
    {
        ready();
        submit(REPLACEMENT, FOREVER, outcomes::add);
        agent.doWork();
        report(link.lastId, 10, "replacement-10", ExecType.REPLACED, OrderStatus.NEW, false);
        report(link.lastId, 11, "replacement-10", ExecType.TRADE, OrderStatus.PARTIALLY_FILLED, false);
        report(link.lastId, 12, "c1", ExecType.CANCELED, OrderStatus.CANCELED, true);
        assertEquals(OrderStatus.PARTIALLY_FILLED, only().order().status());
        assertEquals("replacement-10", only().order().clientOrderId());
        assertEquals(1, only().fills().size());
        assertEquals(SelfTradePrevention.EXPIRE_TAKER, only().order().selfTradePrevention());
    }

    @Test
    void shouldCollectTheFillsOfAList()
    {
        ready();
        submit(new NewOrderList(new OrderListRequest().accountId(1001), List.of(ORDER)), FOREVER, outcomes::add);
        agent.doWork();
        report(link.lastId, 10, "c1", ExecType.NEW, OrderStatus.NEW, false);
        report(link.lastId, 11, "c1", ExecType.TRADE, OrderStatus.PARTIALLY_FILLED, false);
        report(link.lastId, 12, "c1", ExecType.TRADE, OrderStatus.FILLED, true);
        assertEquals(2, only().fills().size());
    }

    @Test
    void shouldCountTheFillsThatTheReplyOmits()
    {
        ready();
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        report(link.lastId, 10, "c1", ExecType.NEW, OrderStatus.NEW, false);
        report(link.lastId, 11, "c1", ExecType.TRADE, OrderStatus.PARTIALLY_FILLED, false);
        report(link.lastId, 510, "c1", ExecType.TRADE, OrderStatus.FILLED, true);
        assertEquals(2, only().fills().size());
        assertEquals(500, only().fillCount());
    }

    @Test
    void shouldTakeTheResultForTheAnswerToACommandOnManyOrders()
    {
        ready();
        submit(new MassCancel(1001, 1), FOREVER, outcomes::add);
        agent.doWork();
        report(link.lastId, 10, "c1", ExecType.CANCELED, OrderStatus.CANCELED, true);
        assertTrue(outcomes.isEmpty());
        affected = 2;
        result(link.lastId, 11, RejectCode.NONE);
        agent.doWork();
        assertTrue(outcomes.isEmpty(), "the read model has yet to collect the orders");
        for (int i = 0; i < 7; i++)
        {
            nowNs += READ_TIMEOUT_NS - 1;
            assertTrue(outcomes.isEmpty(), "the read model advances");
            script(1);
        }
        assertEquals(2, only().affectedOrders());
        assertEquals(11, only().eventSeq());
    }

    @Test
    void shouldKeepTheTermsThatReportsDoNotCarry()
    {
        ready();
        final OrderRequest order = order("c1").stopPrice(1).displayQuantity(2).expireTimeNs(3);
        submit(new NewOrder(order, 0, false), FOREVER, outcomes::add);
        agent.doWork();
        report(link.lastId, 10, "c1", ExecType.NEW, OrderStatus.PENDING_TRIGGER, true);
        assertEquals(1, only().order().stopPrice());
        assertEquals(2, only().order().displayQuantity());
        assertEquals(3, only().order().expireTimeNs());
        assertEquals(OrderInfo.NONE, only().order().workingTimeNs());
    }

    private void cancel()
    {
        outcomes.clear();
        submit(new CancelOrder(1001, 1, 9, null), FOREVER, outcomes::add);
        agent.doWork();
    }

    @Test
    void shouldTellTheTermsOfACancelledOrder()
    {
        ready();
        script.iceberg(9, 1001, Side.SELL, 5_000_000, 10_000, 500);
        agent.doWork();
        cancel();
        report(link.lastId, 10, "iceberg-9", ExecType.CANCELED, OrderStatus.CANCELED, true);
        assertEquals(500, only().order().displayQuantity());
        assertEquals(SelfTradePrevention.EXPIRE_TAKER, only().order().selfTradePrevention());
    }

    @Test
    void shouldTellARepeatedCancelFromOneThatTheClientSentAgain()
    {
        ready();
        script.limit(9, 1001, Side.SELL, TimeInForce.GTC, 5_000_000, 10_000, "c1");
        agent.doWork();
        isDuplicate = true;
        cancel();
        script.closed(9, 1001, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1);
        report(link.lastId, script.eventSeq(), "c1", ExecType.STATUS, OrderStatus.CANCELED, true);
        assertTrue(outcomes.isEmpty(), "told before the model shows when the order ended");
        agent.doWork();
        assertFalse(only().isDuplicate());

        cancel();
        report(link.lastId, script.eventSeq(), "c1", ExecType.STATUS, OrderStatus.CANCELED, true);
        agent.doWork();
        assertTrue(only().isDuplicate());
    }
}
