package io.lockstep.core.book;

import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.memory.Memory;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.book.BookMemory.ORDER_UNITS;

/**
 * A ring of copies of ended orders. Copies are adjacent, so writing one causes no cache miss that anything waits for.
 * The whole address range is reserved at the start; the operating system adds pages as the ring fills.
 */
public final class OrderRing
{
    /** Most bytes of an order: two records. */
    public static final long RECORD_BYTES = 2L * Order.LENGTH;

    private final Order view;
    private final int capacity;
    private int secondRecord;

    /**
     * @param capacity      number of orders.
     * @param ubs           accounts.
     * @param referenceData instruments.
     */
    public OrderRing(final int capacity, final UBSCore ubs, final ReferenceData referenceData)
    {
        // All second records come after all first records, without gaps: few orders have one.
        view = new Order(new Memory(capacity * RECORD_BYTES), ubs, referenceData);
        this.capacity = capacity;
    }

    /**
     * @param index from 0, below the capacity.
     * @return the order there, valid until the next call.
     */
    public Order at(final int index)
    {
        return view.at(index * ORDER_UNITS);
    }

    /**
     * Overwrite a place with a copy of an order.
     *
     * @param index from 0, below the capacity.
     * @param order to copy.
     * @return the copy, valid until the next call.
     */
    public Order put(final int index, final Order order)
    {
        int more = Order.NONE;
        if (Order.NONE != order.more())
        {
            more = (capacity + secondRecord) * ORDER_UNITS;
            secondRecord = secondRecord + 1 == capacity ? 0 : secondRecord + 1;
        }
        order.copyTo(at(index), more);
        return view;
    }
}
