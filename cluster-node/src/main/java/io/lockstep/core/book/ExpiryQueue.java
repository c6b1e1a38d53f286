package io.lockstep.core.book;

import io.lockstep.core.memory.OffHeapIntArray;

/**
 * A binary heap of the open GTD orders, by expiry time, then by order id. An order's record stores its heap index, so
 * removal needs no search.
 */
public final class ExpiryQueue
{
    static final int NOT_QUEUED = -1;

    private final Order order;
    private final Order other;
    private final OffHeapIntArray heap = new OffHeapIntArray(64);
    private int size;

    public ExpiryQueue(final BookAllocator memory)
    {
        order = memory.newView();
        other = memory.newView();
    }

    public int size()
    {
        return size;
    }

    /** Returns the order at a heap index. Its parent, at (index − 1) / 2, does not expire later. */
    public int at(final int index)
    {
        return heap.get(index);
    }

    /** Returns the first order that has expired at this cluster time, or 0. */
    public int firstDue(final long nowNs)
    {
        return size > 0 && order.at(heap.get(0)).expireTimeNs() <= nowNs ? heap.get(0) : Order.NONE;
    }

    /** Adds a GTD order. Does nothing if the order is already queued. */
    public void add(final Order added)
    {
        if (NOT_QUEUED == added.expiryIndex())
        {
            heap.ensure(size + 1);
            rise(added.ref(), size++);
        }
    }

    /** Removes a GTD order. Does nothing if the order is not queued. */
    public void remove(final Order removed)
    {
        final int index = removed.expiryIndex();
        if (NOT_QUEUED != index)
        {
            removed.expiryIndex(NOT_QUEUED);
            final int last = heap.get(--size);
            if (last != removed.ref())
            {
                if (index > 0 && isBefore(last, heap.get((index - 1) / 2)))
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

    private void rise(final int ref, final int from)
    {
        int index = from;
        while (index > 0 && isBefore(ref, heap.get((index - 1) / 2)))
        {
            final int parent = (index - 1) / 2;
            put(heap.get(parent), index);
            index = parent;
        }
        put(ref, index);
    }

    private void sink(final int ref, final int from)
    {
        int index = from;
        for (int child = 2 * index + 1; child < size; child = 2 * index + 1)
        {
            if (child + 1 < size && isBefore(heap.get(child + 1), heap.get(child)))
            {
                child++;
            }
            if (!isBefore(heap.get(child), ref))
            {
                break;
            }
            put(heap.get(child), index);
            index = child;
        }
        put(ref, index);
    }

    private void put(final int ref, final int index)
    {
        heap.set(index, ref);
        order.at(ref).expiryIndex(index);
    }

    private boolean isBefore(final int ref, final int otherRef)
    {
        order.at(ref);
        other.at(otherRef);
        return order.expireTimeNs() < other.expireTimeNs() ||
            (order.expireTimeNs() == other.expireTimeNs() && order.orderId() < other.orderId());
    }
}
