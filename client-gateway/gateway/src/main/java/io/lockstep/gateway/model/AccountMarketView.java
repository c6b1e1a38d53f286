package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.AccountTradeStore;
import io.lockstep.gateway.model.history.BoundedHistory;
import io.lockstep.gateway.model.history.ClosedOrderStore;
import io.lockstep.gateway.model.history.HistoryEvictor;
import io.lockstep.gateway.model.history.HistoryGap;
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
    private BoundedHistory<ClosedOrderStore.Entry> closedOrders;
    private BoundedHistory<AccountTradeStore.Entry> trades;
    private BoundedHistory<PreventedMatch> preventedMatches;

    /** {@code missing} is null if the model has the account's full history. */
    AccountMarketView(final int instrumentId, final HistoryGap missing)
    {
        this.instrumentId = instrumentId;
        this.missing = missing;
    }

    /** Do not modify the result: it may be a temporary empty history. */
    BoundedHistory<ClosedOrderStore.Entry> closedOrders()
    {
        return null != closedOrders ? closedOrders : BoundedHistory.lacking(missing, HistoryGap::orderId, true);
    }

    /** Do not modify the result: it may be a temporary empty history. */
    BoundedHistory<AccountTradeStore.Entry> trades()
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

    /** Returns the evicted order, which may belong to any account, or null. */
    ClosedOrderStore.Entry add(final HistoryEvictor<ClosedOrderStore.Entry> pool, final ClosedOrderStore.Entry order)
    {
        if (null == closedOrders)
        {
            closedOrders = closedOrders();
        }
        return pool.add(closedOrders, order);
    }

    /** Returns the evicted trade, which may belong to any account, or null. */
    AccountTradeStore.Entry add(final HistoryEvictor<AccountTradeStore.Entry> pool, final AccountTradeStore.Entry trade)
    {
        if (null == trades)
        {
            trades = trades();
        }
        return pool.add(trades, trade);
    }

    /**
     * Saves or loads the histories. Each operator saves the entry that it is given, or loads one if it is given null.
     */
    void image(
        final ModelSerializer image,
        final HistoryEvictor<ClosedOrderStore.Entry> orderPool,
        final UnaryOperator<ClosedOrderStore.Entry> order,
        final HistoryEvictor<AccountTradeStore.Entry> tradePool,
        final UnaryOperator<AccountTradeStore.Entry> trade)
    {
        final BoundedHistory<ClosedOrderStore.Entry> savedOrders = orderPool.image(image, closedOrders(), null, order);
        final BoundedHistory<AccountTradeStore.Entry> savedTrades = tradePool.image(image, trades(), null, trade);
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
                .mapToLong((entry) -> entry.trade().trade().quantity()).sum();
    }
}
