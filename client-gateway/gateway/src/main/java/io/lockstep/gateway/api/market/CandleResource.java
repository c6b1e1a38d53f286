package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.candle.Candle;
import io.lockstep.gateway.model.candle.CandleInterval;
import io.lockstep.gateway.model.candle.CandlePage;
import io.lockstep.gateway.model.candle.Candles;
import io.lockstep.projection.Instrument;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** The candlestick (kline) routes. */
public final class CandleResource
{
    private static final int DEFAULT_CANDLES = 500;
    private static final int MAX_CANDLES = 1_000;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final HistoryPager history;
    private final LongSupplier epochMicros;

    public CandleResource(final AsyncClusterClient port, final HistoryPager history, final LongSupplier epochMicros)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
        this.epochMicros = epochMicros;
    }

    public void addTo(final Router router)
    {
        router.open("GET", "/api/v3/klines", this::candles);
        router.open("GET", "/api/v3/uiKlines", this::candles);
    }

    private CompletableFuture<Void> candles(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final CandleInterval interval = CandleInterval.of(params.mandatory("interval"));
        if (null == interval)
        {
            throw ApiErrors.badRequest(
                -1120, "Invalid interval.",
                "interval: must be 1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 6h, 8h, 12h, 1d, 3d, 1w or 1M, not " +
                params.optional("interval"));
        }
        final long offsetMs = TimeZoneParam.offsetMs(params);
        final TimeRange times = TimeRange.of(params);
        // As at Binance, a limit above the maximum is capped and not rejected.
        final int limit = (int)Math.min(
            MAX_CANDLES, params.optionalLong("limit", 1, Integer.MAX_VALUE, DEFAULT_CANDLES));
        params.requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final Candles candles = model.book(instrument.instrumentId()).candles();
            candles.syntheticUntilMs().ifPresent((untilMs) ->
                call.header("X-Lockstep-Synthetic-Until", call.time(TimeUnit.MILLISECONDS.toNanos(untilMs))));
            final long latestMs =
                Math.max(TimeUnit.MICROSECONDS.toMillis(epochMicros.getAsLong()), candles.lastTradeMs());
            final long endMs = Math.min(TimeUnit.NANOSECONDS.toMillis(times.endNs()), latestMs);
            final CandlePage page = times.hasStart() ?
                candles.oldest(interval, offsetMs, roundUp(times.startNs()), endMs, limit) :
                candles.newest(interval, offsetMs, endMs, limit);
            final BiConsumer<JsonWriter, Candle> writer = (json, candle) -> write(call, json, instrument, candle);
            if (page.isWhole())
            {
                call.replyList(page.candles(), writer);
                return;
            }
            // Client libraries query from time 0 to find the start of the history. Without a store, that is the oldest
            // candle in memory.
            final List<Candle> oldestKept = 0 == times.startNs() && !history.hasStore() ?
                candles.oldest(interval, offsetMs, page.keptFromMs(), endMs, limit).candles() : List.of();
            history.candles(
                call, model, instrument.instrumentId(), page.evicted(), (all) -> call.replyList(all, writer), (store) ->
                {
                    if (oldestKept.isEmpty())
                    {
                        throw ApiErrors.tooFarBack(
                            "startTime, endTime, limit: candles of " + interval.code() + " in this time zone begin " +
                            "at " + call.time(TimeUnit.MILLISECONDS.toNanos(page.keptFromMs())) + ", and " + store);
                    }
                    call.replyList(oldestKept, writer);
                });
        });
    }

    /** Rounds up to milliseconds, because a candle must open at or after {@code startTime}. */
    private static long roundUp(final long timeNs)
    {
        return -Math.floorDiv(-timeNs, TimeUnit.MILLISECONDS.toNanos(1));
    }

    private static void write(
        final HttpCall call, final JsonWriter json, final Instrument instrument, final Candle candle)
    {
        final int priceScale = instrument.priceScale();
        final int quantityScale = instrument.quantityScale();
        final int quoteScale = instrument.quote().scale();
        json.beginArray()
            .value(call.time(TimeUnit.MILLISECONDS.toNanos(candle.openTimeMs())))
            .decimal(candle.openPrice(), priceScale)
            .decimal(candle.highPrice(), priceScale)
            .decimal(candle.lowPrice(), priceScale)
            .decimal(candle.closePrice(), priceScale)
            .value(Decimals.toText(candle.quantity(), quantityScale))
            .value(call.time(TimeUnit.MILLISECONDS.toNanos(candle.closeTimeMs() + 1) - 1))
            .value(Decimals.toText(candle.quoteAmount(), quoteScale))
            .value(candle.count())
            .value(Decimals.toText(candle.takerBuyQuantity(), quantityScale))
            .value(Decimals.toText(candle.takerBuyQuoteAmount(), quoteScale))
            .value("0")
            .endArray();
    }
}
