package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.BookView;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The pre-trade and post-trade data that Regulation (EU) 2025/417 requires a venue to publish: the best prices and
 * every trade. Times are UTC with microsecond precision.
 */
public final class TransparencyResource
{
    private static final int LEVELS = 10;
    private static final int MAX_TRADES = 1_000;
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().appendInstant(6).toFormatter();

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final HistoryPager history;
    private final String venue;
    private final LongSupplier epochMicros;

    /**
     * @param venue the market identifier code.
     * @param epochMicros the server time, in microseconds since the epoch.
     */
    public TransparencyResource(
        final AsyncClusterClient port, final HistoryPager history, final String venue, final LongSupplier epochMicros)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
        this.venue = venue;
        this.epochMicros = epochMicros;
    }

    public void addTo(final Router router)
    {
        router.open("GET", "/0/public/PreTrade", this::preTrade);
        router.open("GET", "/0/public/PostTrade", this::postTrade);
    }

    private CompletableFuture<Void> preTrade(final HttpCall call)
    {
        final Instrument instrument = instrument(call.params());
        call.params().requireAllRead();
        return cluster.read(call, (model) ->
        {
            final BookView book = model.book(instrument.instrumentId());
            final String published = text(Instant.EPOCH.plus(epochMicros.getAsLong(), ChronoUnit.MICROS));
            final JsonWriter json = describe(begin(), instrument).field("venue", venue).field("system", "CLOB");
            for (final Side side : new Side[]{Side.BUY, Side.SELL})
            {
                json.beginArray(Side.BUY == side ? "bids" : "asks");
                book.levels(side, LEVELS, (price, quantity) -> json.beginObject()
                    .field("side", side.name())
                    .field("price", price, instrument.priceScale())
                    .field("qty", Decimals.toText(quantity, instrument.quantityScale()))
                    .field("count", book.orderCount(side, price))
                    .field("publication_ts", published)
                    .endObject());
                json.endArray();
            }
            return json.endObject().endObject();
        }).thenAccept(call::reply);
    }

    /** Returns the oldest trades from {@code from_ts} on, or the newest if it is absent. */
    private CompletableFuture<Void> postTrade(final HttpCall call)
    {
        final Instrument instrument = instrument(call.params());
        final long fromNs = timeNs(call.params(), "from_ts", -1);
        final long toNs = timeNs(call.params(), "to_ts", Long.MAX_VALUE);
        final int count = (int)call.params().optionalLong("count", 1, MAX_TRADES, MAX_TRADES);
        call.params().requireAllRead();
        final HistoryQuery query = new HistoryQuery(
            instrument.instrumentId(), HistoryQuery.ANY_ORDER, 0, fromNs, toNs, false, fromNs >= 0, count);
        return cluster.withModel(call, (model) -> history.marketTrades(
            call, model, query, (trades) -> call.reply(trades(trades, instrument))));
    }

    private JsonWriter trades(final List<TradeView> trades, final Instrument instrument)
    {
        final String published = text(Instant.EPOCH.plus(epochMicros.getAsLong(), ChronoUnit.MICROS));
        final JsonWriter json = begin()
            .field("last_ts", trades.isEmpty() ? null : text(trades.getLast().timeNs()))
            .field("count", trades.size()).beginArray("trades");
        for (final TradeView trade : trades)
        {
            describe(json.beginObject().field("trade_id", Long.toString(trade.tradeId())), instrument)
                .field("price", trade.price(), instrument.priceScale())
                .field("quantity", trade.quantity(), instrument.quantityScale())
                .field("trade_venue", venue)
                .field("trade_ts", text(trade.timeNs()))
                .field("publication_venue", venue)
                .field("publication_ts", published)
                .endObject();
        }
        return json.endArray().endObject().endObject();
    }

    private static JsonWriter begin()
    {
        return new JsonWriter().beginObject().beginArray("error").endArray().name("result").beginObject();
    }

    private static JsonWriter describe(final JsonWriter json, final Instrument instrument)
    {
        final String base = instrument.base().code();
        final String quote = instrument.quote().code();
        return json
            .field("symbol", base + '/' + quote)
            .field("description", base + " / " + quote)
            .field("base_asset", base)
            .field("base_notation", "UNIT")
            .field("quote_asset", quote)
            .field("quote_notation", "MONE");
    }

    /** Also accepts a symbol with a slash, such as BTC/USDT. */
    private Instrument instrument(final Params params)
    {
        return symbols.instrumentOf(params.mandatory("symbol").replace('/', '_'));
    }

    private static long timeNs(final Params params, final String name, final long otherwise)
    {
        final String text = params.optional(name);
        if (null == text)
        {
            return otherwise;
        }
        try
        {
            final Instant time = OffsetDateTime.parse(text).toInstant();
            return Math.addExact(Math.multiplyExact(time.getEpochSecond(), 1_000_000_000L), time.getNano());
        }
        catch (final DateTimeException | ArithmeticException ex)
        {
            throw ApiErrors.invalid(name, "must be a time such as 2026-01-31T09:30:00.000001Z, not " + text);
        }
    }

    private static String text(final long timeNs)
    {
        return text(Instant.EPOCH.plusNanos(timeNs));
    }

    private static String text(final Instant time)
    {
        return TIME.format(time);
    }
}
