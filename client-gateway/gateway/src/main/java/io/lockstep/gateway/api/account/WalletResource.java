package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.BalanceView;
import io.lockstep.gateway.model.FeeRates;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.InstrumentStatus;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static io.lockstep.gateway.api.Router.sync;

/** The {@code /sapi} routes that client libraries call at start-up: coins, fees and the account's permissions. */
public final class WalletResource
{
    private static final int PPM_SCALE = 6;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;

    public WalletResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
    }

    public void addTo(final Router router)
    {
        router.open("GET", "/sapi/v1/system/status", sync(this::systemStatus));
        router.signed("GET", "/sapi/v1/capital/config/getall", Permission.READ, this::coins);
        router.signed("GET", "/sapi/v1/asset/assetDetail", Permission.READ, this::assetDetails);
        router.signed("GET", "/sapi/v1/asset/tradeFee", Permission.READ, this::tradeFees);
        router.signed("GET", "/sapi/v1/account/status", Permission.READ, this::accountStatus);
        router.signed("GET", "/sapi/v1/account/apiRestrictions", Permission.READ, sync(this::restrictions));
        router.signed("POST", "/sapi/v3/asset/getUserAsset", Permission.READ, this::userAssets);
    }

    private void systemStatus(final HttpCall call)
    {
        call.params().requireAllRead();
        final boolean isReady = null == cluster.status().notReady();
        call.reply(new JsonWriter().beginObject()
            .field("status", isReady ? 0 : 1)
            .field("msg", isReady ? "normal" : "system_maintenance")
            .endObject());
    }

    private CompletableFuture<Void> coins(final HttpCall call)
    {
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final BalanceSnapshot balances = new BalanceSnapshot(call.accountIn(model));
            final Set<Asset> traded = tradedAssets(model.referenceData());
            call.replyList(model.referenceData().assets(), (json, asset) ->
            {
                final BalanceView balance = balances.of(asset);
                json.beginObject()
                    .field("coin", asset.code())
                    .field("name", asset.code())
                    .field("depositAllEnable", true)
                    .field("withdrawAllEnable", true)
                    .field("free", balance.available(), asset.scale())
                    .field("locked", balance.held(), asset.scale());
                for (final String none : new String[]{"freeze", "withdrawing", "ipoing", "ipoable", "storage"})
                {
                    json.field(none, 0, asset.scale());
                }
                json.field("isLegalMoney", false)
                    .field("trading", traded.contains(asset))
                    .beginArray("networkList").endArray()
                    .endObject();
            });
        });
    }

    private static Set<Asset> tradedAssets(final ReferenceData referenceData)
    {
        final Set<Asset> traded = new HashSet<>();
        for (final Instrument instrument : referenceData.instruments())
        {
            if (InstrumentStatus.DELISTED != instrument.status())
            {
                traded.add(instrument.base());
                traded.add(instrument.quote());
            }
        }
        return traded;
    }

    private CompletableFuture<Void> assetDetails(final HttpCall call)
    {
        final Asset one = call.params().has("asset") ? symbols.mandatoryAsset(call, "asset") : null;
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final Collection<Asset> assets = null == one ? model.referenceData().assets() : List.of(one);
            call.render(assets.size(), () ->
            {
                final JsonWriter json = new JsonWriter().beginObject();
                assets.forEach((asset) -> json.name(asset.code()).beginObject()
                    .field("minWithdrawAmount", 1, asset.scale())
                    .field("depositStatus", true)
                    .field("withdrawFee", 0, asset.scale())
                    .field("withdrawStatus", true)
                    .endObject());
                call.reply(json.endObject());
            });
        });
    }

    /** The account's current fee rates. */
    private CompletableFuture<Void> tradeFees(final HttpCall call)
    {
        final Instrument one = symbols.optionalInstrument(call);
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final AccountView account = call.accountIn(model);
            final ReferenceData data = model.referenceData();
            final List<Map.Entry<String, FeeRates>> fees =
                (null == one ? data.instruments() : List.of(data.instrument(one.instrumentId()))).stream()
                .map((instrument) -> Map.entry(instrument.compactSymbol(), model.fees(account, instrument))).toList();
            call.replyList(fees, (json, fee) -> json.beginObject()
                .field("symbol", fee.getKey())
                .field("makerCommission", fee.getValue().makerPpm(), PPM_SCALE)
                .field("takerCommission", fee.getValue().takerPpm(), PPM_SCALE)
                .endObject());
        });
    }

    private CompletableFuture<Void> accountStatus(final HttpCall call)
    {
        call.params().requireAllRead();
        return cluster.read(call, (model) -> new JsonWriter().beginObject()
            .field("data", AccountStatus.ACTIVE == call.accountIn(model).status() ? "Normal" : "Locked")
            .endObject())
            .thenAccept(call::reply);
    }

    /** The API key's permissions. */
    private void restrictions(final HttpCall call)
    {
        call.params().requireAllRead();
        final JsonWriter json = new JsonWriter().beginObject()
            .field("ipRestrict", call.isLimitedToAddresses())
            .field("enableReading", call.permits(Permission.READ))
            .field("enableSpotAndMarginTrading", call.permits(Permission.TRADE));
        for (final String none : new String[]{"enableWithdrawals", "enableInternalTransfer",
            "permitsUniversalTransfer", "enableMargin", "enableFutures", "enableVanillaOptions"})
        {
            json.field(none, false);
        }
        call.reply(json.endObject());
    }

    /** The account's balances, without those that are zero. */
    private CompletableFuture<Void> userAssets(final HttpCall call)
    {
        final Asset one = call.params().has("asset") ? symbols.mandatoryAsset(call, "asset") : null;
        if (call.params().optionalBoolean("needBtcValuation"))
        {
            throw ApiErrors.invalid("needBtcValuation", "must be false: the gateway does not convert balances");
        }
        call.params().requireAllRead();
        return cluster.withModel(call, (model) ->
        {
            final ReferenceData data = model.referenceData();
            call.replyList(List.copyOf(call.accountIn(model).balances()), (json, balance) ->
            {
                final Asset asset = data.asset(balance.assetId());
                final boolean isWanted = null == one || one.assetId() == asset.assetId();
                if (isWanted && 0 != (balance.available() | balance.held()))
                {
                    json.beginObject()
                        .field("asset", asset.code())
                        .field("free", balance.available(), asset.scale())
                        .field("locked", balance.held(), asset.scale())
                        .field("freeze", 0, asset.scale())
                        .field("withdrawing", 0, asset.scale())
                        .field("ipoable", 0, asset.scale())
                        .field("btcValuation", "0")
                        .endObject();
                }
            });
        });
    }
}
