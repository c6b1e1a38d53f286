package io.lockstep.gateway.model;

import io.lockstep.projection.LinkedOrders;
import io.lockstep.projection.OrderView;

import java.util.function.UnaryOperator;

/**
 * One account's open orders, last closed orders and last trades in one instrument. A history is created with its first
 * entry. Not thread-safe.
 */
final class AccountMarket
{
    final int instrumentId;
    final LinkedOrders openOrders = new LinkedOrders();
    private final MissingHistory missing;
    private History<OrderEntry> closedOrders;
    private History<AccountTrade> trades;

    /** The history that is missing may be null. */
    AccountMarket(final int instrumentId, final MissingHistory missing)
    {
        this.instrumentId = instrumentId;
        this.missing = missing;
    }

    /** For reading only. */
    History<OrderEntry> closedOrders()
    {
        return null != closedOrders ? closedOrders : History.lacking(missing, MissingHistory::orderId, true);
    }

    /** For reading only. */
    History<AccountTrade> trades()
    {
        return null != trades ? trades : History.lacking(missing, MissingHistory::tradeId, true);
    }

    /** Returns the order of any account that was evicted, or null. */
    OrderEntry add(final HistoryPool<OrderEntry> pool, final OrderView closed)
    {
        closedOrders = closedOrders();
        return pool.add(closedOrders, new OrderEntry(closed));
    }

    void add(final HistoryPool<AccountTrade> pool, final AccountTrade trade)
    {
        trades = trades();
        pool.add(trades, trade);
    }

    void image(
        final ModelImage image,
        final HistoryPool<OrderEntry> orderPool,
        final HistoryPool<AccountTrade> tradePool,
        final UnaryOperator<OrderView> order)
    {
        final History<OrderEntry> savedOrders = orderPool.image(
            image, closedOrders(), new OrderEntry(OrderCodec.BLANK),
            (entry) -> new OrderEntry(order.apply(entry.order())));
        final History<AccountTrade> savedTrades =
            tradePool.image(image, trades(), AccountTrade.NONE, (trade) -> trade.image(image));
        if (image.isReading())
        {
            closedOrders = savedOrders.unlessLike(closedOrders());
            trades = savedTrades.unlessLike(trades());
        }
    }

    /** An order's trades are all kept when they add up to its filled quantity. */
    boolean hasAllTradesOf(final OrderView order)
    {
        return null != order && instrumentId == order.instrumentId() &&
            order.cumQuantity() == trades().entries().stream().filter((trade) -> trade.orderId() == order.orderId())
                .mapToLong((trade) -> trade.trade().quantity()).sum();
    }
}
