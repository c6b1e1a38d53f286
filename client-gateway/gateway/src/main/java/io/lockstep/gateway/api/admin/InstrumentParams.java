package io.lockstep.gateway.api.admin;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.client.InstrumentUpdateRequest;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Parses the definition of an instrument, and changes to it. It repeats the exchange's validation, because only the
 * gateway's error can name the parameter, its limit and its value. Stateless.
 */
final class InstrumentParams
{
    private static final int MAX_INSTRUMENTS = 4_096;
    private static final int MAX_OPEN_ORDERS = 10_000_000;
    private static final int DEFAULT_MAX_OPEN_ORDERS = 200;
    private static final int MAX_PRICE_BAND_BPS = 10_000;
    private static final List<String> RULES = List.of(
        "tickSize", "minPrice", "maxPrice", "lotSize", "minQuantity", "maxQuantity", "minNotional", "maxNotional",
        "maxOpenOrders", "priceBandBps");

    /**
     * @param rules null if no rule is given.
     * @param referencePrice {@link OrderInfo#NONE} if it is not given.
     */
    record Update(InstrumentUpdateRequest rules, long referencePrice)
    {
    }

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
        final long referencePrice = params.optionalDecimal("referencePrice", priceScale, OrderInfo.NONE);
        requireRange("Price", minPrice, maxPrice, "tickSize", tickSize, priceScale);
        requireRange("Quantity", minQuantity, maxQuantity, "lotSize", lotSize, quantityScale);
        requireSteps("maxNotional", maxNotional, Math.max(1, minNotional), Long.MAX_VALUE, null, 1, quote.scale());
        if (OrderInfo.NONE != referencePrice)
        {
            requireSteps("referencePrice", referencePrice, minPrice, maxPrice, "tickSize", tickSize, priceScale);
        }
        requireWholeFill(
            BigDecimal.valueOf(tickSize, priceScale), BigDecimal.valueOf(lotSize, quantityScale), base, quote);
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

    /**
     * Reads all remaining parameters. They are validated together with the instrument's present rules, but only the
     * given ones are sent, so that a concurrent change of another rule is not undone.
     */
    static Update readUpdate(final Params params, final Instrument old)
    {
        final InstrumentUpdateRequest update = new InstrumentUpdateRequest().instrumentId(old.instrumentId());
        final int priceScale = old.priceScale();
        final int quantityScale = old.quantityScale();
        final int quoteScale = old.quote().scale();
        final long tickSize = step(params, "tickSize", priceScale, old.tickSize(), update::tickSize);
        final long lotSize = step(params, "lotSize", quantityScale, old.lotSize(), update::lotSize);
        final long minPrice =
            limit(params, "minPrice", priceScale, roundUp(old.minPrice(), tickSize), update::minPrice);
        final long maxPrice =
            limit(params, "maxPrice", priceScale, old.maxPrice() / tickSize * tickSize, update::maxPrice);
        requireRange("Price", minPrice, maxPrice, "tickSize", tickSize, priceScale);
        final long referencePrice =
            params.has("referencePrice") ? params.mandatoryDecimal("referencePrice", priceScale) : OrderInfo.NONE;
        if (OrderInfo.NONE != referencePrice)
        {
            requireSteps("referencePrice", referencePrice, minPrice, maxPrice, "tickSize", tickSize, priceScale);
        }
        requireRange(
            "Quantity",
            limit(params, "minQuantity", quantityScale, roundUp(old.minQuantity(), lotSize), update::minQuantity),
            limit(params, "maxQuantity", quantityScale, old.maxQuantity() / lotSize * lotSize, update::maxQuantity),
            "lotSize", lotSize, quantityScale);
        final long minNotional = limit(params, "minNotional", quoteScale, old.minNotional(), update::minNotional);
        final long maxNotional = limit(params, "maxNotional", quoteScale, old.maxNotional(), update::maxNotional);
        requireSteps("maxNotional", maxNotional, Math.max(1, minNotional), Long.MAX_VALUE, null, 1, quoteScale);
        requireWholeFill(
            BigDecimal.valueOf(tickSize, priceScale), BigDecimal.valueOf(lotSize, quantityScale), old.base(),
            old.quote());
        if (params.has("maxOpenOrders"))
        {
            update.maxOpenOrders((int)params.mandatoryLong("maxOpenOrders", 1, MAX_OPEN_ORDERS));
        }
        if (params.has("priceBandBps"))
        {
            update.priceBandBps((int)params.mandatoryLong("priceBandBps", 0, MAX_PRICE_BAND_BPS));
        }

        params.requireAllRead();
        final boolean hasRules = RULES.stream().anyMatch(params::has);
        if (!hasRules && OrderInfo.NONE == referencePrice)
        {
            throw ApiErrors.invalid(
                "tickSize", "send at least one of " + String.join(", ", RULES) + ", referencePrice");
        }
        return new Update(hasRules ? update : null, referencePrice);
    }

    private static long step(
        final Params params, final String name, final int scale, final long present, final LongConsumer change)
    {
        if (params.has(name))
        {
            mandatoryStep(params, name, scale);
        }
        return limit(params, name, scale, present, change);
    }

    private static long limit(
        final Params params, final String name, final int scale, final long present, final LongConsumer change)
    {
        if (!params.has(name))
        {
            return present;
        }

        final long value = params.mandatoryDecimal(name, scale);
        change.accept(value);
        return value;
    }

    private static long roundUp(final long value, final long step)
    {
        return value + Math.floorMod(-value, step);
    }

    private static void requireRange(
        final String of, final long min, final long max, final String stepName, final long step, final int scale)
    {
        requireSteps("min" + of, min, step, Long.MAX_VALUE, stepName, step, scale);
        requireSteps("max" + of, max, min, Long.MAX_VALUE, stepName, step, scale);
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
    private static void requireWholeFill(
        final BigDecimal tickSize, final BigDecimal lotSize, final Asset base, final Asset quote)
    {
        requireWhole("lotSize", "it", lotSize, base);
        requireWhole("tickSize", "tickSize times lotSize", tickSize.multiply(lotSize), quote);
    }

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
