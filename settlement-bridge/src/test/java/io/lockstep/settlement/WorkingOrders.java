package io.lockstep.settlement;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.OrderListCreatedEncoder;
import io.lockstep.sbe.event.OrderOptionsSetEncoder;
import io.lockstep.sbe.event.OrderPendingEncoder;
import io.lockstep.sbe.event.OrderRenamedEncoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import io.lockstep.settlement.EventStreamFixture.Order;

import static io.lockstep.settlement.EventStreamFixture.NONE;

/** Appends order lists to a fixture's stream, in which a pending order waits for a working order to fill. */
public final class WorkingOrders
{
    private WorkingOrders()
    {
    }

    /**
     * An order to buy, and a LIMIT_MAKER order to sell that is placed when it is filled.
     *
     * @param stream       to add them to.
     * @param accountId    whose.
     * @param quantity     of both; mantissa.
     * @param price        of the first; mantissa.
     * @param pendingPrice of the second; mantissa.
     * @return id of the list and of its first order.
     */
    public static long oto(
        final EventStreamFixture stream,
        final long accountId,
        final long quantity,
        final long price,
        final long pendingPrice)
    {
        return oto(stream, accountId, quantity, price, pendingPrice, 0);
    }

    /** With a trailing delta other than 0, the second order is a trailing stop. */
    public static long oto(
        final EventStreamFixture stream,
        final long accountId,
        final long quantity,
        final long price,
        final long pendingPrice,
        final int trailingDelta)
    {
        final long listId = stream.nextOrderId;
        final OrderListCreatedEncoder list = new OrderListCreatedEncoder()
            .wrapAndApplyHeader(stream.buffer, 0, stream.header)
            .orderListId(listId).accountId(accountId).instrumentId(1).contingencyType(ContingencyType.OTO)
            .orderCount((short)2).reserved(0).clientListId("list-" + listId);
        stream.more().end(list.encodedLength(), list.eventHeader());
        stream.more().accept(accountId, Side.BUY, OrderType.LIMIT, price, quantity, NONE, NONE);
        final long orderId = stream.nextOrderId++;
        final Order order = EventStreamFixture.newOrder(accountId, Side.SELL, pendingPrice, quantity);
        order.hold = 0;
        stream.orders.put(orderId, order);
        final OrderPendingEncoder pending = new OrderPendingEncoder()
            .wrapAndApplyHeader(stream.buffer, 0, stream.header)
            .orderId(orderId).accountId(accountId).accountSeq(stream.nextAccountSeq(accountId)).price(pendingPrice)
            .quantity(quantity).stopPrice(NONE).displayQuantity(NONE).instrumentId(1).trailingDelta(trailingDelta)
            .side(Side.SELL).orderType(0 == trailingDelta ? OrderType.LIMIT_MAKER : OrderType.STOP_LOSS_LIMIT)
            .timeInForce(TimeInForce.GTC)
            .selfTradePrevention(0 == trailingDelta ? SelfTradePrevention.EXPIRE_TAKER : SelfTradePrevention.NONE)
            .clientOrderId("order-" + orderId);
        stream.end(pending.encodedLength(), pending.eventHeader());
        return listId;
    }

    /**
     * An amendment that gives an open order another client order id and takes one lot off.
     *
     * @param stream        to go on with.
     * @param orderId       that is open.
     * @param clientOrderId from now on.
     */
    public static void rename(final EventStreamFixture stream, final long orderId, final String clientOrderId)
    {
        final OrderRenamedEncoder renamed = new OrderRenamedEncoder()
            .wrapAndApplyHeader(stream.buffer, 0, stream.header)
            .orderId(orderId).accountId(stream.orders.get(orderId).accountId).instrumentId(1)
            .oldClientOrderId("order-" + orderId).clientOrderId(clientOrderId);
        stream.more().end(renamed.encodedLength(), renamed.eventHeader());
        stream.reduce(orderId, 1, CloseReason.USER_REQUEST);
    }

    /**
     * @param stream  to go on with.
     * @param orderId that is pending, and whose turn it is.
     */
    public static void place(final EventStreamFixture stream, final long orderId)
    {
        final Order order = stream.orders.get(orderId);
        final long nextOrderId = stream.nextOrderId;
        stream.nextOrderId = orderId;
        stream.accept(order.accountId, order.side, OrderType.LIMIT_MAKER, order.price, order.quantity, NONE, NONE);
        stream.nextOrderId = nextOrderId;
    }

    /** Makes the order that is placed next one of a chain, in the extended event of feature level 8. */
    public static void chain(final EventStreamFixture stream, final long accountId, final long filledQuantity)
    {
        final OrderFieldValues fields = new OrderFieldValues().set(OrderField.CHAIN_FILLED_QUANTITY, filledQuantity);
        final OrderOptionsSetEncoder options = new OrderOptionsSetEncoder()
            .wrapAndApplyHeader(stream.buffer, 0, stream.header)
            .orderId(stream.nextOrderId).accountId(accountId).strategyId(filledQuantity).instrumentId(1)
            .strategyType(fields.shortFormStrategyType()).pegPriceType(PegPriceType.NONE).pegOffset((short)0);
        OrderFieldsCodec.put(options.fields(), fields);
        stream.header.blockLength(options.encodedLength() + Long.BYTES);
        stream.more().end(options.encodedLength() + Long.BYTES, options.eventHeader());
    }

    /** Gives the order that is placed next every option. */
    public static void options(final EventStreamFixture stream, final long accountId)
    {
        final OrderOptionsSetEncoder options = new OrderOptionsSetEncoder()
            .wrapAndApplyHeader(stream.buffer, 0, stream.header)
            .orderId(stream.nextOrderId).accountId(accountId).strategyId(42).instrumentId(1).strategyType(1_000_000)
            .pegPriceType(PegPriceType.PRIMARY_PEG).pegOffset((short)1);
        stream.header.blockLength(OrderOptionsSetEncoder.fieldsEncodingOffset()).version(0);
        stream.more().end(OrderOptionsSetEncoder.fieldsEncodingOffset(), options.eventHeader());
    }
}
