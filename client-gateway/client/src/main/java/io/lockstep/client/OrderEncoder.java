package io.lockstep.client;

import io.lockstep.sbe.client.AmendAndRenameOrderEncoder;
import io.lockstep.sbe.client.AmendOrderQuantityEncoder;
import io.lockstep.sbe.client.CancelAllAfterEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.ListedOrderEncoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.MoveOrderEncoder;
import io.lockstep.sbe.client.NewLinkedOrdersEncoder;
import io.lockstep.sbe.client.NewOrderAgainEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.NewOrderListEncoder;
import io.lockstep.sbe.client.NewTrailingStopEncoder;
import io.lockstep.sbe.client.OrderQueryEncoder;
import io.lockstep.sbe.client.ReplaceOrderEncoder;
import io.lockstep.sbe.client.ReplaceQuotesEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

/**
 * Validates and encodes order commands into the next slot of the {@link Conversation}. Every field is written, so
 * slots can be reused. Each method returns the encoded length, including all headers. Allocation-free, not
 * thread-safe.
 */
final class OrderEncoder
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderEncoder newOrder = new NewOrderEncoder();
    private final CancelOrderEncoder cancelOrder = new CancelOrderEncoder();
    private final NewOrderListEncoder newOrderList = new NewOrderListEncoder();
    private final NewLinkedOrdersEncoder newLinkedOrders = new NewLinkedOrdersEncoder();
    private final NewTrailingStopEncoder newTrailingStop = new NewTrailingStopEncoder();
    private final CancelOrderListEncoder cancelOrderList = new CancelOrderListEncoder();
    private final ReplaceOrderEncoder replaceOrder = new ReplaceOrderEncoder();
    private final AmendOrderQuantityEncoder amendOrder = new AmendOrderQuantityEncoder();
    private final AmendAndRenameOrderEncoder renameOrder = new AmendAndRenameOrderEncoder();
    private final MoveOrderEncoder moveOrder = new MoveOrderEncoder();
    private final ReplaceQuotesEncoder replaceQuotes = new ReplaceQuotesEncoder();
    private final MassCancelEncoder massCancel = new MassCancelEncoder();
    private final CancelAllAfterEncoder cancelAllAfter = new CancelAllAfterEncoder();
    private final OrderQueryEncoder orderQuery = new OrderQueryEncoder();
    private final Conversation target;
    private final OrderEnvelopeEncoder options;

    OrderEncoder(final Conversation target)
    {
        this.target = target;
        options = new OrderEnvelopeEncoder(target);
    }

    int newOrder(final long requestTimeNs, final OrderRequest request)
    {
        Arguments.id("accountId", request.accountId);
        Arguments.id("instrumentId", request.instrumentId);
        Arguments.given("side", request.side, Side.NULL_VAL);
        Arguments.given("orderType", request.orderType, OrderType.NULL_VAL);
        Arguments.given("timeInForce", request.timeInForce, TimeInForce.NULL_VAL);
        Arguments.given("selfTradePrevention", request.selfTradePrevention, null);
        Arguments.requestId("clientOrderId", request.clientOrderId);

        final int optionsLength = options.ofOrder(request, null);
        newOrder.wrapAndApplyHeader(target.buffer(), target.offset() + optionsLength, header)
            .correlationId(target.correlationId())
            .accountId(request.accountId)
            .price(request.price)
            .quantity(request.quantity)
            .quoteQuantity(request.quoteQuantity)
            .stopPrice(request.stopPrice)
            .displayQuantity(request.displayQuantity)
            .expireTimeNs(request.expireTimeNs)
            .requestTimeNs(requestTimeNs)
            .instrumentId(request.instrumentId)
            .side(request.side)
            .orderType(request.orderType)
            .timeInForce(request.timeInForce)
            .selfTradePrevention(request.selfTradePrevention)
            .clientOrderId(request.clientOrderId);
        return optionsLength + MessageHeaderEncoder.ENCODED_LENGTH + newOrder.encodedLength();
    }

    int newOrderList(final long requestTimeNs, final OrderListRequest request)
    {
        Arguments.id("accountId", request.accountId);
        Arguments.id("instrumentId", request.instrumentId);
        Arguments.given("contingencyType", request.contingencyType, ContingencyType.NULL_VAL);
        Arguments.given("selfTradePrevention", request.selfTradePrevention, null);
        Arguments.requestId("clientListId", request.clientListId);
        checkListed("first.", request.first);
        checkListed("second.", request.second);
        if (!request.isPlainPair())
        {
            return newLinkedOrders(requestTimeNs, request);
        }

        final int optionsLength = options.ofList(request);
        newOrderList.wrapAndApplyHeader(target.buffer(), target.offset() + optionsLength, header)
            .correlationId(target.correlationId())
            .accountId(request.accountId)
            .requestTimeNs(requestTimeNs)
            .instrumentId(request.instrumentId)
            .contingencyType(request.contingencyType)
            .selfTradePrevention(request.selfTradePrevention)
            .reserved(0)
            .clientListId(request.clientListId);
        listed(newOrderList.first(), request.first);
        listed(newOrderList.second(), request.second);
        return optionsLength + MessageHeaderEncoder.ENCODED_LENGTH + newOrderList.encodedLength();
    }

    private int newLinkedOrders(final long requestTimeNs, final OrderListRequest request)
    {
        if (request.hasThird())
        {
            checkListed("third.", request.third);
        }
        final int optionsLength = options.ofList(request);
        newLinkedOrders.wrapAndApplyHeader(target.buffer(), target.offset() + optionsLength, header)
            .correlationId(target.correlationId())
            .accountId(request.accountId)
            .requestTimeNs(requestTimeNs)
            .instrumentId(request.instrumentId)
            .firstTrailingDelta(request.firstTrailingDelta)
            .secondTrailingDelta(request.secondTrailingDelta)
            .thirdTrailingDelta(request.thirdTrailingDelta)
            .contingencyType(request.contingencyType)
            .selfTradePrevention(request.selfTradePrevention)
            .reserved(0)
            .clientListId(request.clientListId);
        listed(newLinkedOrders.first(), request.first);
        listed(newLinkedOrders.second(), request.second);
        listed(newLinkedOrders.third(), request.third);
        return optionsLength + MessageHeaderEncoder.ENCODED_LENGTH + newLinkedOrders.encodedLength();
    }

    int newTrailingStop(
        final long requestTimeNs, final OrderRequest request, final int trailingDelta, final boolean mayReuseId)
    {
        Arguments.id("accountId", request.accountId);
        Arguments.id("instrumentId", request.instrumentId);
        Arguments.given("selfTradePrevention", request.selfTradePrevention, null);
        checkListed("", request);

        final int optionsLength = options.ofOrder(request, null);
        newTrailingStop.wrapAndApplyHeader(target.buffer(), target.offset() + optionsLength, header)
            .correlationId(target.correlationId())
            .accountId(request.accountId)
            .requestTimeNs(requestTimeNs)
            .instrumentId(request.instrumentId)
            .trailingDelta(trailingDelta)
            .selfTradePrevention(request.selfTradePrevention)
            .mayReuseId(mayReuseId ? Bool.TRUE : Bool.FALSE)
            .reserved(0);
        listed(newTrailingStop.order(), request);
        return optionsLength + MessageHeaderEncoder.ENCODED_LENGTH + newTrailingStop.encodedLength();
    }

    private static void checkListed(final String prefix, final OrderRequest order)
    {
        Arguments.given(prefix + "side", order.side, Side.NULL_VAL);
        Arguments.given(prefix + "orderType", order.orderType, OrderType.NULL_VAL);
        Arguments.given(prefix + "timeInForce", order.timeInForce, TimeInForce.NULL_VAL);
        Arguments.requestId(prefix + "clientOrderId", order.clientOrderId);
        Arguments.notGiven(prefix + "quoteQuantity", order.quoteQuantity, OrderRequest.NULL_VALUE);
        Arguments.notGiven(prefix + "expireTimeNs", order.expireTimeNs, OrderRequest.NULL_VALUE);
    }

    private static void listed(final ListedOrderEncoder listed, final OrderRequest order)
    {
        listed
            .price(order.price)
            .quantity(order.quantity)
            .stopPrice(order.stopPrice)
            .displayQuantity(order.displayQuantity)
            .side(null == order.side ? Side.NULL_VAL : order.side)
            .orderType(order.orderType)
            .timeInForce(order.timeInForce)
            .reserved((short)0)
            .clientOrderId(order.clientOrderId);
    }

    int cancelOrderList(
        final long requestTimeNs,
        final long accountId,
        final int instrumentId,
        final long orderListId,
        final CharSequence clientListId,
        final CharSequence cancelId)
    {
        Arguments.id("accountId", accountId);
        Arguments.id("instrumentId", instrumentId);
        final boolean isById = reference("orderListId", orderListId, "clientListId", clientListId);

        final int optionsLength = options.ofCancel(cancelId);
        cancelOrderList.wrapAndApplyHeader(target.buffer(), target.offset() + optionsLength, header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .orderListId(isById ? orderListId : CancelOrderListEncoder.orderListIdNullValue())
            .requestTimeNs(requestTimeNs)
            .instrumentId(instrumentId)
            .clientListId(orEmpty(clientListId));
        return optionsLength + MessageHeaderEncoder.ENCODED_LENGTH + cancelOrderList.encodedLength();
    }

    int newOrderAgain(final long requestTimeNs, final OrderRequest request)
    {
        final int length = newOrder(requestTimeNs, request);
        header.templateId(NewOrderAgainEncoder.TEMPLATE_ID);
        return length;
    }

    int cancelOrder(
        final long requestTimeNs,
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final CharSequence cancelId)
    {
        Arguments.id("accountId", accountId);
        Arguments.id("instrumentId", instrumentId);
        final boolean isById = orderReference(orderId, "origClientOrderId", origClientOrderId);

        final int optionsLength = options.ofCancel(cancelId);
        cancelOrder.wrapAndApplyHeader(target.buffer(), target.offset() + optionsLength, header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .orderId(isById ? orderId : CancelOrderEncoder.orderIdNullValue())
            .requestTimeNs(requestTimeNs)
            .instrumentId(instrumentId)
            .origClientOrderId(orEmpty(origClientOrderId));
        return optionsLength + MessageHeaderEncoder.ENCODED_LENGTH + cancelOrder.encodedLength();
    }

    int replaceOrder(final long requestTimeNs, final ReplaceRequest request)
    {
        Arguments.id("accountId", request.accountId);
        Arguments.id("instrumentId", request.instrumentId);
        final boolean isById = orderReference(request.orderId, "origClientOrderId", request.origClientOrderId);
        Arguments.given("orderType", request.orderType, OrderType.NULL_VAL);
        Arguments.given("timeInForce", request.timeInForce, TimeInForce.NULL_VAL);
        Arguments.given("selfTradePrevention", request.selfTradePrevention, null);
        Arguments.requestId("clientOrderId", request.clientOrderId);

        final int optionsLength = options.ofOrder(request.options, request.cancelClientOrderId);
        replaceOrder.wrapAndApplyHeader(target.buffer(), target.offset() + optionsLength, header)
            .correlationId(target.correlationId())
            .accountId(request.accountId)
            .orderId(isById ? request.orderId : ReplaceOrderEncoder.orderIdNullValue())
            .price(request.price)
            .quantity(request.quantity)
            .requestTimeNs(requestTimeNs)
            .instrumentId(request.instrumentId)
            .orderType(request.orderType)
            .timeInForce(request.timeInForce)
            .selfTradePrevention(request.selfTradePrevention)
            .origClientOrderId(orEmpty(request.origClientOrderId))
            .clientOrderId(request.clientOrderId);
        return optionsLength + MessageHeaderEncoder.ENCODED_LENGTH + replaceOrder.encodedLength();
    }

    int amendOrder(
        final long requestTimeNs,
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final long quantity)
    {
        Arguments.id("accountId", accountId);
        Arguments.id("instrumentId", instrumentId);
        final boolean isById = orderReference(orderId, "origClientOrderId", origClientOrderId);

        amendOrder.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .orderId(isById ? orderId : AmendOrderQuantityEncoder.orderIdNullValue())
            .quantity(quantity)
            .requestTimeNs(requestTimeNs)
            .instrumentId(instrumentId)
            .origClientOrderId(orEmpty(origClientOrderId));
        return MessageHeaderEncoder.ENCODED_LENGTH + amendOrder.encodedLength();
    }

    int amendAndRenameOrder(
        final long requestTimeNs,
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final long quantity,
        final CharSequence clientOrderId)
    {
        Arguments.requestId("clientOrderId", clientOrderId);
        amendOrder(requestTimeNs, accountId, instrumentId, orderId, origClientOrderId, quantity);
        header.blockLength(AmendAndRenameOrderEncoder.BLOCK_LENGTH)
            .templateId(AmendAndRenameOrderEncoder.TEMPLATE_ID);
        renameOrder.wrap(target.buffer(), target.offset() + MessageHeaderEncoder.ENCODED_LENGTH)
            .clientOrderId(clientOrderId);
        return MessageHeaderEncoder.ENCODED_LENGTH + renameOrder.encodedLength();
    }

    int moveOrder(
        final long requestTimeNs,
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final long price)
    {
        Arguments.id("accountId", accountId);
        Arguments.id("instrumentId", instrumentId);
        final boolean isById = orderReference(orderId, "origClientOrderId", origClientOrderId);

        moveOrder.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .orderId(isById ? orderId : MoveOrderEncoder.orderIdNullValue())
            .price(price)
            .requestTimeNs(requestTimeNs)
            .instrumentId(instrumentId)
            .origClientOrderId(orEmpty(origClientOrderId));
        return MessageHeaderEncoder.ENCODED_LENGTH + moveOrder.encodedLength();
    }

    int replaceQuotes(final long requestTimeNs, final QuoteRequest request)
    {
        Arguments.id("accountId", request.accountId);
        Arguments.id("instrumentId", request.instrumentId);

        final int optionsLength = options.ofQuotes();
        final ReplaceQuotesEncoder.LevelsEncoder levels =
            replaceQuotes.wrapAndApplyHeader(target.buffer(), target.offset() + optionsLength, header)
                .correlationId(target.correlationId())
                .accountId(request.accountId)
                .requestTimeNs(requestTimeNs)
                .instrumentId(request.instrumentId)
                .levelsCount(request.levelCount);
        for (int i = 0; i < request.levelCount; i++)
        {
            levels.next().price(request.prices[i]).quantity(request.quantities[i]).side(request.sides[i]);
        }
        return optionsLength + MessageHeaderEncoder.ENCODED_LENGTH + replaceQuotes.encodedLength();
    }

    int massCancel(final long requestTimeNs, final long accountId, final int instrumentId, final Side side)
    {
        Arguments.id("accountId", accountId);
        if (0 != instrumentId)
        {
            Arguments.id("instrumentId", instrumentId);
        }

        massCancel.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .requestTimeNs(requestTimeNs)
            .instrumentId(0 == instrumentId ? MassCancelEncoder.instrumentIdNullValue() : instrumentId)
            .side(null == side ? Side.NULL_VAL : side);
        return MessageHeaderEncoder.ENCODED_LENGTH + massCancel.encodedLength();
    }

    int cancelAllAfter(
        final long requestTimeNs, final long accountId, final int instrumentId, final long countdownNs)
    {
        Arguments.id("accountId", accountId);
        if (0 != instrumentId)
        {
            Arguments.id("instrumentId", instrumentId);
        }
        Arguments.range("countdownNs", countdownNs, 0, Long.MAX_VALUE);

        cancelAllAfter.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .countdownNs(countdownNs)
            .requestTimeNs(requestTimeNs)
            .instrumentId(0 == instrumentId ? CancelAllAfterEncoder.instrumentIdNullValue() : instrumentId);
        return MessageHeaderEncoder.ENCODED_LENGTH + cancelAllAfter.encodedLength();
    }

    int orderQuery(
        final long accountId, final int instrumentId, final long orderId, final CharSequence clientOrderId)
    {
        Arguments.id("accountId", accountId);
        Arguments.id("instrumentId", instrumentId);
        final boolean isById = orderReference(orderId, "clientOrderId", clientOrderId);

        orderQuery.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .orderId(isById ? orderId : OrderQueryEncoder.orderIdNullValue())
            .instrumentId(instrumentId)
            .clientOrderId(orEmpty(clientOrderId));
        return MessageHeaderEncoder.ENCODED_LENGTH + orderQuery.encodedLength();
    }

    private static boolean orderReference(final long orderId, final String field, final CharSequence clientOrderId)
    {
        return reference("orderId", orderId, field, clientOrderId);
    }

    /**
     * Validates a reference to an order or list. Returns true if it is by the exchange's id, false if by the client's.
     */
    private static boolean reference(
        final String idField, final long id, final String clientIdField, final CharSequence clientId)
    {
        final boolean isById = ExchangeClient.NULL_ID != id && 0 != id;
        if (isById)
        {
            Arguments.id(idField, id);
        }
        if (!isById || 0 != orEmpty(clientId).length())
        {
            Arguments.requestId(clientIdField, clientId);
        }
        return isById;
    }

    private static CharSequence orEmpty(final CharSequence value)
    {
        return null == value ? "" : value;
    }
}
