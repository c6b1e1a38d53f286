package io.lockstep.gateway.http;

import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.model.FeeRates;
import io.lockstep.projection.Instrument;

/** The rates of an account in one market, as the dialect writes them. There are no other fees, and no discounts. */
final class CommissionJson
{
    private static final int PPM_SCALE = 6;
    private static final FeeRates NONE = new FeeRates(0, 0);

    private CommissionJson()
    {
    }

    /** What the market costs. */
    static JsonText ofMarket(final Instrument instrument, final FeeRates rates)
    {
        final JsonText json = new JsonText().beginObject().field("symbol", instrument.compactSymbol());
        rates(json, "standardCommission", rates, true);
        rates(json, "specialCommission", NONE, true);
        rates(json, "taxCommission", NONE, true);
        return discount(json).endObject();
    }

    /** What an order would cost. */
    static JsonText ofOrder(final FeeRates rates)
    {
        final JsonText json = new JsonText().beginObject();
        rates(json, "standardCommissionForOrder", rates, false);
        rates(json, "specialCommissionForOrder", NONE, false);
        rates(json, "taxCommissionForOrder", NONE, false);
        return discount(json).endObject();
    }

    /** One pair of rates; buyers and sellers pay nothing beside it. */
    static void rates(final JsonText json, final String name, final FeeRates rates, final boolean hasSides)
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

    private static JsonText discount(final JsonText json)
    {
        return json.name("discount").beginObject()
            .field("enabledForAccount", false)
            .field("enabledForSymbol", false)
            .field("discountAsset", (String)null)
            .field("discount", 0, PPM_SCALE)
            .endObject();
    }
}
