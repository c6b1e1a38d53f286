package io.lockstep.core.book;

import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.instrument.Steps;
import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.sbe.order.OrderField;

/**
 * The off-heap allocator for the order records and price pages of all books.
 * <p>
 * A record is addressed by an int reference in units of 16 bytes, which reaches 32 GiB. Reference 0 means none. The
 * free lists are LIFO, because the record freed last is still in the cache. All books share them, so memory use is
 * bounded by the peak number of open orders.
 */
public final class BookAllocator
{
    private static final int UNIT_BITS = 4;
    static final int ORDER_UNITS = Order.LENGTH >> UNIT_BITS;

    static
    {
        // Worst case: every order has an extension record. Every open order also has optional fields and a memo, and
        // is alone in its price page.
        final long openOrders = ExchangeLimits.MAX_OPEN_ORDERS + 1L;
        final long keptOrders = (long)ExchangeLimits.MAX_ACCOUNTS * ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT + 1;
        Invariants.require(
            (openOrders + keptOrders) * 2 * ORDER_UNITS + openOrders * (2 * ORDER_UNITS + PricePage.LEVELS) <
            Integer.MAX_VALUE, "a record reference fits an int");
        Invariants.require(
            OrderField.ALL.size() * Long.BYTES <= OrderExtensionCodec.MEMO_REF, "the optional fields fit one record");
    }

    private final OffHeapMemory memory = new OffHeapMemory(64 * 1024);
    private final PriceLevels levels = new PriceLevels(memory);
    private final UBSCore ubs;
    private final ReferenceData referenceData;
    private final PriceIndex.NodePool indexNodes = new PriceIndex.NodePool();
    private int end = ORDER_UNITS;
    private int freeOrder;
    private PricePage freePage;

    public BookAllocator(final UBSCore ubs, final ReferenceData referenceData)
    {
        this.ubs = ubs;
        this.referenceData = referenceData;
        // Prefetching may follow the links of record 0, so they must lead back to record 0.
        for (int field = 0; field < Order.LENGTH; field += Long.BYTES)
        {
            memory.putLong(field, 0);
        }
    }

    static long offset(final int ref)
    {
        return Integer.toUnsignedLong(ref) << UNIT_BITS;
    }

    /** Creates a separate order flyweight, for callers that read several orders at a time. */
    public Order newView()
    {
        return new Order(memory, ubs, referenceData);
    }

    /** Loads the cache line at each reference. Wrong references are harmless. */
    void prefetch(final int[] refs, final int count)
    {
        memory.prefetch(refs, count, 1 << UNIT_BITS);
    }

    OffHeapMemory records()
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

    /** Returns a page of empty price levels. The caller must set its key. */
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

    /** Frees a page whose price levels are all empty. */
    void givePage(final PricePage page)
    {
        page.lower = null;
        page.higher = freePage;
        freePage = page;
    }

    /** Returns the bytes used by all records, free ones included. */
    public long recordBytes()
    {
        return offset(end);
    }

    private int takeNew(final int units)
    {
        final int ref = end;
        end += units;
        memory.ensure(offset(end));
        return ref;
    }

    private int takeRecord()
    {
        final int ref = freeOrder;
        if (Order.NONE == ref)
        {
            return takeNew(ORDER_UNITS);
        }
        freeOrder = memory.getInt(offset(ref) + Order.NEXT);
        return ref;
    }

    private void giveRecord(final int ref)
    {
        memory.putInt(offset(ref) + Order.NEXT, freeOrder);
        freeOrder = ref;
    }

    /** Creates an order's record, not yet linked into any book or list. Returns {@code view}, moved to the record. */
    public Order create(final OrderDraft draft, final Order view)
    {
        final int ref = takeRecord();
        view.at(ref).create(draft, OrderExtensionCodec.isNeeded(draft) ? takeRecord() : Order.NONE);
        if (null != draft.options)
        {
            final int fields = draft.options.fitsShortForm() ? Order.NONE : takeRecord();
            OrderExtensionCodec.putFields(memory, offset(view.extension()), fields, draft.options);
            if (0 != draft.options.memoSize())
            {
                OrderExtensionCodec.putMemo(memory, fields, takeRecord(), draft.options);
            }
        }
        return view;
    }

    /** Copies a closed order from another memory block into this one. Returns {@code view}, moved to the copy. */
    public Order copy(final Order order, final Order view)
    {
        final int extension = Order.NONE == order.extension() ? Order.NONE : takeRecord();
        order.copyTo(view.at(takeRecord()), extension);
        return view;
    }

    /** Changes an order's client order id, adding an extension record if the id needs one. */
    public void rename(final Order order, final RequestId clientOrderId)
    {
        if (Order.NONE == order.extension() && OrderExtensionCodec.isNeeded(clientOrderId))
        {
            order.addExtension(takeRecord());
        }
        order.rename(clientOrderId);
    }

    /** Adds to an order's decremented quantity and its count of amendments, which need an extension record. */
    public void addToCounters(final Order order, final long decrementedLots, final int amendments)
    {
        if (Order.NONE == order.extension())
        {
            final RequestId clientOrderId = order.clientOrderId();
            order.addExtension(takeRecord());
            order.rename(clientOrderId);
        }
        OrderExtensionCodec.addToCounters(memory, offset(order.extension()), decrementedLots, amendments);
    }

    /** Converts an open order that is in no price level to other units. Its values must be multiples of them. */
    public void convert(final Order order, final Steps from, final Steps to)
    {
        order.priceTicks(to.ticks(from.price(order.priceTicks())));
        order.leavesLots(to.lots(from.quantity(order.leavesLots())));
        memory.putLong(offset(order.ref()) + Order.CUM_LOTS, to.lots(from.quantity(order.cumLots())));
        if (Order.NONE != order.extension())
        {
            OrderExtensionCodec.convert(memory, offset(order.extension()), from, to);
        }
    }

    /** Frees the records of a closed order. Nothing may refer to the order any more. */
    public void discard(final Order order)
    {
        final int extension = order.extension();
        if (Order.NONE != extension)
        {
            final int fields = OrderExtensionCodec.fieldsRef(memory, offset(extension));
            if (Order.NONE != fields)
            {
                final int memo = OrderExtensionCodec.memoRef(memory, fields);
                if (Order.NONE != memo)
                {
                    giveRecord(memo);
                }
                giveRecord(fields);
            }
            giveRecord(extension);
        }
        giveRecord(order.ref());
    }
}
