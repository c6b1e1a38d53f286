package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.CallResult;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.RequestRateLimiter;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.FillLimit;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

import static io.lockstep.gateway.api.Router.sync;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** The routes for server time, exchange information, order book depth and order rate counts. */
public final class MarketResource
{
    private static final int DEFAULT_DEPTH = 100;
    private static final int MAX_DEPTH = 5_000;
    private static final Pattern PERMISSION = Pattern.compile("SPOT|MARGIN|LEVERAGED|TRD_GRP_[0-9]{3}");

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final DepthCache depthAnswers = new DepthCache();
    private final RequestRateLimiter meter;
    private final LongSupplier epochMicros;

    public MarketResource(final AsyncClusterClient port, final RequestRateLimiter meter, final LongSupplier epochMicros)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.meter = meter;
        this.epochMicros = epochMicros;
    }

    public void addTo(final Router router)
    {
        router.open("GET", "/api/v3/ping", sync(this::ping));
        router.open("GET", "/api/v3/time", sync(this::time));
        router.open("GET", "/api/v3/exchangeInfo", this::exchangeInfo);
        router.open("GET", "/api/v3/depth", this::depth);
        router.signed("GET", "/api/v3/rateLimit/order", Permission.READ, sync(this::orderCounts));
    }

    private void ping(final HttpCall call)
    {
        call.params().requireAllRead();
        call.reply(new JsonWriter().beginObject().endObject());
    }

    private void time(final HttpCall call)
    {
        call.params().requireAllRead();
        call.reply(serverTime(call, new JsonWriter().beginObject()).endObject());
    }

    private CompletableFuture<Void> exchangeInfo(final HttpCall call)
    {
        final Params params = call.params();
        final InstrumentSelection selection = InstrumentSelection.of(params, symbols::instrumentOf);
        final boolean areNamed = null != selection.named();
        if (areNamed && (null != selection.status() || params.has("permissions")))
        {
            throw ApiErrors.badCombination("permissions, symbolStatus: not with symbol or symbols");
        }
        final boolean isPermitted = areSpotPermissions(params);
        final boolean hasPermissionSets =
            !params.has("showPermissionSets") || params.optionalBoolean("showPermissionSets");
        params.requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            call.render(isPermitted ? selection.size(data) : 0, () ->
            {
                final JsonWriter json = serverTime(call, new JsonWriter().beginObject().field("timezone", "UTC"))
                    .beginArray("rateLimits");
                meter.writeLimits(json);
                FilterJsonWriter.exchangeFilters(json.endArray(), data);
                json.beginArray("symbols");
                if (isPermitted)
                {
                    selection.in(data).forEach((instrument) -> symbol(json, instrument, data, hasPermissionSets));
                }
                call.reply(json.endArray().endObject());
            });
        });
    }

    /** Whether the {@code permissions} filter includes spot markets, the only kind that this exchange has. */
    private static boolean areSpotPermissions(final Params params)
    {
        final String text = params.optionalEnum("permissions");
        if (null == text)
        {
            return true;
        }
        final List<String> permissions =
            text.startsWith("[") ? InstrumentSelection.strings("permissions", text) : List.of(text);
        for (final String permission : permissions)
        {
            if (!PERMISSION.matcher(permission).matches())
            {
                throw ApiErrors.invalid("permissions", "must be of SPOT, MARGIN, LEVERAGED, TRD_GRP_002 and so on");
            }
        }
        return permissions.contains("SPOT");
    }

    private JsonWriter serverTime(final HttpCall call, final JsonWriter json)
    {
        return json.field("serverTime", call.time(TimeUnit.MICROSECONDS.toNanos(epochMicros.getAsLong())));
    }

    private void orderCounts(final HttpCall call)
    {
        call.params().requireAllRead();
        final List<RateUsage> counts = meter.orderCounts(call.accountId());
        if (!call.tryReply(new CallResult.OrderCounts(counts)))
        {
            call.replyList(counts, (json, usage) -> usage.write(json, true));
        }
    }

    private static void symbol(
        final JsonWriter json, final Instrument instrument, final ReferenceData data, final boolean hasPermissionSets)
    {
        final int baseScale = instrument.base().scale();
        final int quoteScale = instrument.quote().scale();
        json.beginObject()
            .field("symbol", instrument.compactSymbol())
            .field("status", SymbolStatus.of(instrument, data).name())
            .field("baseAsset", instrument.base().code())
            .field("baseAssetPrecision", baseScale)
            .field("quoteAsset", instrument.quote().code())
            .field("quotePrecision", quoteScale)
            .field("quoteAssetPrecision", quoteScale)
            .field("baseCommissionPrecision", baseScale)
            .field("quoteCommissionPrecision", quoteScale);
        strings(
            json, "orderTypes", "LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT",
            "TAKE_PROFIT_LIMIT");
        json.field("icebergAllowed", true)
            .field("ocoAllowed", true)
            .field("otoAllowed", true)
            .field("opoAllowed", true)
            .field("quoteOrderQtyMarketAllowed", true)
            .field("allowTrailingStop", true)
            .field("cancelReplaceAllowed", true)
            .field("amendAllowed", true)
            .field("pegInstructionsAllowed", true)
            .field("isSpotTradingAllowed", true)
            .field("isMarginTradingAllowed", false);
        // The fill limit is a plain field instead of a filter, because some clients fail on an unknown filter type.
        if (FillLimit.UNLIMITED != data.maxFills(instrument.instrumentId()))
        {
            json.field("maxFills", data.maxFills(instrument.instrumentId()));
        }
        FilterJsonWriter.symbolFilters(json, "filters", instrument, data);
        json.beginArray("permissions").endArray().beginArray("permissionSets");
        if (hasPermissionSets)
        {
            json.beginArray().value("SPOT").endArray();
        }
        json.endArray().field("defaultSelfTradePreventionMode", "EXPIRE_TAKER");
        strings(
            json, "allowedSelfTradePreventionModes",
            "NONE", "EXPIRE_TAKER", "EXPIRE_MAKER", "EXPIRE_BOTH", "DECREMENT", "TRANSFER");
        json.endObject();
    }

    private CompletableFuture<Void> depth(final HttpCall call)
    {
        call.params().mandatory("symbol");
        final InstrumentSelection selection = InstrumentSelection.of(call.params(), symbols::instrumentOf);
        // As at Binance, a limit above the maximum is capped and not rejected.
        final int limit = (int)Math.min(
            MAX_DEPTH, call.params().optionalLong("limit", 1, Integer.MAX_VALUE, DEFAULT_DEPTH));
        call.params().requireAllRead();
        final String known =
            cluster.isUpToDate() ? depthAnswers.find(selection.in(symbols.referenceData()).get(0), limit) : null;
        if (null != known)
        {
            call.replyJson(known);
            return completedFuture(null);
        }
        return cluster.withModel(call, (model) ->
        {
            final Instrument instrument = selection.in(model.referenceData()).get(0);
            depthAnswers.reply(call, instrument, model.book(instrument.instrumentId()), limit);
        });
    }

    private static void strings(final JsonWriter json, final String name, final String... values)
    {
        json.beginArray(name);
        for (final String value : values)
        {
            json.value(value);
        }
        json.endArray();
    }
}
