package io.lockstep.service.ingress;

import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.client.AmendAndRenameOrderDecoder;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.CancelOrderListDecoder;
import io.lockstep.sbe.client.ListedOrderDecoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.NewTrailingStopDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.service.codec.AsciiFields;
import org.agrona.DirectBuffer;

import java.util.Arrays;

/**
 * Decodes order messages into the core's commands. {@link CommandDecoder} must have validated the message. A returned
 * command is valid until the next call of the same method. Allocates nothing.
 */
final class OrderCommandDecoder
{
    private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
    private final ReplaceOrderDecoder replaceOrder = new ReplaceOrderDecoder();
    private final AmendOrderQuantityDecoder amendOrder = new AmendOrderQuantityDecoder();
    private final MoveOrderDecoder moveOrder = new MoveOrderDecoder();
    private final NewOrderListDecoder newOrderList = new NewOrderListDecoder();
    private final NewLinkedOrdersDecoder newLinkedOrders = new NewLinkedOrdersDecoder();
    private final CancelOrderListDecoder cancelOrderList = new CancelOrderListDecoder();
    private final NewTrailingStopDecoder newTrailingStop = new NewTrailingStopDecoder();
    private final PlaceOrder place = new PlaceOrder();
    private final OrderReference cancel = new OrderReference();
    private final ReplaceOrder replace = new ReplaceOrder();
    private final AmendOrder amend = new AmendOrder();
    private final MoveOrder move = new MoveOrder();
    private final PlaceOrderList placeList = new PlaceOrderList();
    private final PlaceTrailingStop placeTrailingStop = new PlaceTrailingStop();
    private final ListReference cancelList = new ListReference();
    private final OptionsEnvelope options = new OptionsEnvelope();

    /** The options that the following commands get. */
    OptionsEnvelope options()
    {
        return options;
    }

    /** Sets whether the following commands may reuse the client order id of a closed order. */
    void isIdFreedByClose(final boolean isFreed)
    {
        place.isIdFreedByClose = isFreed;
        replace.replacement.isIdFreedByClose = isFreed;
        amend.isIdFreedByClose = isFreed;
        placeTrailingStop.order.isIdFreedByClose = isFreed;
        for (final PlaceOrder order : placeList.orders)
        {
            order.isIdFreedByClose = isFreed;
        }
    }

    PlaceOrder newOrder(final CommandDecoder header)
    {
        place.accountId = header.longAt(NewOrderDecoder.accountIdEncodingOffset());
        place.instrumentId = header.intAt(NewOrderDecoder.instrumentIdEncodingOffset());
        place.side = Side.of(header.byteAt(NewOrderDecoder.sideEncodingOffset()));
        place.orderType = OrderType.of(header.byteAt(NewOrderDecoder.orderTypeEncodingOffset()));
        place.timeInForce = TimeInForce.of(header.byteAt(NewOrderDecoder.timeInForceEncodingOffset()));
        place.selfTradePrevention =
            selfTradePrevention(header.byteAt(NewOrderDecoder.selfTradePreventionEncodingOffset()));
        place.price = header.longAt(NewOrderDecoder.priceEncodingOffset());
        place.quantity = header.longAt(NewOrderDecoder.quantityEncodingOffset());
        place.quoteQuantity = header.longAt(NewOrderDecoder.quoteQuantityEncodingOffset());
        place.stopPrice = header.longAt(NewOrderDecoder.stopPriceEncodingOffset());
        place.displayQuantity = header.longAt(NewOrderDecoder.displayQuantityEncodingOffset());
        place.expireTimeNs = header.longAt(NewOrderDecoder.expireTimeNsEncodingOffset());
        place.requestTimeNs = header.longAt(NewOrderDecoder.requestTimeNsEncodingOffset());
        header.idAt(NewOrderDecoder.clientOrderIdEncodingOffset(), place.clientOrderId);
        place.mayReuseId = NewOrderAgainDecoder.TEMPLATE_ID == header.templateId();
        place.options = options.ofOrder(0);
        return place;
    }

    private static SelfTradePrevention selfTradePrevention(final int raw)
    {
        return io.lockstep.sbe.common.SelfTradePrevention.NULL_VAL.value() == raw ?
            SelfTradePrevention.EXPIRE_TAKER : SelfTradePrevention.of(raw);
    }

    OrderReference cancelOrder(final CommandDecoder header, final DirectBuffer buffer, final int body)
    {
        cancelOrder.wrap(buffer, body, header.blockLength(), header.version());
        cancel.accountId = cancelOrder.accountId();
        cancel.instrumentId = cancelOrder.instrumentId();
        cancel.orderId = cancelOrder.orderId();
        AsciiFields.get(buffer, body + CancelOrderDecoder.origClientOrderIdEncodingOffset(), cancel.clientOrderId);
        cancel.cancelId = options.cancelId();
        return cancel;
    }

    ReplaceOrder replaceOrder(final CommandDecoder header, final DirectBuffer buffer, final int body)
    {
        replaceOrder.wrap(buffer, body, header.blockLength(), header.version());
        final OrderReference target = replace.target;
        target.accountId = replaceOrder.accountId();
        target.instrumentId = replaceOrder.instrumentId();
        target.orderId = replaceOrder.orderId();
        AsciiFields.get(buffer, body + ReplaceOrderDecoder.origClientOrderIdEncodingOffset(), target.clientOrderId);

        final PlaceOrder replacement = replace.replacement;
        replacement.accountId = target.accountId;
        replacement.instrumentId = target.instrumentId;
        replacement.orderType = OrderType.of(replaceOrder.orderTypeRaw());
        replacement.timeInForce = TimeInForce.of(replaceOrder.timeInForceRaw());
        replacement.selfTradePrevention = selfTradePrevention(replaceOrder.selfTradePreventionRaw());
        replacement.price = replaceOrder.price();
        replacement.quantity = replaceOrder.quantity();
        replacement.quoteQuantity = Quantities.NULL_VALUE;
        replacement.stopPrice = Quantities.NULL_VALUE;
        replacement.displayQuantity = Quantities.NULL_VALUE;
        replacement.expireTimeNs = Quantities.NULL_VALUE;
        replacement.requestTimeNs = replaceOrder.requestTimeNs();
        AsciiFields.get(buffer, body + ReplaceOrderDecoder.clientOrderIdEncodingOffset(), replacement.clientOrderId);
        replacement.options = options.ofOrder(0);
        target.cancelId = options.cancelId();
        return replace;
    }

    AmendOrder amendOrder(final CommandDecoder header, final DirectBuffer buffer, final int body)
    {
        amendOrder.wrap(buffer, body, header.blockLength(), header.version());
        final OrderReference target = amend.target;
        target.accountId = amendOrder.accountId();
        target.instrumentId = amendOrder.instrumentId();
        target.orderId = amendOrder.orderId();
        AsciiFields.get(
            buffer, body + AmendOrderQuantityDecoder.origClientOrderIdEncodingOffset(), target.clientOrderId);
        amend.quantity = amendOrder.quantity();
        amend.requestTimeNs = amendOrder.requestTimeNs();
        amend.newClientOrderId.clear();
        if (AmendAndRenameOrderDecoder.TEMPLATE_ID == header.templateId())
        {
            AsciiFields.get(
                buffer, body + AmendAndRenameOrderDecoder.clientOrderIdEncodingOffset(), amend.newClientOrderId);
        }
        return amend;
    }

    MoveOrder moveOrder(final CommandDecoder header, final DirectBuffer buffer, final int body)
    {
        moveOrder.wrap(buffer, body, header.blockLength(), header.version());
        final OrderReference target = move.target;
        target.accountId = moveOrder.accountId();
        target.instrumentId = moveOrder.instrumentId();
        target.orderId = moveOrder.orderId();
        AsciiFields.get(buffer, body + MoveOrderDecoder.origClientOrderIdEncodingOffset(), target.clientOrderId);
        move.price = moveOrder.price();
        move.requestTimeNs = moveOrder.requestTimeNs();
        return move;
    }

    PlaceOrderList newOrderList(final CommandDecoder header, final DirectBuffer buffer, final int body)
    {
        newOrderList.wrap(buffer, body, header.blockLength(), header.version());
        placeList.accountId = newOrderList.accountId();
        placeList.instrumentId = newOrderList.instrumentId();
        // This message accepts only OCO lists. The release that added it knew no other type, and nodes of that release
        // and of this one must reply identically.
        placeList.contingencyType =
            ContingencyType.OCO.code() == newOrderList.contingencyTypeRaw() ? ContingencyType.OCO : null;
        AsciiFields.get(buffer, body + NewOrderListDecoder.clientListIdEncodingOffset(), placeList.clientListId);
        listed(placeList.orders[0], newOrderList.first(), buffer);
        listed(placeList.orders[1], newOrderList.second(), buffer);
        Arrays.fill(placeList.trailingBps, 0);
        share(newOrderList.requestTimeNs(), newOrderList.selfTradePreventionRaw());
        return placeList;
    }

    PlaceOrderList newLinkedOrders(final CommandDecoder header, final DirectBuffer buffer, final int body)
    {
        newLinkedOrders.wrap(buffer, body, header.blockLength(), header.version());
        placeList.accountId = newLinkedOrders.accountId();
        placeList.instrumentId = newLinkedOrders.instrumentId();
        placeList.contingencyType = ContingencyType.of(newLinkedOrders.contingencyTypeRaw());
        AsciiFields.get(buffer, body + NewLinkedOrdersDecoder.clientListIdEncodingOffset(), placeList.clientListId);
        listed(placeList.orders[0], newLinkedOrders.first(), buffer);
        listed(placeList.orders[1], newLinkedOrders.second(), buffer);
        listed(placeList.orders[2], newLinkedOrders.third(), buffer);
        placeList.trailingBps[0] = newLinkedOrders.firstTrailingDelta();
        placeList.trailingBps[1] = newLinkedOrders.secondTrailingDelta();
        placeList.trailingBps[2] = newLinkedOrders.thirdTrailingDelta();
        share(newLinkedOrders.requestTimeNs(), newLinkedOrders.selfTradePreventionRaw());
        return placeList;
    }

    /** Copies the list-level fields into each order of the list. */
    private void share(final long requestTimeNs, final int selfTradePrevention)
    {
        for (int i = 0; i < placeList.orders.length; i++)
        {
            final PlaceOrder order = placeList.orders[i];
            order.options = options.ofOrder(i);
            order.accountId = placeList.accountId;
            order.instrumentId = placeList.instrumentId;
            order.selfTradePrevention = selfTradePrevention(selfTradePrevention);
            order.requestTimeNs = requestTimeNs;
        }
    }

    PlaceTrailingStop newTrailingStop(final CommandDecoder header, final DirectBuffer buffer, final int body)
    {
        newTrailingStop.wrap(buffer, body, header.blockLength(), header.version());
        final PlaceOrder order = placeTrailingStop.order;
        order.accountId = newTrailingStop.accountId();
        order.instrumentId = newTrailingStop.instrumentId();
        order.selfTradePrevention = selfTradePrevention(newTrailingStop.selfTradePreventionRaw());
        order.requestTimeNs = newTrailingStop.requestTimeNs();
        listed(order, newTrailingStop.order(), buffer);
        order.mayReuseId = Bool.TRUE.value() == newTrailingStop.mayReuseIdRaw();
        placeTrailingStop.trailingBps = newTrailingStop.trailingDelta();
        order.options = options.ofOrder(0);
        return placeTrailingStop;
    }

    private static void listed(final PlaceOrder order, final ListedOrderDecoder listed, final DirectBuffer buffer)
    {
        order.side = Side.of(listed.sideRaw());
        order.orderType = OrderType.of(listed.orderTypeRaw());
        order.timeInForce = TimeInForce.of(listed.timeInForceRaw());
        order.price = listed.price();
        order.quantity = listed.quantity();
        order.stopPrice = listed.stopPrice();
        order.displayQuantity = listed.displayQuantity();
        order.quoteQuantity = Quantities.NULL_VALUE;
        order.expireTimeNs = Quantities.NULL_VALUE;
        AsciiFields.get(
            buffer, listed.offset() + ListedOrderDecoder.clientOrderIdEncodingOffset(), order.clientOrderId);
    }

    ListReference cancelOrderList(final CommandDecoder header, final DirectBuffer buffer, final int body)
    {
        cancelOrderList.wrap(buffer, body, header.blockLength(), header.version());
        cancelList.accountId = cancelOrderList.accountId();
        cancelList.instrumentId = cancelOrderList.instrumentId();
        cancelList.listId = cancelOrderList.orderListId();
        AsciiFields.get(buffer, body + CancelOrderListDecoder.clientListIdEncodingOffset(), cancelList.clientListId);
        cancelList.cancelId = options.cancelId();
        return cancelList;
    }
}
