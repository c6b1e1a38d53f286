package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The route that lists an account's prevented self-trades. */
public final class PreventedMatchResource
{
    private static final String MATCH_ID = "preventedMatchId";
    private static final String FROM_ID = "fromPreventedMatchId";
    private static final long MAX_ID = (1L << 53) - 1;
    private static final int DEFAULT_MATCHES = 500;
    private static final int MAX_MATCHES = 1_000;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;

    public PreventedMatchResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v3/myPreventedMatches", Permission.READ, this::matches);
    }

    private CompletableFuture<Void> matches(final HttpCall call)
    {
        final Params params = call.params();
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final boolean isById = params.has(MATCH_ID);
        if (!isById && !params.has("orderId"))
        {
            throw OrderParams.unnamed("orderId", MATCH_ID);
        }
        if (isById && (params.has("orderId") || params.has(FROM_ID)))
        {
            throw ApiErrors.badRequest(
                -1128, "Combination of optional parameters invalid.", MATCH_ID + ": not with orderId or " + FROM_ID);
        }

        final long orderId = params.optionalLong("orderId", 1, MAX_ID, HistoryQuery.ANY_ORDER);
        final long fromId = params.optionalId(isById ? MATCH_ID : FROM_ID, 0);
        final int limit = (int)params.optionalLong("limit", 1, MAX_MATCHES, DEFAULT_MATCHES);
        params.requireAllRead();

        return cluster.withModel(call, (model) ->
        {
            final HistoryPage<PreventedMatch> page =
                call.accountIn(model).preventedMatches(instrument.instrumentId(), orderId, fromId);
            if (!page.isWhole())
            {
                throw ApiErrors.tooFarBack(
                    "the prevented matches up to id " + page.lastDroppedId() + " are no longer kept; send " + FROM_ID +
                    '=' + (page.lastDroppedId() + 1) + " or more");
            }

            final List<PreventedMatch> matches =
                page.entries().stream().filter((match) -> !isById || fromId == match.matchId()).limit(limit).toList();
            call.replyList(matches, (json, match) -> write(call, json, match, instrument));
        });
    }

    private static void write(
        final HttpCall call, final JsonWriter json, final PreventedMatch match, final Instrument instrument)
    {
        json.beginObject().field("symbol", instrument.compactSymbol());
        OrderJsonWriter.preventedMatch(json, match, instrument);
        json.field("takerOrderId", match.takerOrderId())
            .field("tradeGroupId", PreventedMatch.NO_TRADE_GROUP)
            .field("selfTradePreventionMode", match.mode().name())
            .field("transactTime", call.time(match.timeNs()))
            .endObject();
    }
}
