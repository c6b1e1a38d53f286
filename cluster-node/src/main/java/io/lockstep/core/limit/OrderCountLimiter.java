package io.lockstep.core.limit;

import io.lockstep.core.book.BookAllocator;
import io.lockstep.core.book.Order;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.Account;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Enforces the {@link OrderLimits}. It keeps no counts: the orders of an account are counted when it places a stop, an
 * iceberg or a list, and only if it has enough open orders to reach a limit.
 */
public final class OrderCountLimiter
{
    /** The instrument id of the limits over all instruments. */
    public static final int EXCHANGE_WIDE = 0;

    private final OrderLimits[] limits = new OrderLimits[ExchangeLimits.MAX_INSTRUMENTS + 1];
    private final Counts added = new Counts();
    private final Counts inInstrument = new Counts();
    private final Counts inAll = new Counts();
    private final OrderLists lists;
    private final Order order;
    private boolean isOn;
    private int exceededLimit;

    private static final class Counts
    {
        private int algoOrders;
        private int icebergs;
        private int lists;

        void clear()
        {
            algoOrders = 0;
            icebergs = 0;
            lists = 0;
        }

        void add(final OrderType type, final boolean isIceberg, final boolean isFirstOfList)
        {
            algoOrders += type.isConditional() ? 1 : 0;
            icebergs += isIceberg ? 1 : 0;
            lists += isFirstOfList ? 1 : 0;
        }
    }

    public OrderCountLimiter(final BookAllocator memory, final OrderLists lists)
    {
        this.lists = lists;
        order = memory.newView();
        Arrays.fill(limits, OrderLimits.NONE);
    }

    public OrderLimits limits(final int instrumentId)
    {
        return limits[instrumentId];
    }

    public void set(final int instrumentId, final OrderLimits newLimits)
    {
        isOn = true;
        limits[instrumentId] = newLimits;
    }

    /** Whether a limit was ever set. If not, the checks can be skipped. */
    public boolean isOn()
    {
        return isOn;
    }

    /** Returns the limit that made the last check fail. */
    public int exceededLimit()
    {
        return exceededLimit;
    }

    public RejectCode check(final Account account, final PlaceOrder command)
    {
        added.clear();
        added.add(command.orderType, NULL_VALUE != command.displayQuantity, false);
        return check(account, command.instrumentId, 1);
    }

    public RejectCode check(final Account account, final PlaceOrderList command)
    {
        final int count = command.contingencyType.orderCount();
        added.clear();
        for (int i = 0; i < count; i++)
        {
            added.add(command.orders[i].orderType, NULL_VALUE != command.orders[i].displayQuantity, 0 == i);
        }
        return check(account, command.instrumentId, count);
    }

    private RejectCode check(final Account account, final int instrumentId, final int orderCount)
    {
        final int openCount = account.openOrderCount();
        if (isExceeded(limits[EXCHANGE_WIDE].maxOrders(), openCount, orderCount))
        {
            return RejectCode.TOO_MANY_ORDERS_ON_EXCHANGE;
        }

        // Try the number of open orders as an upper bound of each count first, to avoid counting.
        inAll.algoOrders = openCount;
        inAll.icebergs = openCount;
        inAll.lists = openCount;
        if (RejectCode.NONE == check(instrumentId, inAll, inAll))
        {
            return RejectCode.NONE;
        }

        count(account, instrumentId);
        return check(instrumentId, inInstrument, inAll);
    }

    private RejectCode check(final int instrumentId, final Counts here, final Counts everywhere)
    {
        final OrderLimits own = limits[instrumentId];
        if (isExceeded(own.maxAlgoOrders(), here.algoOrders, added.algoOrders))
        {
            return RejectCode.TOO_MANY_ALGO_ORDERS;
        }
        if (isExceeded(own.maxIcebergOrders(), here.icebergs, added.icebergs))
        {
            return RejectCode.TOO_MANY_ICEBERG_ORDERS;
        }
        if (isExceeded(own.maxOrderLists(), here.lists, added.lists))
        {
            return RejectCode.TOO_MANY_ORDER_LISTS;
        }

        final OrderLimits all = limits[EXCHANGE_WIDE];
        if (isExceeded(all.maxAlgoOrders(), everywhere.algoOrders, added.algoOrders))
        {
            return RejectCode.TOO_MANY_ALGO_ORDERS_ON_EXCHANGE;
        }
        if (isExceeded(all.maxIcebergOrders(), everywhere.icebergs, added.icebergs))
        {
            return RejectCode.TOO_MANY_ICEBERG_ORDERS_ON_EXCHANGE;
        }
        return isExceeded(all.maxOrderLists(), everywhere.lists, added.lists) ?
            RejectCode.TOO_MANY_ORDER_LISTS_ON_EXCHANGE : RejectCode.NONE;
    }

    private boolean isExceeded(final int limit, final int openCount, final int addedCount)
    {
        exceededLimit = limit;
        return 0 != limit && addedCount > 0 && openCount > limit - addedCount;
    }

    private void count(final Account account, final int instrumentId)
    {
        inInstrument.clear();
        inAll.clear();
        int lastList = OrderLists.NONE;
        for (int next = account.firstOrder(); Order.NONE != next; next = order.nextOfAccount())
        {
            // The account's orders are sorted by id, so those of one list are adjacent.
            final int list = order.at(next).isInList() ? lists.listOf(order.orderId()) : OrderLists.NONE;
            final boolean isFirstOfList = OrderLists.NONE != list && list != lastList;
            final boolean isIceberg = NULL_VALUE != order.displayLots();
            lastList = list;
            inAll.add(order.orderType(), isIceberg, isFirstOfList);
            if (order.instrumentId() == instrumentId)
            {
                inInstrument.add(order.orderType(), isIceberg, isFirstOfList);
            }
        }
    }
}
