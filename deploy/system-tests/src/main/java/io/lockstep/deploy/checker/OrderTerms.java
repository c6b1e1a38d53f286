package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

/**
 * An order's parameters, as the client sends them and as its first event must record them. An absent number is 0.
 *
 * @param clientOrderId empty if the gateway generates the id.
 * @param timeInForce GTC for an order without a limit price.
 */
record OrderTerms(
    String clientOrderId,
    Side side,
    OrderType type,
    TimeInForce timeInForce,
    long price,
    long quantity,
    long quoteQuantity,
    long stopPrice,
    long displayQuantity,
    long expireTimeMs,
    int trailingDelta)
{
    /** Distinguishes ids that a client chose from ids that the gateway generated. */
    static final String ID_PREFIX = "id.";

    static OrderTerms limit(final String id, final Side side, final long price, final long quantity)
    {
        return of(id, side, OrderType.LIMIT, price, quantity, 0);
    }

    static OrderTerms of(
        final String id, final Side side, final OrderType type, final long price, final long quantity,
        final long stopPrice)
    {
        return new OrderTerms(id, side, type, TimeInForce.GTC, price, quantity, 0, stopPrice, 0, 0, 0);
    }

    static OrderTerms quote(final Side side, final long price, final long quantity)
    {
        return of("", side, OrderType.LIMIT_MAKER, price, quantity, 0);
    }

    static OrderTerms marketByQuote(final String id, final Side side, final long quoteQuantity)
    {
        return new OrderTerms(id, side, OrderType.MARKET, TimeInForce.GTC, 0, 0, quoteQuantity, 0, 0, 0, 0);
    }

    OrderTerms lasting(final TimeInForce time, final long untilMs)
    {
        return new OrderTerms(clientOrderId, side, type, time, price, quantity, quoteQuantity, stopPrice,
            displayQuantity, untilMs, trailingDelta);
    }

    OrderTerms showing(final long display)
    {
        return new OrderTerms(clientOrderId, side, type, timeInForce, price, quantity, quoteQuantity, stopPrice,
            display, expireTimeMs, trailingDelta);
    }

    OrderTerms trailing(final int delta)
    {
        return new OrderTerms(clientOrderId, side, type, timeInForce, price, quantity, quoteQuantity, stopPrice,
            displayQuantity, expireTimeMs, delta);
    }
}
