package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.BestPrices;
import io.lockstep.gateway.model.BookView;
import io.lockstep.gateway.model.candle.CandleInterval;
import io.lockstep.gateway.model.candle.TradeSummary;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.stream.Outbox.Times;
import io.lockstep.projection.Instrument;
import tools.jackson.core.JsonGenerator;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** One ticker of one market: rolling trade statistics, refreshed at most once a second. Not thread-safe. */
final class Ticker
{
    private final TickerKind kind;
    private final Instrument instrument;
    private final BookView book;
    private final List<Topic> topics;
    private TradeSummary trades;
    private BestPrices best;

    Ticker(final TickerKind kind, final Instrument instrument, final BookView book, final List<Topic> topics)
    {
        this.kind = kind;
        this.instrument = instrument;
        this.book = book;
        this.topics = topics;
    }

    List<Topic> topics()
    {
        return topics;
    }

    /** Recomputes the statistics. Returns whether they changed since the last call. */
    boolean refresh(final long nowMs)
    {
        final TradeSummary newTrades = sum(nowMs);
        final BestPrices newBest = TickerKind.FULL == kind ? BestPrices.of(book) : null;
        final boolean hasChanged = null == trades || newTrades.lastTradeId() != trades.lastTradeId() ||
            newTrades.firstTradeId() != trades.firstTradeId() || null != newBest && !newBest.equals(best);
        trades = newTrades;
        best = newBest;
        return hasChanged;
    }

    private TradeSummary sum(final long nowMs)
    {
        return switch (kind)
        {
            case SHORT, FULL -> book.lastDay(nowMs);
            case AVERAGE -> book.lastFiveMinutes(nowMs);
            default -> book.candles().since(CandleInterval.MINUTE_1.beginOf(nowMs - kind.windowMs(), 0), nowMs);
        };
    }

    void write(final JsonGenerator json, final Times times, final long nowNs)
    {
        json.writeStringProperty("e", kind.event());
        json.writeNumberProperty("E", times.of(nowNs));
        json.writeStringProperty("s", instrument.compactSymbol());
        switch (kind)
        {
            case SHORT -> writeTotals(json);
            case AVERAGE -> writeAverage(json, times);
            default ->
            {
                writeChanges(json);
                if (TickerKind.FULL == kind)
                {
                    writeBest(json);
                }
                writeTotals(json);
                writeSpan(json, times);
            }
        }
    }

    private TradeView lastTrade()
    {
        final List<TradeView> last = book.trades(1);
        return last.isEmpty() ? null : last.get(0);
    }

    private void writeAverage(final JsonGenerator json, final Times times)
    {
        final TradeView last = lastTrade();
        json.writeStringProperty("i", "5m");
        json.writeStringProperty("w", trades.averagePrice(instrument));
        json.writeNumberProperty("T", null == last ? 0 : times.of(last.timeNs()));
    }

    private void writeChanges(final JsonGenerator json)
    {
        json.writeStringProperty("p", Decimals.toText(trades.priceChange(), instrument.priceScale()));
        json.writeStringProperty("P", trades.priceChangePercent());
        json.writeStringProperty("w", trades.averagePrice(instrument));
    }

    private void writeBest(final JsonGenerator json)
    {
        final int priceScale = instrument.priceScale();
        final int quantityScale = instrument.quantityScale();
        final TradeView last = lastTrade();
        json.writeStringProperty("x", Decimals.toText(trades.previousPrice(), priceScale));
        json.writeStringProperty("Q", Decimals.toText(null == last ? 0 : last.quantity(), quantityScale));
        json.writeStringProperty("b", Decimals.toText(best.bidPrice(), priceScale));
        json.writeStringProperty("B", Decimals.toText(best.bidQuantity(), quantityScale));
        json.writeStringProperty("a", Decimals.toText(best.askPrice(), priceScale));
        json.writeStringProperty("A", Decimals.toText(best.askQuantity(), quantityScale));
    }

    /** In a window without trades, all prices equal the previous close. */
    private void writeTotals(final JsonGenerator json)
    {
        final int priceScale = instrument.priceScale();
        final boolean hasTraded = trades.count() > 0;
        final long previousPrice = trades.previousPrice();
        json.writeStringProperty("c", Decimals.toText(hasTraded ? trades.closePrice() : previousPrice, priceScale));
        json.writeStringProperty("o", Decimals.toText(hasTraded ? trades.openPrice() : previousPrice, priceScale));
        json.writeStringProperty("h", Decimals.toText(hasTraded ? trades.highPrice() : previousPrice, priceScale));
        json.writeStringProperty("l", Decimals.toText(hasTraded ? trades.lowPrice() : previousPrice, priceScale));
        json.writeStringProperty("v", Decimals.toText(trades.quantity(), instrument.quantityScale()));
        json.writeStringProperty("q", Decimals.toText(trades.quoteAmount(), instrument.quote().scale()));
    }

    private void writeSpan(final JsonGenerator json, final Times times)
    {
        json.writeNumberProperty("O", times.of(TimeUnit.MILLISECONDS.toNanos(trades.openTimeMs())));
        json.writeNumberProperty("C", times.of(TimeUnit.MILLISECONDS.toNanos(trades.closeTimeMs())));
        json.writeNumberProperty("F", trades.firstTradeId());
        json.writeNumberProperty("L", trades.lastTradeId());
        json.writeNumberProperty("n", trades.count());
    }
}
