package io.lockstep.gateway.api.order;

import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.FeeRates;
import io.lockstep.projection.Instrument;

/** Writes an account's fee rates in Binance's format. The exchange has no other fees and no discounts. */
public final class CommissionJsonWriter
{
    private static final int PPM_SCALE = 6;
    private static final FeeRates NONE = new FeeRates(0, 0);

    private CommissionJsonWriter()
    {
    }

    /** The response of {@code account/commission}. */
    public static JsonWriter ofMarket(final Instrument instrument, final FeeRates rates)
    {
        final JsonWriter json = new JsonWriter().beginObject().field("symbol", instrument.compactSymbol());
        rates(json, "standardCommission", rates, true);
        rates(json, "specialCommission", NONE, true);
        rates(json, "taxCommission", NONE, true);
        return discount(json).endObject();
    }

    /** The response of {@code order/test} with {@code computeCommissionRates}. */
    static JsonWriter ofOrder(final FeeRates rates)
    {
        final JsonWriter json = new JsonWriter().beginObject();
        rates(json, "standardCommissionForOrder", rates, false);
        rates(json, "specialCommissionForOrder", NONE, false);
        rates(json, "taxCommissionForOrder", NONE, false);
        return discount(json).endObject();
    }

    /** Writes a maker and a taker rate. Binance's extra buyer and seller rates are always 0. */
    public static void rates(final JsonWriter json, final String name, final FeeRates rates, final boolean hasSides)
    {
        json.name(name).beginObject()
            .field("maker", rates.makerPpm(), PPM_SCALE)
            .field("taker", rates.takerPpm(), PPM_SCALE);
        if (hasSides)
        {
            json.field("buyer", 0, PPM_SCALE).field("seller", 0, PPM_SCALE);
        }
        json.endObject();
    }

    private static JsonWriter discount(final JsonWriter json)
    {
        return json.name("discount").beginObject()
            .field("enabledForAccount", false)
            .field("enabledForSymbol", false)
            .field("discountAsset", (String)null)
            .field("discount", 0, PPM_SCALE)
            .endObject();
    }
}
