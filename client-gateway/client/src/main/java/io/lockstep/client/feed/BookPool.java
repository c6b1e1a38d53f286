package io.lockstep.client.feed;

/** The free lists of orders and levels, which all books of a keeper share. */
final class BookPool
{
    private BookOrder orders;
    private BookLevel levels;

    BookOrder acquireOrder()
    {
        final BookOrder order = null == orders ? new BookOrder() : orders;
        orders = order.next;
        return order;
    }

    void release(final BookOrder order)
    {
        order.next = orders;
        orders = order;
    }

    BookLevel acquireLevel()
    {
        final BookLevel level = null == levels ? new BookLevel() : levels;
        levels = level.next;
        return level;
    }

    /** The level must be empty. */
    void release(final BookLevel level)
    {
        level.next = levels;
        levels = level;
    }
}
