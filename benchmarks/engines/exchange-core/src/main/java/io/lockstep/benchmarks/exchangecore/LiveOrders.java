package io.lockstep.benchmarks.exchangecore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * The generator's view of one symbol's resting orders, so that it never targets a closed one. It picks by list index,
 * never by hash order, so that streams are deterministic. Single-threaded.
 */
final class LiveOrders
{
    private final Map<Long, LiveOrder> byId = new HashMap<>();
    private final List<LiveOrder> list = new ArrayList<>();

    /**
     * One resting order.
     */
    static final class LiveOrder
    {
        final long orderId;
        final long uid;
        final boolean isBid;
        final long reservePrice;
        long lots;
        private int index;

        LiveOrder(final long orderId, final long uid, final boolean isBid, final long reservePrice, final long lots)
        {
            this.orderId = orderId;
            this.uid = uid;
            this.isBid = isBid;
            this.reservePrice = reservePrice;
            this.lots = lots;
        }
    }

    int count()
    {
        return list.size();
    }

    LiveOrder pick(final Random random)
    {
        return list.get(random.nextInt(list.size()));
    }

    void add(final LiveOrder order)
    {
        order.index = list.size();
        list.add(order);
        byId.put(order.orderId, order);
    }

    /** Reduces a resting order, and removes it when no lots remain. */
    void take(final long orderId, final long lots)
    {
        final LiveOrder order = byId.get(orderId);
        order.lots -= lots;
        if (0 == order.lots)
        {
            byId.remove(orderId);
            final LiveOrder last = list.removeLast();
            if (last != order)
            {
                list.set(order.index, last);
                last.index = order.index;
            }
        }
    }
}
