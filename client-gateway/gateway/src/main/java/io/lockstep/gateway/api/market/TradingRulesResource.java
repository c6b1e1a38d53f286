package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.BookView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The routes for the rules that orders must pass. Binance's reference price and its price range are the centre and the
 * edges of the price band.
 */
public final class TradingRulesResource
{
    /** Binance's id for a reference price that an operator has set. */
    private static final int SET_BY_OPERATOR = 0;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final LongSupplier epochMicros;

    public TradingRulesResource(final AsyncClusterClient port, final LongSupplier epochMicros)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.epochMicros = epochMicros;
    }

    public void addTo(final Router router)
    {
        router.open("GET", "/api/v3/executionRules", this::executionRules);
        router.open("GET", "/api/v3/referencePrice", this::referencePrice);
        router.open("GET", "/api/v3/referencePrice/calculation", this::calculation);
        router.signed("GET", "/api/v3/myFilters", Permission.READ, this::filters);
    }

    private CompletableFuture<Void> executionRules(final HttpCall call)
    {
        if (Stream.of("symbol", "symbols", "symbolStatus").filter(call.params()::has).count() > 1)
        {
            throw ApiErrors.badCombination("symbol, symbols, symbolStatus: send at most one");
        }
        final InstrumentSelection selection = InstrumentSelection.of(call.params(), symbols::instrumentOf);
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            call.render(selection.size(data), () ->
            {
                final JsonWriter json = new JsonWriter().beginObject().beginArray("symbolRules");
                selection.in(data).forEach((instrument) -> rules(json, instrument));
                call.reply(json.endArray().endObject());
            });
        });
    }

    private static void rules(final JsonWriter json, final Instrument instrument)
    {
        json.beginObject().field("symbol", instrument.compactSymbol()).beginArray("rules");
        if (0 != instrument.priceBandBps())
        {
            final String up = FilterJsonWriter.multiplierUp(instrument);
            final String down = FilterJsonWriter.multiplierDown(instrument);
            json.beginObject().field("ruleType", "PRICE_RANGE")
                .field("bidLimitMultUp", up).field("bidLimitMultDown", down)
                .field("askLimitMultUp", up).field("askLimitMultDown", down)
                .endObject();
        }
        json.endArray().endObject();
    }

    private CompletableFuture<Void> referencePrice(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        call.params().requireAllRead();
        return cluster.read(call, (model) -> new JsonWriter().beginObject()
            .field("symbol", instrument.compactSymbol())
            .field("referencePrice", pricedBook(model, instrument).referencePrice(), instrument.priceScale())
            .field("timestamp", call.time(TimeUnit.MICROSECONDS.toNanos(epochMicros.getAsLong())))
            .endObject())
            .thenAccept(call::reply);
    }

    /**
     * Binance has no calculation type for the last price, so it is reported as the mean over a window of zero length.
     */
    private CompletableFuture<Void> calculation(final HttpCall call)
    {
        call.params().mandatory("symbol");
        final InstrumentSelection selection = InstrumentSelection.of(call.params(), symbols::instrumentOf);
        call.params().requireAllRead();
        return cluster.read(call, (model) ->
        {
            final Instrument instrument = selection.in(model.referenceData()).get(0);
            final JsonWriter json = new JsonWriter().beginObject().field("symbol", instrument.compactSymbol());
            return !pricedBook(model, instrument).isPricedByTrade() ?
                json.field("calculationType", "EXTERNAL").field("externalCalculationId", SET_BY_OPERATOR) :
                json.field("calculationType", "ARITHMETIC_MEAN").field("bucketCount", 1).field("bucketWidthMs", 0);
        }).thenAccept((json) -> call.reply(json.endObject()));
    }

    private static BookView pricedBook(final ReadModel model, final Instrument instrument)
    {
        final BookView book = model.book(instrument.instrumentId());
        if (0 == book.referencePrice())
        {
            throw ApiErrors.badRequest(
                -2043, "This symbol doesn't have a reference price.",
                "symbol: " + instrument.compactSymbol() + " has not traded, and was created without referencePrice");
        }
        return book;
    }

    private CompletableFuture<Void> filters(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        call.params().requireAllRead();
        return cluster.read(call, (model) ->
        {
            final JsonWriter json = new JsonWriter().beginObject();
            FilterJsonWriter.exchangeFilters(json, model.referenceData());
            FilterJsonWriter.symbolFilters(json, "symbolFilters", instrument, model.referenceData());
            return json.beginArray("assetFilters").endArray().endObject();
        }).thenAccept(call::reply);
    }
}
