package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.OrderStatus;

/**
 * An order's state at one moment, from a response or from the events.
 *
 * @param status NEW also for an untriggered stop.
 * @param quantity 0 in the events of an order by quote quantity.
 */
record OrderFacts(long orderId, OrderStatus status, long price, long quantity, long filled, long filledQuote)
{
    OrderFacts
    {
        status = OrderStatus.PENDING_TRIGGER == status ? OrderStatus.NEW : status;
    }

    OrderFacts with(final OrderStatus newStatus)
    {
        return new OrderFacts(orderId, newStatus, price, quantity, filled, filledQuote);
    }

    boolean isFinal()
    {
        return OrderStatus.FILLED == status || OrderStatus.CANCELED == status || OrderStatus.EXPIRED == status;
    }

    boolean isToldBy(final OrderFacts told)
    {
        return status == told.status && price == told.price && (0 == quantity || quantity == told.quantity) &&
            filled == told.filled && filledQuote == told.filledQuote;
    }
}
