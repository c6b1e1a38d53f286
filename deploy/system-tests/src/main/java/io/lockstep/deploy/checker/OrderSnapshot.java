package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.OrderStatus;

/**
 * An order's state at one moment, from a response or from the events.
 *
 * @param status an untriggered stop also counts as NEW.
 * @param quantity 0 if the snapshot comes from the events and the order was placed by quote quantity.
 */
record OrderSnapshot(long orderId, OrderStatus status, long price, long quantity, long filled, long filledQuote)
{
    OrderSnapshot
    {
        status = OrderStatus.PENDING_TRIGGER == status ? OrderStatus.NEW : status;
    }

    OrderSnapshot with(final OrderStatus newStatus)
    {
        return new OrderSnapshot(orderId, newStatus, price, quantity, filled, filledQuote);
    }

    boolean isFinal()
    {
        return OrderStatus.FILLED == status || OrderStatus.CANCELED == status || OrderStatus.EXPIRED == status;
    }

    boolean matches(final OrderSnapshot received)
    {
        return status == received.status && price == received.price &&
            (0 == quantity || quantity == received.quantity) &&
            filled == received.filled && filledQuote == received.filledQuote;
    }
}
