package io.lockstep.gateway.api.admin;

import io.lockstep.client.AccountRequest;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.FeesRequest;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.MoveMoney;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.FillLimit;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.InstrumentStatus;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The admin routes that change accounts, instruments, fees, order limits and balances. */
public final class AdminChangeResource
{
    private static final long MAX_ID = (1L << 53) - 1;
    private static final int EVERYWHERE = 0;
    private static final String MAX_ORDERS = "maxNumOrders";
    private static final String MAX_ALGO = "maxNumAlgoOrders";
    private static final String MAX_ICEBERG = "maxNumIcebergOrders";
    private static final String MAX_LISTS = "maxNumOrderLists";
    private static final String MAX_AMENDS = "maxNumOrderAmends";

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;

    public AdminChangeResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v1/admin/account-updates", Permission.ADMIN, this::updateAccount);
        router.signed("POST", "/api/v1/admin/instrument-status", Permission.ADMIN, this::setInstrumentStatus);
        router.signed("POST", "/api/v1/admin/trading-halt", Permission.ADMIN, this::haltTrading);
        router.signed("POST", "/api/v1/admin/trading-resume", Permission.ADMIN, this::resumeTrading);
        router.signed("POST", "/api/v1/admin/instrument-updates", Permission.ADMIN, this::updateInstrument);
        router.signed("POST", "/api/v1/admin/fees", Permission.ADMIN, this::setFees);
        router.signed("POST", "/api/v1/admin/order-rates", Permission.ADMIN, this::setOrderRates);
        router.signed("POST", "/api/v1/admin/order-limits", Permission.ADMIN, this::setOrderLimits);
        router.signed("POST", "/api/v1/admin/fill-limit", Permission.ADMIN, this::setFillLimit);
        for (final LimitKind kind : LimitKind.values())
        {
            router.signed("POST", "/api/v1/admin/" + kind.route(), Permission.ADMIN, (call) -> setLimit(call, kind));
        }
        router.signed("POST", "/api/v1/admin/balance-adjustments", Permission.ADMIN, this::adjustBalance);
    }

    private CompletableFuture<Void> updateAccount(final HttpCall call)
    {
        final Params params = call.params();
        final long accountId = params.mandatoryLong("accountId", 1, MAX_ID);
        final int feeGroupId = params.has("feeGroupId") ?
            (int)params.mandatoryLong("feeGroupId", 0, Integer.MAX_VALUE) : AccountRequest.UNCHANGED;
        final AccountStatus status = AdminParams.optionalAccountStatus(params);
        final boolean cancelOrders = params.optionalBoolean("cancelOrders");
        if (AccountRequest.UNCHANGED == feeGroupId && null == status && !cancelOrders)
        {
            throw ApiErrors.invalid("accountStatus", "send accountStatus, feeGroupId or cancelOrders");
        }
        params.requireAllRead();
        final AccountRequest request = new AccountRequest()
            .accountId(accountId).feeGroupId(feeGroupId).accountStatus(status).cancelOrders(cancelOrders);
        final PlainCommand command =
            new PlainCommand("UpdateAccount", accountId, true, (client) -> client.updateAccount(request));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("accountId", accountId)
                .field("cancelledOrders", outcome.affectedOrders())
                .endObject())
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> setInstrumentStatus(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final InstrumentStatus status = AdminParams.mandatoryStatus(call.params());
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand(
            "SetInstrumentStatus", OrderInfo.NONE, true,
            (client) -> client.setInstrumentStatus(instrument.instrumentId(), status));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("symbol", instrument.symbol())
                .field("instrumentStatus", status.name())
                .field("cancelledOrders", outcome.affectedOrders())
                .endObject())
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> haltTrading(final HttpCall call)
    {
        call.params().requireAllRead();
        final PlainCommand command =
            new PlainCommand("HaltTrading", OrderInfo.NONE, true, ExchangeCommands::haltTrading);
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome).endObject())
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> resumeTrading(final HttpCall call)
    {
        call.params().requireAllRead();
        final PlainCommand command =
            new PlainCommand("ResumeTrading", OrderInfo.NONE, true, ExchangeCommands::resumeTrading);
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) ->
                AdminParams.applied(outcome).field("resumedMarkets", outcome.affectedOrders()).endObject())
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> updateInstrument(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final InstrumentParams.Update update = InstrumentParams.readUpdate(call.params(), instrument);
        return applyUpdate(call, instrument.instrumentId(), update)
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("symbol", instrument.symbol())
                .field("cancelledOrders", outcome.affectedOrders())
                .endObject())
            .thenAccept(call::reply);
    }

    /**
     * Sets the reference price before the rules, so that a cluster below feature level 8 rejects the request before
     * anything has changed.
     */
    private CompletableFuture<Outcome> applyUpdate(
        final HttpCall call, final int instrumentId, final InstrumentParams.Update update)
    {
        final ClusterCommand rules = call.attributed(new PlainCommand(
            "UpdateInstrument", OrderInfo.NONE, true, (client) -> client.updateInstrument(update.rules())));
        if (OrderInfo.NONE == update.referencePrice())
        {
            return cluster.execute(call, rules);
        }

        final CompletableFuture<Outcome> priced = cluster.execute(call, call.attributed(new PlainCommand(
            "SetReferencePrice", OrderInfo.NONE, true,
            (client) -> client.setReferencePrice(instrumentId, update.referencePrice()))));
        return null == update.rules() ? priced : priced.thenCompose((first) -> cluster.submit(call, rules)
            .thenCompose((second) -> switch (second.kind())
            {
                case APPLIED -> CompletableFuture.completedFuture(second.isDuplicate() ? first : second);
                case REJECTED -> cluster.explain(call, rules, second, RejectCodeMapper.Request.COMMAND)
                    .<Outcome>thenApply((error) ->
                    {
                        throw new ApiException(error.httpStatus(), error.code(), error.getMessage(),
                            "the reference price is set, but the rules are not: " + error.detail(), error.reject());
                    });
                // The price is already set, so report an unknown outcome. The usual errors would claim that nothing was
                // sent.
                case UNKNOWN, EXPIRED, INVALID, NOT_SENT -> throw ApiErrors.outcomeUnknown();
            }));
    }

    /** Without a symbol, sets the group's default for all instruments. Fee group 0 means the instrument's own rates. */
    private CompletableFuture<Void> setFees(final HttpCall call)
    {
        final Params params = call.params();
        final int feeGroupId = (int)params.optionalLong("feeGroupId", 0, Integer.MAX_VALUE, 0);
        final Instrument instrument =
            0 == feeGroupId ? symbols.mandatoryInstrument(call) : symbols.optionalInstrument(call);
        final int makerFeePpm = AdminParams.makerFeePpm(params);
        final int takerFeePpm = AdminParams.takerFeePpm(params, makerFeePpm);
        params.requireAllRead();
        final FeesRequest fees = new FeesRequest()
            .feeGroupId(feeGroupId)
            .instrumentId(null == instrument ? EVERYWHERE : instrument.instrumentId())
            .makerFeePpm(makerFeePpm)
            .takerFeePpm(takerFeePpm);
        final PlainCommand command =
            new PlainCommand("SetFees", OrderInfo.NONE, true, (client) -> client.setFees(fees));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("feeGroupId", feeGroupId)
                .field("symbol", null == instrument ? null : instrument.symbol())
                .field("makerFeePpm", makerFeePpm)
                .field("takerFeePpm", takerFeePpm)
                .endObject())
            .thenAccept(call::reply);
    }

    /**
     * Without an account, sets the exchange-wide limits. With an account, an omitted limit falls back to the
     * exchange-wide one.
     */
    private CompletableFuture<Void> setOrderRates(final HttpCall call)
    {
        final long accountId = call.params().optionalLong("accountId", 1, MAX_ID, ExchangeCommands.ALL_ACCOUNTS);
        final int ordersPer10Seconds = orderLimit(call.params(), accountId, "ordersPer10Seconds");
        final int ordersPerDay = orderLimit(call.params(), accountId, "ordersPerDay");
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand("SetOrderRates", accountId, true, (client) ->
            client.setOrderRates(accountId, ordersPer10Seconds, ordersPerDay));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) ->
            {
                final JsonWriter json = AdminParams.applied(outcome);
                if (ExchangeCommands.ALL_ACCOUNTS != accountId)
                {
                    json.field("accountId", accountId);
                }
                orderLimit(json, "ordersPer10Seconds", ordersPer10Seconds);
                orderLimit(json, "ordersPerDay", ordersPerDay);
                return json.endObject();
            })
            .thenAccept(call::reply);
    }

    private static int orderLimit(final Params params, final long accountId, final String name)
    {
        return (int)(ExchangeCommands.ALL_ACCOUNTS == accountId ? params.mandatoryLong(name, 0, Integer.MAX_VALUE) :
            params.optionalLong(name, 0, Integer.MAX_VALUE, OrderRateTracker.AS_ALL));
    }

    private static void orderLimit(final JsonWriter json, final String name, final int limit)
    {
        if (OrderRateTracker.AS_ALL == limit)
        {
            json.field(name, (String)null);
        }
        else
        {
            json.field(name, limit);
        }
    }

    /**
     * Without a symbol, sets the limits over all markets. The command replaces all limits of its scope, so each is
     * required: an omitted one would be lifted unnoticed.
     */
    private CompletableFuture<Void> setOrderLimits(final HttpCall call)
    {
        final Instrument instrument = symbols.optionalInstrument(call);
        if (null != instrument && call.params().has(MAX_ORDERS))
        {
            throw ApiErrors.notRequired(MAX_ORDERS, "only without symbol; a market has its maxOpenOrders");
        }
        if (null == instrument && call.params().has(MAX_AMENDS))
        {
            throw ApiErrors.notRequired(MAX_AMENDS, "only with symbol");
        }
        final Map<String, Integer> limits = new LinkedHashMap<>();
        final String ownLimit = null == instrument ? MAX_ORDERS : MAX_AMENDS;
        for (final String name : List.of(ownLimit, MAX_ALGO, MAX_ICEBERG, MAX_LISTS))
        {
            limits.put(name, (int)call.params().mandatoryLong(name, 0, Integer.MAX_VALUE));
        }
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand("SetOrderLimits", OrderInfo.NONE, true, (client) ->
            client.setOrderLimits(
                null == instrument ? EVERYWHERE : instrument.instrumentId(), limits.getOrDefault(MAX_ORDERS, 0),
                limits.get(MAX_ALGO), limits.get(MAX_ICEBERG), limits.get(MAX_LISTS),
                limits.getOrDefault(MAX_AMENDS, 0)));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) ->
            {
                final JsonWriter json =
                    AdminParams.applied(outcome).field("symbol", null == instrument ? null : instrument.symbol());
                limits.forEach(json::field);
                return json.endObject();
            })
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> setLimit(final HttpCall call, final LimitKind kind)
    {
        final long lowest = kind.isValid(LimitKind.NONE) ? LimitKind.NONE : kind.min();
        final long value = call.params().mandatoryLong(kind.field(), lowest, kind.max());
        call.params().requireAllRead();
        if (!kind.isValid(value))
        {
            throw ApiErrors.invalid(kind.field(), "must be " + kind.range() + ", not " + value);
        }
        final PlainCommand command =
            new PlainCommand("SetLimit", OrderInfo.NONE, true, (client) -> client.setLimit(kind, value));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome).field(kind.field(), value).endObject())
            .thenAccept(call::reply);
    }

    /** Without a symbol, sets the limit of all markets that have none of their own. */
    private CompletableFuture<Void> setFillLimit(final HttpCall call)
    {
        final Instrument instrument = symbols.optionalInstrument(call);
        final int maxFills = (int)call.params().mandatoryLong(
            "maxFills", null == instrument ? FillLimit.UNLIMITED : FillLimit.EXCHANGE_WIDE, Integer.MAX_VALUE);
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand("SetFillLimit", OrderInfo.NONE, true, (client) ->
            client.setFillLimit(null == instrument ? EVERYWHERE : instrument.instrumentId(), maxFills));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("symbol", null == instrument ? null : instrument.symbol())
                .field("maxFills", maxFills)
                .endObject())
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> adjustBalance(final HttpCall call)
    {
        final Params params = call.params();
        final String transferId = params.mandatoryRequestId("transferId");
        final long accountId = params.mandatoryLong("accountId", 1, MAX_ID);
        final Asset asset = symbols.assetOf(call, "assetId", "asset");
        final long amount = params.mandatorySignedDecimal("amount", asset.scale());
        if (0 == amount)
        {
            throw ApiErrors.invalid("amount", "must not be 0");
        }
        final String note = params.mandatoryRequestId("note");
        final long requestTimeNs = params.requestTimeNs("requestTime");
        params.requireAllRead();
        final MoveMoney command = new MoveMoney(
            "AdjustBalance", accountId, OrderInfo.NONE, asset.assetId(), Math.abs(amount), transferId, (client) ->
            client.adjustBalance(accountId, asset.assetId(), amount, transferId, note, requestTimeNs));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) ->
            {
                final JsonWriter json = AdminParams.applied(outcome)
                    .field("siteEpoch", outcome.siteEpoch())
                    .field("transferId", transferId)
                    .field("accountId", accountId)
                    .field("asset", asset.code())
                    .field("amount", amount, asset.scale())
                    .field("note", note);
                if (OrderInfo.NONE != outcome.available())
                {
                    json.field("available", outcome.available(), asset.scale())
                        .field("held", outcome.held(), asset.scale());
                }
                return json.endObject();
            })
            .thenAccept(call::reply);
    }
}
