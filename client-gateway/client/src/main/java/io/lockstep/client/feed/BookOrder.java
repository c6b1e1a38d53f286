package io.lockstep.client.feed;

import io.lockstep.sbe.common.Side;

/** An order in a {@link Book}. The object is reused, so it is valid only until the keeper's next packet. */
public final class BookOrder
{
    long publicOrderId;
    long quantity;
    BookLevel level;
    BookOrder previous;
    BookOrder next;

    BookOrder()
    {
    }

    /** The feed's id of the order. It is not the order id that the owner gets. */
    public long publicOrderId()
    {
        return publicOrderId;
    }

    public Side side()
    {
        return level.side;
    }

    public long price()
    {
        return level.price;
    }

    /** The displayed quantity. */
    public long quantity()
    {
        return quantity;
    }

    /** The order behind this one in the queue of its price, or null. */
    public BookOrder next()
    {
        return next;
    }
}
