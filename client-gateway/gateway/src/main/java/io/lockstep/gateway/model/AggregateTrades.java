package io.lockstep.gateway.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The last aggregate trades of one instrument. Mutable; only the read model's thread touches it. */
public final class AggregateTrades
{
    /** Instead of the arriving order's id, for trades of an auction, where no order arrives. */
    public static final long NO_TAKER = 0;

    private final Deque<AggregateTrade> trades = new ArrayDeque<>(2);
    private final int maxTrades;
    private long takerOrderId;
    private AggregateTrade lastForgotten;

    AggregateTrades(final int maxTrades)
    {
        this.maxTrades = maxTrades;
    }

    /**
     * A page of them.
     *
     * @param query which; of whatever order.
     * @return them, oldest first; not whole when some that are no longer kept may belong to it.
     */
    public HistoryPage<AggregateTrade> page(final HistoryQuery query)
    {
        final List<AggregateTrade> wanted = trades.stream()
            .filter((trade) -> query.isWanted(trade.firstTradeId(), trade.timeNs())).toList();
        return null == lastForgotten ? query.page(wanted, -1, -1, -1) : query.page(
            wanted, lastForgotten.firstTradeId(), lastForgotten.lastTradeId(), lastForgotten.timeNs());
    }

    /** The newest, which the next trade may still extend; null before the first. */
    public AggregateTrade last()
    {
        return trades.peekLast();
    }

    int size()
    {
        return trades.size();
    }

    void add(final TradeView trade, final long arrivingOrderId)
    {
        final AggregateTrade last = trades.peekLast();
        if (NO_TAKER != arrivingOrderId && arrivingOrderId == takerOrderId && last.price() == trade.price() &&
            last.timeNs() == trade.timeNs())
        {
            trades.removeLast();
            trades.addLast(last.with(trade));
            return;
        }
        takerOrderId = arrivingOrderId;
        if (trades.size() == maxTrades)
        {
            lastForgotten = trades.removeFirst();
        }
        trades.addLast(new AggregateTrade(
            trade.tradeId(), trade.tradeId(), trade.price(), trade.quantity(), trade.timeNs(), trade.buyerIsMaker()));
    }

    void image(final ModelImage image)
    {
        image.each(trades, AggregateTrade.NONE, (trade) -> trade.image(image));
        takerOrderId = image.value(takerOrderId);
        if (image.value(null != lastForgotten))
        {
            lastForgotten = (null == lastForgotten ? AggregateTrade.NONE : lastForgotten).image(image);
        }
    }

    /** Trades may be missing, up to this one. */
    void miss(final TradeView last)
    {
        lastForgotten = new AggregateTrade(
            last.tradeId(), last.tradeId(), last.price(), last.quantity(), last.timeNs(), last.buyerIsMaker());
    }
}
