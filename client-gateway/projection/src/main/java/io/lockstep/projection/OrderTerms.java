package io.lockstep.projection;

import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

/** The terms of an order, with its current price, quantity and client order id. See {@link OrderInfo}. */
public record OrderTerms(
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
}
