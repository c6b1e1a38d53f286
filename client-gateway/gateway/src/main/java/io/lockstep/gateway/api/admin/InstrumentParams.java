package io.lockstep.gateway.api.admin;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.projection.Asset;
import io.lockstep.projection.OrderState;

import java.math.BigDecimal;

/**
 * Parses the definition of an instrument. It repeats the exchange's validation, because only the gateway's error can
 * name the parameter, its limit and its value. Stateless.
 */
final class InstrumentParams
{
    private static final int MAX_INSTRUMENTS = 4_096;
    private static final int MAX_OPEN_ORDERS = 10_000_000;
    private static final int DEFAULT_MAX_OPEN_ORDERS = 200;
    private static final int MAX_PRICE_BAND_BPS = 10_000;

    private InstrumentParams()
    {
    }

    static InstrumentRequest read(final Params params, final Asset base, final Asset quote)
    {
        if (base.assetId() == quote.assetId())
        {
            throw ApiErrors.invalid("quoteAsset", "must be another asset than the base, not " + quote.code());
        }
        final int priceScale = (int)params.mandatoryLong("priceScale", 0, AdminParams.MAX_SCALE);
        final int quantityScale = (int)params.mandatoryLong("quantityScale", 0, AdminParams.MAX_SCALE);
        final long tickSize = mandatoryStep(params, "tickSize", priceScale);
        final long lotSize = mandatoryStep(params, "lotSize", quantityScale);
        final long minPrice = params.optionalDecimal("minPrice", priceScale, tickSize);
        final long maxPrice = params.mandatoryDecimal("maxPrice", priceScale);
        final long minQuantity = params.optionalDecimal("minQuantity", quantityScale, lotSize);
        final long maxQuantity = params.mandatoryDecimal("maxQuantity", quantityScale);
        final long minNotional = params.mandatoryDecimal("minNotional", quote.scale());
        final long maxNotional = params.mandatoryDecimal("maxNotional", quote.scale());
        final long referencePrice = params.optionalDecimal("referencePrice", priceScale, OrderState.NONE);
        requireSteps("minPrice", minPrice, tickSize, Long.MAX_VALUE, "tickSize", tickSize, priceScale);
        requireSteps("maxPrice", maxPrice, minPrice, Long.MAX_VALUE, "tickSize", tickSize, priceScale);
        requireSteps("minQuantity", minQuantity, lotSize, Long.MAX_VALUE, "lotSize", lotSize, quantityScale);
        requireSteps("maxQuantity", maxQuantity, minQuantity, Long.MAX_VALUE, "lotSize", lotSize, quantityScale);
        requireSteps("maxNotional", maxNotional, Math.max(1, minNotional), Long.MAX_VALUE, null, 1, quote.scale());
        if (OrderState.NONE != referencePrice)
        {
            requireSteps("referencePrice", referencePrice, minPrice, maxPrice, "tickSize", tickSize, priceScale);
        }
        requireWhole("lotSize", "it", BigDecimal.valueOf(lotSize, quantityScale), base);
        requireWhole(
            "tickSize", "tickSize times lotSize",
            BigDecimal.valueOf(tickSize, priceScale).multiply(BigDecimal.valueOf(lotSize, quantityScale)), quote);
        final int makerFeePpm = AdminParams.makerFeePpm(params);
        return new InstrumentRequest()
            .instrumentId((int)params.mandatoryLong("instrumentId", 1, MAX_INSTRUMENTS))
            .symbol(AdminParams.mandatoryCode(params, "symbol"))
            .baseAssetId(base.assetId())
            .quoteAssetId(quote.assetId())
            .priceScale(priceScale)
            .quantityScale(quantityScale)
            .tickSize(tickSize)
            .minPrice(minPrice)
            .maxPrice(maxPrice)
            .lotSize(lotSize)
            .minQuantity(minQuantity)
            .maxQuantity(maxQuantity)
            .minNotional(minNotional)
            .maxNotional(maxNotional)
            .referencePrice(referencePrice)
            .maxOpenOrders((int)params.optionalLong("maxOpenOrders", 1, MAX_OPEN_ORDERS, DEFAULT_MAX_OPEN_ORDERS))
            .makerFeePpm(makerFeePpm)
            .takerFeePpm(AdminParams.takerFeePpm(params, makerFeePpm))
            .priceBandBps((int)params.optionalLong("priceBandBps", 0, MAX_PRICE_BAND_BPS, 0))
            .instrumentStatus(AdminParams.optionalStatus(params));
    }

    private static long mandatoryStep(final Params params, final String name, final int scale)
    {
        final long step = params.mandatoryDecimal(name, scale);
        if (0 == step)
        {
            throw ApiErrors.invalid(name, "must be at least " + Decimals.toText(1, scale) + ", not 0");
        }
        return step;
    }

    private static void requireSteps(
        final String name,
        final long value,
        final long min,
        final long max,
        final String stepName,
        final long step,
        final int scale)
    {
        if (value < min || value > max)
        {
            throw ApiErrors.invalid(
                name, "must be " + Decimals.toText(min, scale) + " to " + Decimals.toText(max, scale) + ", not " +
                Decimals.toText(value, scale));
        }
        if (0 != value % step)
        {
            throw ApiErrors.invalid(
                name, "must be a multiple of " + stepName + ", which is " + Decimals.toText(step, scale) + ", not " +
                Decimals.toText(value, scale));
        }
    }

    /** The smallest fill must move whole minor units of both assets. */
    private static void requireWhole(
        final String name, final String what, final BigDecimal amount, final Asset asset)
    {
        if (amount.stripTrailingZeros().scale() > asset.scale())
        {
            throw ApiErrors.invalid(
                name, what + " must have at most the " + asset.scale() + " decimals of " + asset.code() + ", not " +
                amount.stripTrailingZeros().toPlainString());
        }
    }
}
