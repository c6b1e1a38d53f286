package io.lockstep.core.book;

import java.util.Arrays;

/**
 * A binary heap of the open orders that have an expiry time, by that time, then by order id. An order's record has its
 * index in the heap, so removal needs no search. Only growth allocates.
 */
public final class ExpiryQueue
{
    static final int NOT_QUEUED = -1;

    private final Order order;
    private final Order other;
    private int[] heap = new int[64];
    private int size;

    /** @param memory records of orders. */
    public ExpiryQueue(final BookMemory memory)
    {
        order = memory.newView();
        other = memory.newView();
    }

    /** @return number of orders. */
    public int size()
    {
        return size;
    }

    /**
     * @param index in the heap, from 0.
     * @return the order there. Its parent, at (index − 1) / 2, does not expire later.
     */
    public int at(final int index)
    {
        return heap[index];
    }

    /**
     * @param nowNs cluster time.
     * @return the first order that has expired, or 0.
     */
    public int firstDue(final long nowNs)
    {
        return size > 0 && order.at(heap[0]).expireTimeNs() <= nowNs ? heap[0] : Order.NONE;
    }

    /**
     * Add an order. Adding it again does nothing.
     *
     * @param added order with an expiry time.
     */
    public void add(final Order added)
    {
        if (NOT_QUEUED == added.expiryIndex())
        {
            if (size == heap.length)
            {
                heap = Arrays.copyOf(heap, size * 2);
            }
            rise(added.place(), size++);
        }
    }

    /**
     * Remove an order. Without effect when the order is not in the queue.
     *
     * @param removed order with an expiry time.
     */
    public void remove(final Order removed)
    {
        final int index = removed.expiryIndex();
        if (NOT_QUEUED != index)
        {
            removed.expiryIndex(NOT_QUEUED);
            final int last = heap[--size];
            if (last != removed.place())
            {
                if (index > 0 && isBefore(last, heap[(index - 1) / 2]))
                {
                    rise(last, index);
                }
                else
                {
                    sink(last, index);
                }
            }
        }
    }

    private void rise(final int place, final int from)
    {
        int index = from;
        while (index > 0 && isBefore(place, heap[(index - 1) / 2]))
        {
            final int parent = (index - 1) / 2;
            put(heap[parent], index);
            index = parent;
        }
        put(place, index);
    }

    private void sink(final int place, final int from)
    {
        int index = from;
        for (int child = 2 * index + 1; child < size; child = 2 * index + 1)
        {
            if (child + 1 < size && isBefore(heap[child + 1], heap[child]))
            {
                child++;
            }
            if (!isBefore(heap[child], place))
            {
                break;
            }
            put(heap[child], index);
            index = child;
        }
        put(place, index);
    }

    private void put(final int place, final int index)
    {
        heap[index] = place;
        order.at(place).expiryIndex(index);
    }

    private boolean isBefore(final int place, final int otherPlace)
    {
        order.at(place);
        other.at(otherPlace);
        return order.expireTimeNs() < other.expireTimeNs() ||
            (order.expireTimeNs() == other.expireTimeNs() && order.orderId() < other.orderId());
    }
}
