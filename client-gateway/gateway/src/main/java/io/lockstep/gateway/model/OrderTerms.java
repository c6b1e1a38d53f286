package io.lockstep.gateway.model;

import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

/**
 * What an order keeps all its life, and its price and quantity at one moment. The fields are those of
 * {@link OrderState}. Immutable.
 */
record OrderTerms(
    long orderId,
    long accountId,
    int instrumentId,
    String clientOrderId,
    long price,
    long quantity,
    long quoteQuantity,
    long stopPrice,
    long displayQuantity,
    long expireTimeNs,
    Side side,
    OrderType orderType,
    TimeInForce timeInForce,
    SelfTradePrevention selfTradePrevention,
    long createTimeNs,
    long replacedOrderId)
{
    static final OrderTerms NONE = new OrderTerms(
        0, 0, 0, "", 0, 0, 0, 0, 0, 0, Side.NULL_VAL, OrderType.NULL_VAL, TimeInForce.NULL_VAL,
        SelfTradePrevention.NULL_VAL, 0, 0);

    OrderTerms image(final ModelImage image)
    {
        return new OrderTerms(
            image.value(orderId), image.value(accountId), image.value(instrumentId), image.text(clientOrderId),
            image.value(price), image.value(quantity), image.value(quoteQuantity), image.value(stopPrice),
            image.value(displayQuantity), image.value(expireTimeNs), Side.get(image.code(side.value())),
            OrderType.get(image.code(orderType.value())), TimeInForce.get(image.code(timeInForce.value())),
            SelfTradePrevention.get(image.code(selfTradePrevention.value())), image.value(createTimeNs),
            image.value(replacedOrderId));
    }
}
