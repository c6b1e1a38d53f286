package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

/**
 * A public trade, without accounts or orders. Price and quantity are mantissas at the instrument's scales, the quote
 * amount is in minor units, and the time is since the epoch.
 */
public record TradeView(
    long tradeId, long price, long quantity, long quoteAmount, long timeNs, boolean buyerIsMaker)
{
    public static final TradeView NONE = new TradeView(0, 0, 0, 0, 0, false);

    public TradeView image(final ModelSerializer image)
    {
        return new TradeView(
            image.value(tradeId), image.value(price), image.value(quantity), image.value(quoteAmount),
            image.value(timeNs), image.value(buyerIsMaker));
    }
}
