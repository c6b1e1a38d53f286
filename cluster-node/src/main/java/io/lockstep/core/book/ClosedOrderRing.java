package io.lockstep.core.book;

import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.book.BookAllocator.ORDER_UNITS;

/**
 * A ring buffer of copies of closed orders. Writes are sequential, so they do not stall on cache misses. The whole
 * address range is reserved at the start; the operating system commits pages as the ring fills.
 */
public final class ClosedOrderRing
{
    /** Maximum bytes per order: its record and an extension record. */
    public static final long RECORD_BYTES = 2L * Order.LENGTH;

    private final Order view;
    private final int capacity;
    private int nextExtension;
    /** Keeps the JIT compiler from eliminating the prefetching reads. */
    private long sum;

    public ClosedOrderRing(final int capacity, final UBSCore ubs, final ReferenceData referenceData)
    {
        // Few orders have an extension record, so those are packed densely after all main records.
        view = new Order(new OffHeapMemory(capacity * RECORD_BYTES), ubs, referenceData);
        this.capacity = capacity;
    }

    /** Returns the order at an index below the capacity. The flyweight is valid until the next call. */
    public Order at(final int index)
    {
        return view.at(index * ORDER_UNITS);
    }

    /** Loads the entries from an index on, and fills the array with their accounts, which are arbitrary if unused. */
    public void prefetch(final int index, final int[] accountIndexes)
    {
        long read = 0;
        for (int i = 0; i < accountIndexes.length; i++)
        {
            accountIndexes[i] = at(index + i).accountIndex();
            read += view.cumLots();
        }
        sum += read;
    }

    /** Overwrites the entry at an index with a copy of an order. Returns the copy, valid until the next call. */
    public Order put(final int index, final Order order)
    {
        int extension = Order.NONE;
        if (Order.NONE != order.extension())
        {
            extension = (capacity + nextExtension) * ORDER_UNITS;
            nextExtension = nextExtension + 1 == capacity ? 0 : nextExtension + 1;
        }
        order.copyTo(at(index), extension);
        return view;
    }
}
