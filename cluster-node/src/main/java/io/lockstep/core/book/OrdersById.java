package io.lockstep.core.book;

/**
 * A hash table of open orders by order id. The lowest bits of the id select the bucket. Ids count up, so orders of
 * about the same age have adjacent buckets. The links of a bucket are fields of the orders' records. Only growth
 * allocates.
 */
public final class OrdersById
{
    private final Order view;
    /** At most half are used. An order in the way costs a cache miss, and a bucket only four bytes. */
    private int[] buckets = new int[16_384];
    private int size;

    /** @param memory records of orders. */
    public OrdersById(final BookMemory memory)
    {
        view = memory.newView();
    }

    private int bucket(final long orderId)
    {
        return (int)orderId & buckets.length - 1;
    }

    /**
     * @param orderId any value.
     * @return the order, or 0.
     */
    public int get(final long orderId)
    {
        int order = buckets[bucket(orderId)];
        while (Order.NONE != order && view.at(order).orderId() != orderId)
        {
            order = view.nextById();
        }
        return order;
    }

    /**
     * Find an order without reading its record.
     *
     * @param orderId any value.
     * @return an order, most likely this one, or 0.
     */
    public int peek(final long orderId)
    {
        return buckets[bucket(orderId)];
    }

    /** @param order whose id is not in the table yet. */
    public void add(final Order order)
    {
        if (2 * size == buckets.length)
        {
            grow();
        }
        size++;
        link(order);
    }

    private void link(final Order order)
    {
        final int bucket = bucket(order.orderId());
        order.nextById(buckets[bucket]);
        buckets[bucket] = order.place();
    }

    private void grow()
    {
        final int[] old = buckets;
        buckets = new int[old.length * 2];
        for (final int first : old)
        {
            int next;
            for (int order = first; Order.NONE != order; order = next)
            {
                next = view.at(order).nextById();
                link(view);
            }
        }
    }

    /** @param order that is in the table. */
    public void remove(final Order order)
    {
        final int bucket = bucket(order.orderId());
        final int place = order.place();
        if (buckets[bucket] == place)
        {
            buckets[bucket] = order.nextById();
        }
        else
        {
            int before = buckets[bucket];
            for (int next = view.at(before).nextById(); next != place; next = view.at(before).nextById())
            {
                before = next;
            }
            view.nextById(order.nextById());
        }
        size--;
    }
}
