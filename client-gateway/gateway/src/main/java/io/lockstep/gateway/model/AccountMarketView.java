package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.BoundedHistory;
import io.lockstep.gateway.model.history.HistoryEvictor;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.history.OrderHistoryEntry;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.projection.LinkedOrders;
import io.lockstep.projection.OrderView;

import java.util.function.UnaryOperator;

/**
 * One account's open orders, recent closed orders and recent trades in one instrument. Each history is allocated with
 * its first entry. Not thread-safe.
 */
final class AccountMarketView
{
    final int instrumentId;
    final LinkedOrders openOrders = new LinkedOrders();
    private final HistoryGap missing;
    private BoundedHistory<OrderHistoryEntry> closedOrders;
    private BoundedHistory<AccountTrade> trades;
    private BoundedHistory<PreventedMatch> preventedMatches;

    /** {@code missing} is null if the model has the account's full history. */
    AccountMarketView(final int instrumentId, final HistoryGap missing)
    {
        this.instrumentId = instrumentId;
        this.missing = missing;
    }

    /** Do not modify the result: it may be a temporary empty history. */
    BoundedHistory<OrderHistoryEntry> closedOrders()
    {
        return null != closedOrders ? closedOrders : BoundedHistory.lacking(missing, HistoryGap::orderId, true);
    }

    /** Do not modify the result: it may be a temporary empty history. */
    BoundedHistory<AccountTrade> trades()
    {
        return null != trades ? trades : BoundedHistory.lacking(missing, HistoryGap::tradeId, true);
    }

    /** Do not modify the result: it may be a temporary empty history. */
    BoundedHistory<PreventedMatch> preventedMatches()
    {
        return null != preventedMatches ? preventedMatches :
            BoundedHistory.lacking(missing, HistoryGap::eventSeq, true);
    }

    void add(final HistoryEvictor<PreventedMatch> pool, final PreventedMatch match)
    {
        preventedMatches = preventedMatches();
        pool.add(preventedMatches, match);
    }

    void imageOfPreventedMatches(final ModelSerializer image, final HistoryEvictor<PreventedMatch> pool)
    {
        if (image.isSince(7) && image.value(null != preventedMatches))
        {
            preventedMatches =
                pool.image(image, preventedMatches(), PreventedMatch.NONE, (match) -> match.image(image));
        }
    }

    /** Adds a closed order. Returns the evicted order, which may belong to any account, or null. */
    OrderHistoryEntry add(final HistoryEvictor<OrderHistoryEntry> pool, final OrderView closed)
    {
        closedOrders = closedOrders();
        return pool.add(closedOrders, new OrderHistoryEntry(closed));
    }

    void add(final HistoryEvictor<AccountTrade> pool, final AccountTrade trade)
    {
        trades = trades();
        pool.add(trades, trade);
    }

    void image(
        final ModelSerializer image,
        final HistoryEvictor<OrderHistoryEntry> orderPool,
        final HistoryEvictor<AccountTrade> tradePool,
        final UnaryOperator<OrderView> order)
    {
        final BoundedHistory<OrderHistoryEntry> savedOrders = orderPool.image(
            image, closedOrders(), new OrderHistoryEntry(OrderCodec.BLANK),
            (entry) -> new OrderHistoryEntry(order.apply(entry.order())));
        final BoundedHistory<AccountTrade> savedTrades =
            tradePool.image(image, trades(), AccountTrade.NONE, (trade) -> trade.image(image));
        if (image.isReading())
        {
            closedOrders = savedOrders.nullIfEquivalent(closedOrders());
            trades = savedTrades.nullIfEquivalent(trades());
        }
    }

    /** Whether all trades of the order are retained. They are if they add up to its filled quantity. */
    boolean hasAllTradesOf(final OrderView order)
    {
        return null != order && instrumentId == order.instrumentId() &&
            order.cumQuantity() == trades().entries().stream().filter((trade) -> trade.orderId() == order.orderId())
                .mapToLong((trade) -> trade.trade().quantity()).sum();
    }
}
