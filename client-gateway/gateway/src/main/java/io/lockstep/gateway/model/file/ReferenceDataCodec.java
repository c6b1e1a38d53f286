package io.lockstep.gateway.model.file;

import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderLimits;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.FillLimit;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.InstrumentStatus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes assets and instruments to a {@link ModelSerializer}, or reads them from one. */
public final class ReferenceDataCodec
{
    private static final int SINCE_ORDER_LIMITS = 7;
    private static final int SINCE_CLOSURE = 8;
    private static final int SINCE_FILL_LIMIT = 10;
    private static final Asset NO_ASSET = new Asset(0, "", 0);
    private static final Instrument NO_INSTRUMENT = new Instrument(
        0, "", NO_ASSET, NO_ASSET, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, InstrumentStatus.NULL_VAL, "");

    private ReferenceDataCodec()
    {
    }

    public static ReferenceData image(final ModelSerializer image, final ReferenceData known)
    {
        final List<Asset> assets = new ArrayList<>(known.assets());
        image.each(assets, NO_ASSET, (asset) -> image(image, asset));
        final List<Instrument> instruments = new ArrayList<>(known.instruments());
        image.each(instruments, NO_INSTRUMENT, (instrument) -> image(image, instrument));
        // Sorted, so that equal models serialize to the same bytes regardless of creation order.
        final List<Map.Entry<String, Integer>> names =
            new ArrayList<>(new TreeMap<>(known.instrumentIdsByName()).entrySet());
        image.each(names, Map.entry("", 0), (name) ->
            Map.entry(image.text(name.getKey()), image.value((int)name.getValue())));
        final List<Map.Entry<Integer, OrderLimits>> limits =
            new ArrayList<>(new TreeMap<>(known.orderLimitsByInstrument()).entrySet());
        if (image.isSince(SINCE_ORDER_LIMITS))
        {
            image.each(limits, Map.entry(0, OrderLimits.NONE), (entry) ->
                Map.entry(image.value((int)entry.getKey()), image(image, entry.getValue())));
        }
        final ClosureReason closure =
            image.isSince(SINCE_CLOSURE) ? ClosureReason.get(image.code(known.closure().value())) : ClosureReason.NONE;
        if (!image.isReading())
        {
            return known;
        }
        final Map<String, Integer> idsByName = new HashMap<>();
        names.forEach((name) -> idsByName.put(name.getKey(), name.getValue()));
        ReferenceData data = ReferenceData.of(assets, instruments, idsByName);
        for (final Map.Entry<Integer, OrderLimits> entry : limits)
        {
            data = data.with(entry.getKey(), entry.getValue());
        }
        return data.with(closure);
    }

    private static OrderLimits image(final ModelSerializer image, final OrderLimits known)
    {
        return new OrderLimits(
            image.value(known.maxOrders()), image.value(known.maxAlgoOrders()), image.value(known.maxIcebergOrders()),
            image.value(known.maxOrderLists()), image.value(known.maxAmendments()),
            image.isSince(SINCE_FILL_LIMIT) ? image.value(known.maxFills()) : FillLimit.EXCHANGE_WIDE);
    }

    private static Asset image(final ModelSerializer image, final Asset asset)
    {
        return new Asset(image.value(asset.assetId()), image.text(asset.code()), image.value(asset.scale()));
    }

    private static Instrument image(final ModelSerializer image, final Instrument known)
    {
        return new Instrument(
            image.value(known.instrumentId()), image.text(known.symbol()), image(image, known.base()),
            image(image, known.quote()), image.value(known.priceScale()), image.value(known.quantityScale()),
            image.value(known.tickSize()), image.value(known.minPrice()), image.value(known.maxPrice()),
            image.value(known.lotSize()), image.value(known.minQuantity()), image.value(known.maxQuantity()),
            image.value(known.minNotional()), image.value(known.maxNotional()), image.value(known.maxOpenOrders()),
            image.value(known.makerFeePpm()), image.value(known.takerFeePpm()), image.value(known.priceBandBps()),
            InstrumentStatus.get(image.code(known.status().value())), image.text(known.compactSymbol()));
    }
}
