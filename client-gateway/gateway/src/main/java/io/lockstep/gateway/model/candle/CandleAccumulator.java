package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.TradeView;

/** Accumulates the OHLCV figures of consecutive trades. Confined to the read model's thread. */
final class CandleAccumulator
{
    private static final long NO_TRADE = -1;

    final MantissaSum quantity = new MantissaSum();
    final MantissaSum quoteAmount = new MantissaSum();
    private final MantissaSum takerBuyQuantity = new MantissaSum();
    private final MantissaSum takerBuyQuoteAmount = new MantissaSum();
    final long beginMs;
    long count;
    long firstTradeId = NO_TRADE;
    long lastTradeId = NO_TRADE;
    long openPrice;
    long highPrice;
    long lowPrice;
    long closePrice;

    /** Until the first trade, all prices equal the previous close. */
    CandleAccumulator(final long beginMs, final long previousPrice)
    {
        this.beginMs = beginMs;
        open(NO_TRADE, previousPrice);
    }

    void add(final TradeView trade)
    {
        if (0 == count)
        {
            open(trade.tradeId(), trade.price());
        }
        count++;
        lastTradeId = trade.tradeId();
        highPrice = Math.max(highPrice, trade.price());
        lowPrice = Math.min(lowPrice, trade.price());
        closePrice = trade.price();
        quantity.add(trade.quantity());
        quoteAmount.add(trade.quoteAmount());
        if (!trade.buyerIsMaker())
        {
            takerBuyQuantity.add(trade.quantity());
            takerBuyQuoteAmount.add(trade.quoteAmount());
        }
    }

    void add(final CandleAccumulator next)
    {
        if (0 == count)
        {
            open(next.firstTradeId, next.openPrice);
        }
        count += next.count;
        lastTradeId = next.lastTradeId;
        highPrice = Math.max(highPrice, next.highPrice);
        lowPrice = Math.min(lowPrice, next.lowPrice);
        closePrice = next.closePrice;
        quantity.add(next.quantity);
        quoteAmount.add(next.quoteAmount);
        takerBuyQuantity.add(next.takerBuyQuantity);
        takerBuyQuoteAmount.add(next.takerBuyQuoteAmount);
    }

    Candle toCandle(final long closeTimeMs)
    {
        return new Candle(
            beginMs, closeTimeMs, openPrice, highPrice, lowPrice, closePrice, quantity.value(), quoteAmount.value(),
            takerBuyQuantity.value(), takerBuyQuoteAmount.value(), count, firstTradeId, lastTradeId);
    }

    private void open(final long tradeId, final long price)
    {
        firstTradeId = tradeId;
        openPrice = price;
        highPrice = price;
        lowPrice = price;
        closePrice = price;
    }

    /** Saves {@code known}, or loads a new instance. */
    static CandleAccumulator image(final ModelSerializer image, final CandleAccumulator known)
    {
        final long beginMs = image.value(known.beginMs);
        final CandleAccumulator sums = image.isReading() ? new CandleAccumulator(beginMs, 0) : known;
        sums.count = image.value(sums.count);
        sums.firstTradeId = image.value(sums.firstTradeId);
        sums.lastTradeId = image.value(sums.lastTradeId);
        sums.openPrice = image.value(sums.openPrice);
        sums.highPrice = image.value(sums.highPrice);
        sums.lowPrice = image.value(sums.lowPrice);
        sums.closePrice = image.value(sums.closePrice);
        sums.quantity.image(image);
        sums.quoteAmount.image(image);
        sums.takerBuyQuantity.image(image);
        sums.takerBuyQuoteAmount.image(image);
        return sums;
    }
}
