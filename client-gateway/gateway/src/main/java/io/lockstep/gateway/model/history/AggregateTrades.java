package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

import java.util.List;

/** The recent aggregate trades of one instrument. Confined to the read model's thread. */
public final class AggregateTrades
{
    /** The taker order id of auction trades, which have no taker. */
    public static final long NO_TAKER = 0;

    private final TradeRing<AggregateTrade> trades;
    private long takerOrderId;
    private AggregateTrade lastEvicted;

    public AggregateTrades(final int maxTrades)
    {
        trades = TradeRing.ofAggregates(maxTrades);
    }

    /**
     * Returns a page, oldest first, ignoring the query's order id. It is not whole if evicted trades could belong to
     * it.
     */
    public HistoryPage<AggregateTrade> page(final HistoryQuery query)
    {
        final List<AggregateTrade> wanted = trades.stream()
            .filter((trade) -> query.isWanted(trade.firstTradeId(), trade.timeNs())).toList();
        return null == lastEvicted ? query.page(wanted, -1, -1, -1) : query.page(
            wanted, lastEvicted.firstTradeId(), lastEvicted.lastTradeId(), lastEvicted.timeNs());
    }

    /** The newest aggregate, which the next trade may still extend; null before the first trade. */
    public AggregateTrade last()
    {
        return trades.newest();
    }

    public int size()
    {
        return trades.size();
    }

    public void add(final TradeView trade, final long arrivingOrderId)
    {
        final AggregateTrade last = trades.newest();
        if (NO_TAKER != arrivingOrderId && arrivingOrderId == takerOrderId && last.price() == trade.price() &&
            last.timeNs() == trade.timeNs())
        {
            trades.replaceNewest(last.with(trade));
            return;
        }
        takerOrderId = arrivingOrderId;
        if (trades.isFull())
        {
            lastEvicted = trades.removeOldest();
        }
        trades.add(new AggregateTrade(
            trade.tradeId(), trade.tradeId(), trade.price(), trade.quantity(), trade.timeNs(), trade.buyerIsMaker()));
    }

    public void image(final ModelSerializer image)
    {
        image.each(trades, AggregateTrade.NONE, (trade) -> trade.image(image));
        takerOrderId = image.value(takerOrderId);
        if (image.value(null != lastEvicted))
        {
            lastEvicted = (null == lastEvicted ? AggregateTrade.NONE : lastEvicted).image(image);
        }
    }

    /** Marks the trades up to and including {@code last} as unavailable. */
    public void markMissing(final TradeView last)
    {
        lastEvicted = new AggregateTrade(
            last.tradeId(), last.tradeId(), last.price(), last.quantity(), last.timeNs(), last.buyerIsMaker());
    }
}
