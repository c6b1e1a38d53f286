package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

/**
 * Consecutive fills of one taker order at one price.
 *
 * @param firstTradeId also the id of the aggregate.
 * @param price a mantissa at the instrument's price scale.
 * @param quantity the sum of the fills, a mantissa; it cannot overflow, since the order's quantity fits in a long.
 * @param timeNs epoch time.
 */
public record AggregateTrade(
    long firstTradeId, long lastTradeId, long price, long quantity, long timeNs, boolean buyerIsMaker)
{
    public static final AggregateTrade NONE = new AggregateTrade(0, 0, 0, 0, 0, false);

    public AggregateTrade image(final ModelSerializer image)
    {
        return new AggregateTrade(
            image.value(firstTradeId), image.value(lastTradeId), image.value(price), image.value(quantity),
            image.value(timeNs), image.value(buyerIsMaker));
    }

    public AggregateTrade with(final TradeView next)
    {
        return new AggregateTrade(
            firstTradeId, next.tradeId(), price, quantity + next.quantity(), timeNs, buyerIsMaker);
    }
}
