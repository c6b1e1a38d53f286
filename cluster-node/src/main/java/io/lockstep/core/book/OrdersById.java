package io.lockstep.core.book;

/**
 * An intrusive chained hash table of open orders by order id. The low bits of the id select the bucket. Ids are
 * sequential, so orders of similar age have adjacent buckets. Only growth allocates.
 */
public final class OrdersById
{
    private final Order view;
    /**
     * The load factor stays at or below 0.5, because a collision costs a cache miss, whereas an extra bucket costs only
     * four bytes.
     */
    private int[] buckets = new int[16_384];
    private int size;

    public OrdersById(final BookAllocator memory)
    {
        view = memory.newView();
    }

    private int bucket(final long orderId)
    {
        return (int)orderId & buckets.length - 1;
    }

    /** Returns the open order with this id, or 0. */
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
     * For prefetching: returns the head of the id's bucket, or 0, without reading a record. It may be another order.
     */
    public int peek(final long orderId)
    {
        return buckets[bucket(orderId)];
    }

    /** Adds an order whose id is not in the table yet. */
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
        buckets[bucket] = order.ref();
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

    /** Removes an order that is in the table. */
    public void remove(final Order order)
    {
        final int bucket = bucket(order.orderId());
        final int ref = order.ref();
        if (buckets[bucket] == ref)
        {
            buckets[bucket] = order.nextById();
        }
        else
        {
            int before = buckets[bucket];
            for (int next = view.at(before).nextById(); next != ref; next = view.at(before).nextById())
            {
                before = next;
            }
            view.nextById(order.nextById());
        }
        size--;
    }
}
