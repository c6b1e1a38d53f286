package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.api.order.CommissionJsonWriter;
import io.lockstep.gateway.api.order.OrderJsonWriter;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.BalanceView;
import io.lockstep.gateway.model.FeeRates;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.AccountStatus;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/** The Binance routes for the balances, trades and fee rates of the API key's account. */
public final class AccountResource
{
    private static final int DEFAULT_TRADES = 500;
    private static final int MAX_TRADES = 1_000;
    private static final long NO_ID = -1;
    private static final int PPM_PER_BPS = 100;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final HistoryPager history;

    public AccountResource(final AsyncClusterClient port, final HistoryPager history)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v3/account", Permission.READ, this::account);
        router.signed("GET", "/api/v3/account/commission", Permission.READ, this::commission);
        router.signed("GET", "/api/v3/myTrades", Permission.READ, this::trades);
    }

    private CompletableFuture<Void> account(final HttpCall call)
    {
        final boolean omitZero = call.params().optionalBoolean("omitZeroBalances");
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final AccountView account = call.accountIn(model);
            final boolean isActive = AccountStatus.ACTIVE == account.status();
            final FeeRates rates = highestRates(model, account);
            final JsonWriter json = new JsonWriter().beginObject()
                .field("uid", account.accountId())
                .field("accountType", "SPOT")
                .field("makerCommission", bps(rates.makerPpm()))
                .field("takerCommission", bps(rates.takerPpm()))
                .field("buyerCommission", 0)
                .field("sellerCommission", 0);
            CommissionJsonWriter.rates(json, "commissionRates", rates, true);
            json.field("canTrade", isActive)
                .field("canWithdraw", AccountStatus.SUSPENDED != account.status())
                .field("canDeposit", true)
                .field("brokered", false)
                .field("requireSelfTradePrevention", false)
                .field("preventSor", false)
                .field("tradeGroupId", NO_ID)
                .field("updateTime", call.time(account.updateTimeNs()))
                .beginArray("permissions").value("SPOT").endArray()
                .beginArray("balances");
            final Collection<Asset> assets = model.referenceData().assets();
            final BalanceSnapshot balances = new BalanceSnapshot(account);
            call.render(assets.size(), () ->
            {
                for (final Asset asset : assets)
                {
                    final BalanceView balance = balances.of(asset);
                    if (!omitZero || 0 != balance.available() || 0 != balance.held())
                    {
                        json.beginObject()
                            .field("asset", asset.code())
                            .field("free", balance.available(), asset.scale())
                            .field("locked", balance.held(), asset.scale())
                            .endObject();
                    }
                }
                call.reply(json.endArray().endObject());
            });
        });
    }

    /**
     * Fee rates differ by market, but the response has only one maker rate and one taker rate. Reporting the highest
     * never understates a fee.
     */
    private static FeeRates highestRates(final ReadModel model, final AccountView account)
    {
        int makerPpm = Integer.MIN_VALUE;
        int takerPpm = Integer.MIN_VALUE;
        for (final Instrument instrument : model.referenceData().instruments())
        {
            final FeeRates rates = model.fees(account, instrument);
            makerPpm = Math.max(makerPpm, rates.makerPpm());
            takerPpm = Math.max(takerPpm, rates.takerPpm());
        }
        return Integer.MIN_VALUE == takerPpm ? new FeeRates(0, 0) : new FeeRates(makerPpm, takerPpm);
    }

    /** Converts parts per million to basis points, rounding up. */
    private static int bps(final int ppm)
    {
        return -Math.floorDiv(-ppm, PPM_PER_BPS);
    }

    /** The account's current fee rates: those of its fee group, or else the instrument's own. */
    private CompletableFuture<Void> commission(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        call.params().requireAllRead();
        return cluster.read(call, (model) -> CommissionJsonWriter.ofMarket(instrument, model.fees(
            call.accountIn(model), model.referenceData().instrument(instrument.instrumentId()))))
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> trades(final HttpCall call)
    {
        final Instrument instrument = symbols.mandatoryInstrument(call);
        final long orderId = call.params().optionalId("orderId", HistoryQuery.ANY_ORDER);
        final TimeRange times = TimeRange.of(call.params());
        final long fromId = call.params().optionalId("fromId", NO_ID);
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_TRADES, DEFAULT_TRADES);
        call.params().requireAllRead();
        final HistoryQuery query = new HistoryQuery(
            instrument.instrumentId(), orderId, fromId, times.startNs(), times.endNs(), false,
            NO_ID != fromId || times.hasStart(), limit);
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            history.trades(call, model, call.accountIn(model), query, (trades) ->
            {
                final JsonWriter json = new JsonWriter().beginArray();
                trades.forEach((fill) -> OrderJsonWriter.trade(call, json, fill, instrument, data));
                call.reply(json.endArray());
            }, "fromId", "startTime");
        });
    }
}
