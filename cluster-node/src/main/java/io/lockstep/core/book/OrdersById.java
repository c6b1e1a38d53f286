package io.lockstep.core.book;

import io.lockstep.core.memory.OffHeapIntArray;

/**
 * An intrusive chained hash table of open orders by order id. The low bits of the id select the bucket. Ids are
 * sequential, so orders of similar age have adjacent buckets. The table grows by linear hashing,
 * one bucket at a time.
 */
public final class OrdersById
{
    /** Small, because the orders of a small book scatter over all buckets, which should stay in the cache. */
    private static final int INITIAL_BUCKETS = 8_192;

    private final Order view;
    private final OffHeapIntArray buckets = new OffHeapIntArray(INITIAL_BUCKETS);
    /**
     * At least four times the number of orders, so that a bucket that is not yet split has a load factor of 0.5 at
     * most. A collision costs a cache miss, whereas an extra bucket costs only four bytes.
     */
    private int bucketCount = INITIAL_BUCKETS;
    /** The bucket count rounded up to a power of two, minus one. */
    private int mask = INITIAL_BUCKETS - 1;
    private int size;

    public OrdersById(final BookAllocator memory)
    {
        view = memory.newView();
    }

    private int bucket(final long orderId)
    {
        final int bucket = (int)orderId & mask;
        // If the bucket does not exist yet, clear the top bit of its index. This is branch-free, because a branch would
        // often be mispredicted.
        return bucket & (mask >> 1 | bucket - bucketCount >> Integer.SIZE - 1);
    }

    /** Returns the open order with this id, or 0. */
    public int get(final long orderId)
    {
        int order = buckets.get(bucket(orderId));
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
        return buckets.get(bucket(orderId));
    }

    /** Adds an order whose id is not in the table yet. */
    public void add(final Order order)
    {
        size++;
        while (bucketCount < 4 * size)
        {
            addBucket();
        }
        link(order);
    }

    private void link(final Order order)
    {
        final int bucket = bucket(order.orderId());
        order.nextById(buckets.get(bucket));
        buckets.set(bucket, order.ref());
    }

    /** Appends one bucket, and moves its orders there from the bucket that has held them so far. */
    private void addBucket()
    {
        final int added = bucketCount++;
        mask |= added;
        buckets.ensure(bucketCount);
        buckets.set(added, Order.NONE);
        int order = buckets.get(added & mask >> 1);
        buckets.set(added & mask >> 1, Order.NONE);
        while (Order.NONE != order)
        {
            order = view.at(order).nextById();
            link(view);
        }
    }

    /** Removes an order that is in the table. */
    public void remove(final Order order)
    {
        final int bucket = bucket(order.orderId());
        final int ref = order.ref();
        if (buckets.get(bucket) == ref)
        {
            buckets.set(bucket, order.nextById());
        }
        else
        {
            int before = buckets.get(bucket);
            for (int next = view.at(before).nextById(); next != ref; next = view.at(before).nextById())
            {
                before = next;
            }
            view.nextById(order.nextById());
        }
        size--;
    }
}
