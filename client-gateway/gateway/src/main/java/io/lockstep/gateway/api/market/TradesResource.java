package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.history.AggregateTrade;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.projection.Instrument;

import java.util.concurrent.CompletableFuture;

/** The public trade routes of an instrument. */
public final class TradesResource
{
    private static final int DEFAULT_TRADES = 500;
    private static final int MAX_TRADES = 1_000;
    private static final long NO_ID = -1;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final HistoryPager history;

    public TradesResource(final AsyncClusterClient port, final HistoryPager history)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
    }

    public void addTo(final Router router)
    {
        router.open("GET", "/api/v3/trades", (call) -> trades(call, NO_ID));
        router.open("GET", "/api/v3/historicalTrades", (call) ->
            trades(call, call.params().optionalId("fromId", NO_ID)));
        router.open("GET", "/api/v3/aggTrades", this::aggregateTrades);
    }

    /** Returns the oldest trades from {@code fromId} on, or the newest if it is absent. */
    private CompletableFuture<Void> trades(final HttpCall call, final long fromId)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_TRADES, DEFAULT_TRADES);
        call.params().requireAllRead();
        final HistoryQuery query = new HistoryQuery(
            instrument.instrumentId(), HistoryQuery.ANY_ORDER, fromId, NO_ID, Long.MAX_VALUE, false, NO_ID != fromId,
            limit);
        return cluster.withModel(call, (model) -> history.marketTrades(call, model, query, (trades) ->
        {
            final JsonWriter json = new JsonWriter().beginArray();
            for (final TradeView trade : trades)
            {
                json.beginObject()
                    .field("id", trade.tradeId())
                    .field("price", trade.price(), instrument.priceScale())
                    .field("qty", trade.quantity(), instrument.quantityScale())
                    .field("quoteQty", trade.quoteAmount(), instrument.quote().scale())
                    .field("time", call.time(trade.timeNs()))
                    .field("isBuyerMaker", trade.buyerIsMaker())
                    .field("isBestMatch", true)
                    .endObject();
            }
            call.reply(json.endArray());
        }, "fromId"));
    }

    /** Returns the trades from an id or a time on, or else the newest. */
    private CompletableFuture<Void> aggregateTrades(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final boolean hasFromId = call.params().has("fromId");
        final long fromId = call.params().optionalId("fromId", 0);
        final TimeRange times = TimeRange.of(call.params());
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_TRADES, DEFAULT_TRADES);
        call.params().requireAllRead();
        final HistoryQuery query = new HistoryQuery(
            instrument.instrumentId(), HistoryQuery.ANY_ORDER, fromId, times.startNs(), times.endNs(), false,
            hasFromId || times.hasStart(), limit);
        return cluster.withModel(call, (model) -> history.aggregateTrades(call, model, query, (trades) ->
        {
            final JsonWriter json = new JsonWriter().beginArray();
            for (final AggregateTrade trade : trades)
            {
                json.beginObject()
                    .field("a", trade.firstTradeId())
                    .field("p", trade.price(), instrument.priceScale())
                    .field("q", trade.quantity(), instrument.quantityScale())
                    .field("f", trade.firstTradeId())
                    .field("l", trade.lastTradeId())
                    .field("T", call.time(trade.timeNs()))
                    .field("m", trade.buyerIsMaker())
                    .field("M", true)
                    .endObject();
            }
            call.reply(json.endArray());
        }, "fromId", "startTime"));
    }
}
