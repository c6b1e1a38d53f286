package io.lockstep.gateway.model;

import io.lockstep.projection.LinkedOrders;
import io.lockstep.projection.OrderView;

import java.util.function.UnaryOperator;

/**
 * One account's open orders, recent closed orders and recent trades in one instrument. Each history is allocated with
 * its first entry. Not thread-safe.
 */
final class AccountMarket
{
    final int instrumentId;
    final LinkedOrders openOrders = new LinkedOrders();
    private final MissingHistory missing;
    private History<OrderEntry> closedOrders;
    private History<AccountTrade> trades;

    /** {@code missing} is null if the model has the account's full history. */
    AccountMarket(final int instrumentId, final MissingHistory missing)
    {
        this.instrumentId = instrumentId;
        this.missing = missing;
    }

    /** Do not modify the result: it may be a temporary empty history. */
    History<OrderEntry> closedOrders()
    {
        return null != closedOrders ? closedOrders : History.lacking(missing, MissingHistory::orderId, true);
    }

    /** Do not modify the result: it may be a temporary empty history. */
    History<AccountTrade> trades()
    {
        return null != trades ? trades : History.lacking(missing, MissingHistory::tradeId, true);
    }

    /** Adds a closed order. Returns the evicted order, which may belong to any account, or null. */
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

    /** No trade of an order has been evicted if the retained trades add up to its filled quantity. */
    boolean hasAllTradesOf(final OrderView order)
    {
        return null != order && instrumentId == order.instrumentId() &&
            order.cumQuantity() == trades().entries().stream().filter((trade) -> trade.orderId() == order.orderId())
                .mapToLong((trade) -> trade.trade().quantity()).sum();
    }
}
