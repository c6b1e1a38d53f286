package io.lockstep.core.book;

import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.memory.Memory;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.UBSCore;

/**
 * The memory of all books: records of orders and pages of price levels.
 * <p>
 * A place counts units of 16 bytes, so an int reaches 32 GiB. Place 0 means none. The record that was freed last is
 * used first, because it is still in the cache. All books share what is free. So they never take more than the most
 * open orders need.
 */
public final class BookMemory
{
    private static final int UNIT_BITS = 4;
    static final int ORDER_UNITS = Order.LENGTH >> UNIT_BITS;

    static
    {
        // Each order may have two records, and each open one may be alone in its page.
        final long openOrders = ExchangeLimits.MAX_OPEN_ORDERS + 1L;
        final long keptOrders = (long)ExchangeLimits.MAX_ACCOUNTS * ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT + 1;
        Invariants.require(
            (openOrders + keptOrders) * 2 * ORDER_UNITS + openOrders * PricePage.LEVELS < Integer.MAX_VALUE,
            "a place fits an int");
    }

    private final Memory memory = new Memory(64 * 1024);
    private final PriceLevels levels = new PriceLevels(memory);
    private final UBSCore ubs;
    private final ReferenceData referenceData;
    private final PriceIndex.NodePool indexNodes = new PriceIndex.NodePool();
    private int end = ORDER_UNITS;
    private int freeOrder;
    private PricePage freePage;

    /**
     * @param ubs           accounts.
     * @param referenceData instruments.
     */
    public BookMemory(final UBSCore ubs, final ReferenceData referenceData)
    {
        this.ubs = ubs;
        this.referenceData = referenceData;
        // Prefetching may follow the links of place 0. They lead back to place 0.
        for (int field = 0; field < Order.LENGTH; field += Long.BYTES)
        {
            memory.putLong(field, 0);
        }
    }

    static long offset(final int place)
    {
        return (long)place << UNIT_BITS;
    }

    /** @return a view of its own, for callers that read several orders at a time. */
    public Order newView()
    {
        return new Order(memory, ubs, referenceData);
    }

    Memory records()
    {
        return memory;
    }

    PriceLevels levels()
    {
        return levels;
    }

    PriceIndex.NodePool indexNodes()
    {
        return indexNodes;
    }

    /** A page of levels without orders. Its key is what it was before. */
    PricePage takePage()
    {
        final PricePage page = freePage;
        if (null == page)
        {
            return newPage();
        }
        freePage = page.higher;
        return page;
    }

    private PricePage newPage()
    {
        final PricePage page = new PricePage(takeNew(PricePage.LEVELS));
        for (int slot = 0; slot < PricePage.LEVELS; slot++)
        {
            levels.create(page.levels + slot);
        }
        return page;
    }

    /** Free a page whose levels have no orders. */
    void givePage(final PricePage page)
    {
        page.lower = null;
        page.higher = freePage;
        freePage = page;
    }

    /** @return bytes that all records take, free ones included. */
    public long recordBytes()
    {
        return offset(end);
    }

    private int takeNew(final int units)
    {
        final int place = end;
        end += units;
        memory.ensure(offset(end));
        return place;
    }

    private int takeRecord()
    {
        final int place = freeOrder;
        if (Order.NONE == place)
        {
            return takeNew(ORDER_UNITS);
        }
        freeOrder = memory.getInt(offset(place) + Order.NEXT);
        return place;
    }

    private void giveRecord(final int place)
    {
        memory.putInt(offset(place) + Order.NEXT, freeOrder);
        freeOrder = place;
    }

    /**
     * Create the record of an order. The order is in no book and in no list.
     *
     * @param draft fields of the order.
     * @param view  set to show the order.
     * @return the view.
     */
    public Order create(final OrderDraft draft, final Order view)
    {
        final int place = takeRecord();
        return view.at(place).create(draft, SecondRecord.isNeeded(draft) ? takeRecord() : Order.NONE);
    }

    /**
     * Copy an order from other memory into this one.
     *
     * @param order to copy.
     * @param view  set to show the copy.
     * @return the view.
     */
    public Order copy(final Order order, final Order view)
    {
        final int more = Order.NONE == order.more() ? Order.NONE : takeRecord();
        order.copyTo(view.at(takeRecord()), more);
        return view;
    }

    /**
     * Give an order another client order id.
     *
     * @param order         to change.
     * @param clientOrderId from now on.
     */
    public void rename(final Order order, final RequestId clientOrderId)
    {
        if (Order.NONE == order.more() && SecondRecord.isNeeded(clientOrderId))
        {
            order.addMore(takeRecord());
        }
        order.rename(clientOrderId);
    }

    /**
     * Free the record of an order.
     *
     * @param order that ended. Nothing may refer to it any more.
     */
    public void discard(final Order order)
    {
        final int more = order.more();
        if (Order.NONE != more)
        {
            giveRecord(more);
        }
        giveRecord(order.place());
    }
}
