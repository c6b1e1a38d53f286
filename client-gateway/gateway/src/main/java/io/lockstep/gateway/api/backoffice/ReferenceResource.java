package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.FeeRates;
import io.lockstep.gateway.model.GroupFees;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes that list assets, markets and fees, with the names of the parameters that set them. */
public final class ReferenceResource
{
    private final ClusterFacade cluster;
    private final SymbolResolver symbols;

    public ReferenceResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/assets", Permission.SUPPORT, this::assets);
        router.signed("GET", "/api/v1/admin/instruments", Permission.SUPPORT, this::instruments);
        router.signed("GET", "/api/v1/admin/fees", Permission.SUPPORT, this::fees);
    }

    private CompletableFuture<Void> assets(final HttpCall call)
    {
        final PageRequest page = PageRequest.read(call, 1);

        return cluster.withModel(call, (model) -> page.replyFirst(
            model.referenceData().assets().stream().filter((asset) -> asset.assetId() > page.cursor()[0]).toList(),
            (last) -> PageRequest.cursorOf(last.assetId()), null,
            (json, asset) -> json
                .field("assetId", asset.assetId()).field("code", asset.code()).field("scale", asset.scale())));
    }

    private CompletableFuture<Void> instruments(final HttpCall call)
    {
        final Instrument only = symbols.optionalInstrument(call);
        final PageRequest page = PageRequest.read(call, 1);

        return cluster.withModel(call, (model) -> page.replyFirst(
            model.referenceData().instruments().stream()
                .filter((market) -> market.instrumentId() > page.cursor()[0] &&
                (null == only || only.instrumentId() == market.instrumentId())).toList(),
            (last) -> PageRequest.cursorOf(last.instrumentId()), null,
            (json, market) -> write(json, market, model.referenceData())));
    }

    private static void write(final JsonWriter json, final Instrument market, final ReferenceData data)
    {
        json.field("instrumentId", market.instrumentId())
            .field("symbol", market.symbol())
            .field("baseAsset", market.base().code())
            .field("quoteAsset", market.quote().code())
            .field("instrumentStatus", market.status().name())
            .field("tickSize", market.tickSize(), market.priceScale())
            .field("lotSize", market.lotSize(), market.quantityScale())
            .field("minPrice", market.minPrice(), market.priceScale())
            .field("maxPrice", market.maxPrice(), market.priceScale())
            .field("minQuantity", market.minQuantity(), market.quantityScale())
            .field("maxQuantity", market.maxQuantity(), market.quantityScale())
            .field("minNotional", market.minNotional(), market.quote().scale())
            .field("maxNotional", market.maxNotional(), market.quote().scale())
            .field("priceBandBps", market.priceBandBps())
            .field("maxOpenOrders", market.maxOpenOrders())
            .field("maxFills", data.maxFills(market.instrumentId()))
            .field("makerFeePpm", market.makerFeePpm())
            .field("takerFeePpm", market.takerFeePpm());
    }

    private CompletableFuture<Void> fees(final HttpCall call)
    {
        final PageRequest page = PageRequest.read(call, 2);
        final int afterGroupId = (int)Math.min(page.cursor()[0], Integer.MAX_VALUE);
        final int afterInstrumentId = (int)Math.min(page.cursor()[1], Integer.MAX_VALUE);

        return cluster.withModel(call, (model) ->
        {
            final ReferenceData names = model.referenceData();
            final List<GroupFees> found = new ArrayList<>();
            for (final Instrument market : names.instruments())
            {
                if (0 == afterGroupId && market.instrumentId() > afterInstrumentId)
                {
                    found.add(new GroupFees(
                        0, market.instrumentId(), new FeeRates(market.makerFeePpm(), market.takerFeePpm())));
                }
            }
            found.addAll(model.groupFeesAfter(afterGroupId, afterInstrumentId, page.limit() + 1));
            page.replyFirst(
                found, (last) -> PageRequest.cursorOf(last.feeGroupId(), last.instrumentId()), null,
                (json, fees) -> json
                    .field("feeGroupId", fees.feeGroupId())
                    .field("symbol", 0 == fees.instrumentId() ? null : names.instrument(fees.instrumentId()).symbol())
                    .field("makerFeePpm", fees.rates().makerPpm())
                    .field("takerFeePpm", fees.rates().takerPpm()));
        });
    }
}
