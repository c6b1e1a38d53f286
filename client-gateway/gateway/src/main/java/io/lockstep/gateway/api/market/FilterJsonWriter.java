package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.order.OrderParams;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderLimits;
import io.lockstep.projection.ReferenceData;

import java.math.BigDecimal;

/** Writes the trading rules that the exchange enforces, as Binance's filters. Stateless. */
final class FilterJsonWriter
{
    private static final int ALL_MARKETS = 0;
    private static final int MAX_ICEBERG_PARTS = 100;
    /**
     * The minimum number of decimals written. Bots derive a step's precision from the position of its digit after the
     * decimal point, so the point must be present.
     */
    private static final int MIN_DECIMALS = 8;
    private static final int BPS_SCALE = 4;
    private static final int BPS_PER_ONE = 10_000;

    private FilterJsonWriter()
    {
    }

    /** Writes the field {@code exchangeFilters}. */
    static void exchangeFilters(final JsonWriter json, final ReferenceData data)
    {
        final OrderLimits limits = data.orderLimits(ALL_MARKETS);
        json.beginArray("exchangeFilters");
        count(json, "EXCHANGE_MAX_NUM_ORDERS", "maxNumOrders", limits.maxOrders());
        counts(json, "EXCHANGE_", limits);
        json.endArray();
    }

    /** Writes the field {@code name}, an array. */
    static void symbolFilters(
        final JsonWriter json, final String name, final Instrument instrument, final ReferenceData data)
    {
        final int priceScale = instrument.priceScale();
        final int quantityScale = instrument.quantityScale();
        final int quoteScale = instrument.quote().scale();
        json.beginArray(name);
        begin(json, "PRICE_FILTER")
            .field("minPrice", padded(instrument.minPrice(), priceScale))
            .field("maxPrice", padded(instrument.maxPrice(), priceScale))
            .field("tickSize", padded(instrument.tickSize(), priceScale)).endObject();
        for (final String filterType : new String[]{"LOT_SIZE", "MARKET_LOT_SIZE"})
        {
            begin(json, filterType)
                .field("minQty", padded(instrument.minQuantity(), quantityScale))
                .field("maxQty", padded(instrument.maxQuantity(), quantityScale))
                .field("stepSize", padded(instrument.lotSize(), quantityScale)).endObject();
        }
        begin(json, "NOTIONAL")
            .field("minNotional", padded(instrument.minNotional(), quoteScale))
            .field("applyMinToMarket", true)
            .field("maxNotional", padded(instrument.maxNotional(), quoteScale))
            .field("applyMaxToMarket", true)
            .field("avgPriceMins", 0).endObject();
        begin(json, "ICEBERG_PARTS").field("limit", MAX_ICEBERG_PARTS).endObject();
        begin(json, "MAX_NUM_ORDERS").field("maxNumOrders", instrument.maxOpenOrders()).endObject();
        begin(json, "TRAILING_DELTA")
            .field("minTrailingAboveDelta", OrderParams.MIN_TRAILING_DELTA)
            .field("maxTrailingAboveDelta", OrderParams.MAX_TRAILING_DELTA)
            .field("minTrailingBelowDelta", OrderParams.MIN_TRAILING_DELTA)
            .field("maxTrailingBelowDelta", OrderParams.MAX_TRAILING_DELTA).endObject();
        if (0 != instrument.priceBandBps())
        {
            begin(json, "PERCENT_PRICE")
                .field("multiplierUp", multiplierUp(instrument))
                .field("multiplierDown", multiplierDown(instrument))
                .field("avgPriceMins", 0).endObject();
        }
        final OrderLimits limits = data.orderLimits(instrument.instrumentId());
        counts(json, "", limits);
        count(json, "MAX_NUM_ORDER_AMENDS", "maxNumOrderAmends", limits.maxAmendments());
        json.endArray();
    }

    /** The limits that exist both for a market and for the whole exchange. */
    private static void counts(final JsonWriter json, final String prefix, final OrderLimits limits)
    {
        count(json, prefix + "MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders", limits.maxAlgoOrders());
        count(json, prefix + "MAX_NUM_ICEBERG_ORDERS", "maxNumIcebergOrders", limits.maxIcebergOrders());
        count(json, prefix + "MAX_NUM_ORDER_LISTS", "maxNumOrderLists", limits.maxOrderLists());
    }

    /** A limit of 0 is not enforced, so it is not listed. */
    private static void count(final JsonWriter json, final String filterType, final String field, final int limit)
    {
        if (0 != limit)
        {
            begin(json, filterType).field(field, limit).endObject();
        }
    }

    /** The upper edge of the price band, as a multiple of the reference price. */
    static String multiplierUp(final Instrument instrument)
    {
        return Decimals.toText(BPS_PER_ONE + instrument.priceBandBps(), BPS_SCALE);
    }

    /** The lower edge of the price band, as a multiple of the reference price. */
    static String multiplierDown(final Instrument instrument)
    {
        return Decimals.toText(BPS_PER_ONE - instrument.priceBandBps(), BPS_SCALE);
    }

    private static JsonWriter begin(final JsonWriter json, final String filterType)
    {
        return json.beginObject().field("filterType", filterType);
    }

    private static String padded(final long mantissa, final int scale)
    {
        return BigDecimal.valueOf(mantissa, scale).setScale(Math.max(scale, MIN_DECIMALS)).toPlainString();
    }
}
