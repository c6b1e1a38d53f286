package io.lockstep.projection;

import io.lockstep.sbe.event.TradeDecoder;

/** Receives the changes of an {@link OrderProjection}. Each call passes the order as the event left it. */
public interface OrderListener
{
    /** Called for a new order, before the other callbacks for the same event. */
    void onOpened(OrderView order);

    /** The order's displayed quantity at its current price changed. 0 means that it is not in the book. */
    void onDisplayed(OrderView order, long quantityBefore, long quantityAfter);

    void onChanged(OrderView order, OrderChange change);

    void onFill(OrderView order, TradeDecoder trade);

    /** The order has left the projection. Called once, before the change or fill that closed it. */
    void onClosed(OrderView order);

    /**
     * Called when a taker that was already closed by its last fill gets its close reason. That happens in the event
     * that releases the rest of its hold.
     */
    default void onReleased(final OrderView order)
    {
    }
}
