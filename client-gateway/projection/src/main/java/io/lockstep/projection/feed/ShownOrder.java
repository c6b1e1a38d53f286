package io.lockstep.projection.feed;

import io.lockstep.projection.OrderView;

/**
 * An order as the feed's readers see it. It is updated from its {@link OrderView} only once a change has been
 * published.
 */
final class ShownOrder
{
    final OrderView order;
    final long publicOrderId;
    final long price;
    long quantity;
    /** Includes the hidden quantity. */
    long leavesQuantity;
    /** Links of {@link PublicBooks}. */
    ShownOrder previous = this;
    ShownOrder next = this;

    /** The sentinel of a circular list. */
    ShownOrder()
    {
        order = null;
        publicOrderId = 0;
        price = 0;
    }

    ShownOrder(final OrderView order, final long publicOrderId)
    {
        this.order = order;
        this.publicOrderId = publicOrderId;
        price = order.price();
        catchUp();
    }

    /** The quantity, displayed or hidden, that the order has lost since it was last published. */
    long lostQuantity()
    {
        return leavesQuantity - (order.quantity() - order.cumQuantity());
    }

    void catchUp()
    {
        quantity = order.displayedQuantity();
        leavesQuantity = order.quantity() - order.cumQuantity();
    }
}
