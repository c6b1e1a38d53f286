package io.lockstep.gateway.cluster;

import io.lockstep.client.OrderRequest;
import io.lockstep.client.RecordedClient;
import io.lockstep.client.ReplaceRequest;
import io.lockstep.gateway.cluster.ClusterCommand.AmendOrder;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.MassCancel;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Every command on orders makes the client send the right message with all of its fields. */
class ClusterCommandTest
{
    private static void assertSends(final ClusterCommand.Request expected, final ClusterCommand command)
    {
        assertEquals(RecordedClient.textOf(expected), RecordedClient.textOf(command.request()));
    }

    @Test
    void shouldSendAnOrderInTheWayThatItAsksFor()
    {
        final OrderRequest order = new OrderRequest().accountId(1001).instrumentId(3).side(Side.SELL)
            .orderType(OrderType.STOP_LOSS).quantity(12).stopPrice(14).clientOrderId("c1");
        assertSends((client) -> client.newOrder(order), new NewOrder(order, 0, false));
        assertSends((client) -> client.newOrderAgain(order), new NewOrder(order, 0, true));
        assertSends((client) -> client.newTrailingStop(order, 250), new NewOrder(order, 250, false));
        assertSends((client) -> client.newTrailingStopAgain(order, 250), new NewOrder(order, 250, true));
    }

    @Test
    void shouldSendAllTermsOfAReplacement()
    {
        final OrderRequest order = new OrderRequest().accountId(1001).instrumentId(3).side(Side.SELL)
            .orderType(OrderType.LIMIT_MAKER).timeInForce(TimeInForce.IOC)
            .selfTradePrevention(SelfTradePrevention.DECREMENT).price(11).quantity(12).clientOrderId("new");
        final ReplaceRequest replacement = new ReplaceRequest().accountId(1001).instrumentId(3)
            .origClientOrderId("old").orderType(OrderType.LIMIT_MAKER).timeInForce(TimeInForce.IOC)
            .selfTradePrevention(SelfTradePrevention.DECREMENT).price(11).quantity(12).clientOrderId("new");
        assertSends(
            (client) -> client.replaceOrder(replacement),
            new ReplaceOrder(OrderInfo.NONE, "old", new NewOrder(order, 0, false)));
        assertSends(
            (client) -> client.replaceOrder(replacement.orderId(5).origClientOrderId(null)),
            new ReplaceOrder(5, null, new NewOrder(order, 0, false)));
    }

    @Test
    void shouldSendWhatNamesAnOrder()
    {
        assertSends(
            (client) -> client.amendOrderQuantity(1001, 3, 5, null, 12), new AmendOrder(1001, 3, 5, null, 12, null));
        assertSends(
            (client) -> client.amendAndRenameOrder(1001, 3, 5, null, 12, "new"),
            new AmendOrder(1001, 3, 5, null, 12, "new"));
        assertSends((client) -> client.cancelOrder(1001, 3, 5, "old"), new CancelOrder(1001, 3, 5, "old"));
        assertSends((client) -> client.queryOrder(1001, 3, 5, "old"), new QueryOrder(1001, 3, 5, "old"));
        assertSends(
            (client) -> client.cancelOrderList(1001, 3, 5, "list"), new CancelOrderList(1001, 3, 5, "list", null));
        assertSends((client) -> client.massCancel(1001, 3, null), new MassCancel(1001, 3));
    }
}
