package io.lockstep.market;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

/**
 * A new order, an amendment or a cancel of a house account. Immutable.
 *
 * @param side null unless it is a new order.
 * @param price limit price as a mantissa; 0 unless it is a new order.
 * @param quantity as a mantissa; 0 for a cancel.
 */
record OrderCommand(
    Action action, long accountId, int instrumentId, Side side, long price, long quantity, String clientOrderId)
{
    enum Action
    {
        /** A GTC limit order. It trades if it crosses the book, and the remainder rests. */
        QUOTE,
        /** An IOC limit order. */
        TAKE,
        /** Reduces an order's quantity. */
        AMEND,
        CANCEL
    }

    /** Sends the command, and returns the correlation id; negative if it was not sent. */
    long send(final ExchangeClient client)
    {
        if (Action.CANCEL == action)
        {
            return client.cancelOrder(accountId, instrumentId, ExchangeClient.NULL_ID, clientOrderId);
        }
        if (Action.AMEND == action)
        {
            return client.amendOrderQuantity(accountId, instrumentId, ExchangeClient.NULL_ID, clientOrderId, quantity);
        }
        return client.newOrder(new OrderRequest()
            .accountId(accountId)
            .instrumentId(instrumentId)
            .side(side)
            .timeInForce(Action.QUOTE == action ? TimeInForce.GTC : TimeInForce.IOC)
            // A new quote expires the maker's stale quotes on the other side that it crosses.
            .selfTradePrevention(SelfTradePrevention.EXPIRE_MAKER)
            .price(price)
            .quantity(quantity)
            .clientOrderId(clientOrderId));
    }
}
