package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.BookView;
import io.lockstep.gateway.model.candle.Candle;
import io.lockstep.gateway.model.candle.CandleInterval;
import io.lockstep.gateway.stream.Outbox.Times;
import io.lockstep.projection.Instrument;
import tools.jackson.core.JsonGenerator;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The kline stream of one market and interval. It publishes the open candle when it changes, and each candle once more
 * when it closes. Not thread-safe.
 */
final class CandleStream
{
    private static final int MAX_COMPLETE = 1_000;
    /** The first call comes up to a second after the subscription, and later if the gateway is busy. */
    private static final long FIRST_CALL_DELAY_MS = 2_000;

    private final Instrument instrument;
    private final BookView book;
    private final CandleInterval interval;
    private final long offsetMs;
    private final List<Topic> topics;
    private Candle last;
    /** The watermark of the previous call; 0 before the first. */
    private long previousMs;

    /** {@code offsetMs} is the UTC offset of the time zone to which the candles are aligned. */
    CandleStream(
        final Instrument instrument,
        final BookView book,
        final CandleInterval interval,
        final long offsetMs,
        final List<Topic> topics)
    {
        this.offsetMs = offsetMs;
        this.instrument = instrument;
        this.book = book;
        this.interval = interval;
        this.topics = topics;
    }

    /**
     * Called once a second. {@code completeMs} is a watermark: no more trades will arrive with an earlier epoch time.
     */
    void onSecond(final long completeMs, final long nowNs, final Outbox outbox)
    {
        if (!Outbox.isWanted(topics))
        {
            last = null;
            previousMs = completeMs;
            return;
        }
        final boolean isNew = Topic.takeNewReader(topics) || null == last;
        final long beginMs = interval.beginOf(completeMs, offsetMs);
        // A candle may close before the stream has sent it as open. Its trades must be reported all the same.
        final boolean isFirst = null == last;
        final long fromMs = !isFirst ? last.openTimeMs() :
            interval.beginOf(0 == previousMs ? completeMs - FIRST_CALL_DELAY_MS : previousMs, offsetMs);
        previousMs = completeMs;
        book.candles().oldest(interval, offsetMs, fromMs, beginMs - 1, MAX_COMPLETE).candles().stream()
            .dropWhile((candle) -> isFirst && 0 == candle.count())
            .forEach((candle) -> publish(candle, true, nowNs, outbox));
        // There is no open candle before a market's first trade.
        for (final Candle open : book.candles().newest(interval, offsetMs, beginMs, 1).candles())
        {
            if (isNew || !open.equals(last))
            {
                publish(open, false, nowNs, outbox);
            }
            last = open;
        }
    }

    private void publish(final Candle candle, final boolean isComplete, final long nowNs, final Outbox outbox)
    {
        outbox.add(topics, (json, times) ->
        {
            json.writeStringProperty("e", "kline");
            json.writeNumberProperty("E", times.of(nowNs));
            json.writeStringProperty("s", instrument.compactSymbol());
            json.writeObjectPropertyStart("k");
            write(json, times, candle, isComplete);
            json.writeEndObject();
        });
    }

    private void write(final JsonGenerator json, final Times times, final Candle candle, final boolean isComplete)
    {
        final int priceScale = instrument.priceScale();
        final int quantityScale = instrument.quantityScale();
        final int quoteScale = instrument.quote().scale();
        json.writeNumberProperty("t", times.of(TimeUnit.MILLISECONDS.toNanos(candle.openTimeMs())));
        json.writeNumberProperty("T", times.of(TimeUnit.MILLISECONDS.toNanos(candle.closeTimeMs() + 1) - 1));
        json.writeStringProperty("s", instrument.compactSymbol());
        json.writeStringProperty("i", interval.code());
        json.writeNumberProperty("f", candle.firstTradeId());
        json.writeNumberProperty("L", candle.lastTradeId());
        json.writeStringProperty("o", Decimals.toText(candle.openPrice(), priceScale));
        json.writeStringProperty("c", Decimals.toText(candle.closePrice(), priceScale));
        json.writeStringProperty("h", Decimals.toText(candle.highPrice(), priceScale));
        json.writeStringProperty("l", Decimals.toText(candle.lowPrice(), priceScale));
        json.writeStringProperty("v", Decimals.toText(candle.quantity(), quantityScale));
        json.writeNumberProperty("n", candle.count());
        json.writeBooleanProperty("x", isComplete);
        json.writeStringProperty("q", Decimals.toText(candle.quoteAmount(), quoteScale));
        json.writeStringProperty("V", Decimals.toText(candle.takerBuyQuantity(), quantityScale));
        json.writeStringProperty("Q", Decimals.toText(candle.takerBuyQuoteAmount(), quoteScale));
        json.writeStringProperty("B", "0");
    }
}
