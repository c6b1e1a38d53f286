package io.lockstep.core.reference;

import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;

import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * Assets, instruments and accounts.
 */
final class ModelCatalog
{
    final Map<Integer, Asset> assets = new TreeMap<>();
    final Map<Integer, ModelInstrument> instruments = new TreeMap<>();
    final Map<Long, ModelAccount> accounts = new TreeMap<>();
    /** By instrument id, and 0 for those without their own; only the limits that are set. 0 is unlimited. */
    final Map<Integer, Integer> fillLimits = new TreeMap<>();
    final ModelClosure closure;
    final Limits limits;
    private final ModelLedger ledger;
    private final ModelEvents events;

    ModelCatalog(final Limits limits, final ModelLedger ledger, final ModelClosure closure, final ModelEvents events)
    {
        this.closure = closure;
        this.limits = limits;
        this.ledger = ledger;
        this.events = events;
    }

    Answer create(final Asset asset)
    {
        if (asset.equals(assets.get(asset.assetId())))
        {
            return Answer.duplicate();
        }
        Refused.when(
            asset.assetId() < 1 || asset.assetId() > limits.maxAssets || asset.scale() < 0 ||
            asset.scale() > limits.maxScale || !asset.code().isValid(), RejectCode.INVALID_REFERENCE_DATA);
        Refused.when(
            assets.values().stream().anyMatch(
                other -> other.assetId() == asset.assetId() || other.code().equals(asset.code())),
            RejectCode.ALREADY_EXISTS);
        assets.put(asset.assetId(), asset);
        events.assetCreated(asset);
        return Answer.done();
    }

    Answer create(final InstrumentDefinition definition)
    {
        final ModelInstrument before = instruments.get(definition.instrumentId());
        if (null != before && before.definition.equals(definition))
        {
            return Answer.duplicate();
        }
        Refused.when(
            definition.instrumentId() < 1 || definition.instrumentId() > limits.maxInstruments ||
            !definition.symbol().isValid() || null == definition.status(), RejectCode.INVALID_REFERENCE_DATA);
        Refused.when(
            !assets.containsKey(definition.baseAssetId()) || !assets.containsKey(definition.quoteAssetId()),
            RejectCode.UNKNOWN_ASSET);
        Refused.when(
            instruments.values().stream().map(other -> other.definition).anyMatch(
                other -> other.instrumentId() == definition.instrumentId() ||
                    name(other).equals(name(definition))),
            RejectCode.ALREADY_EXISTS);
        final ModelInstrument instrument = validated(definition);
        Refused.when(!ledger.hasRoomFor(2), RejectCode.BUSY);
        ledger.open(limits.revenueAccountId, definition.baseAssetId());
        ledger.open(limits.revenueAccountId, definition.quoteAssetId());
        instruments.put(definition.instrumentId(), instrument);
        events.instrumentCreated(instrument);
        return Answer.done();
    }

    private String name(final InstrumentDefinition definition)
    {
        final String symbol = definition.symbol().toString();
        return limits.featureLevel >= 8 ? symbol.replace("_", "") : symbol;
    }

    /** An instrument without orders that has these rules, if they are valid. */
    ModelInstrument validated(final InstrumentDefinition definition)
    {
        Refused.when(!isConsistent(definition), RejectCode.INVALID_REFERENCE_DATA);
        final BigInteger quotePerTickLot = scaled(
            BigInteger.valueOf(definition.tickSize()).multiply(BigInteger.valueOf(definition.lotSize())),
            assets.get(definition.quoteAssetId()).scale() - definition.priceScale() - definition.quantityScale());
        final BigInteger basePerLot = scaled(
            BigInteger.valueOf(definition.lotSize()),
            assets.get(definition.baseAssetId()).scale() - definition.quantityScale());
        Refused.when(0 == quotePerTickLot.signum() || 0 == basePerLot.signum(), RejectCode.INVALID_REFERENCE_DATA);
        return new ModelInstrument(definition, quotePerTickLot.longValueExact(), basePerLot.longValueExact());
    }

    private boolean isConsistent(final InstrumentDefinition d)
    {
        return d.baseAssetId() != d.quoteAssetId() &&
            d.priceScale() >= 0 && d.priceScale() <= limits.maxScale &&
            d.quantityScale() >= 0 && d.quantityScale() <= limits.maxScale &&
            areSteps(d.tickSize(), d.minPrice(), d.maxPrice()) &&
            areSteps(d.lotSize(), d.minQuantity(), d.maxQuantity()) &&
            d.minNotional() >= 0 && d.maxNotional() >= 1 && d.maxNotional() >= d.minNotional() &&
            isReference(d) &&
            d.maxOpenOrders() >= 1 && d.maxOpenOrders() <= limits.maxOpenOrdersPerAccountAndInstrument &&
            new ModelFees.Rates(d.makerFeePpm(), d.takerFeePpm()).areValid(limits) &&
            d.priceBandBps() >= 0 && d.priceBandBps() <= limits.maxPriceBandBps;
    }

    private static boolean areSteps(final long step, final long least, final long most)
    {
        return step > 0 && least > 0 && most >= least && 0 == least % step && 0 == most % step;
    }

    private static boolean isReference(final InstrumentDefinition d)
    {
        return Quantities.NULL_VALUE == d.referencePrice() ||
            (d.referencePrice() >= d.minPrice() && d.referencePrice() <= d.maxPrice() &&
                0 == d.referencePrice() % d.tickSize());
    }

    /** Times a power of ten: zero when that is no whole number or does not fit. */
    private static BigInteger scaled(final BigInteger value, final int exponent)
    {
        final BigInteger power = BigInteger.TEN.pow(Math.abs(exponent));
        final BigInteger scaled;
        if (exponent >= 0)
        {
            scaled = value.multiply(power);
        }
        else
        {
            scaled = 0 == value.mod(power).signum() ? value.divide(power) : BigInteger.ZERO;
        }
        return scaled.bitLength() < Long.SIZE ? scaled : BigInteger.ZERO;
    }

    Answer createAccount(final long accountId, final int feeGroupId)
    {
        final ModelAccount before = accounts.get(accountId);
        if (null != before && before.feeGroupId == feeGroupId && accountId != limits.revenueAccountId)
        {
            return Answer.duplicate();
        }
        Refused.when(null != before, RejectCode.ALREADY_EXISTS);
        Refused.when(accountId < 1 || accountId > limits.maxId || feeGroupId < 0, RejectCode.INVALID_REFERENCE_DATA);
        closure.checkOperator();
        Refused.when(accounts.size() >= limits.maxAccounts, RejectCode.BUSY);
        final ModelAccount account = new ModelAccount(accountId, feeGroupId);
        accounts.put(accountId, account);
        events.accountCreated(account);
        return Answer.done();
    }

    ModelAccount account(final long accountId)
    {
        final ModelAccount account = accounts.get(accountId);
        Refused.when(null == account, RejectCode.UNKNOWN_ACCOUNT);
        return account;
    }

    /** One that may trade. */
    ModelAccount tradingAccount(final long accountId)
    {
        Refused.when(accountId == limits.revenueAccountId, RejectCode.UNKNOWN_ACCOUNT);
        return account(accountId);
    }

    ModelInstrument instrument(final int instrumentId)
    {
        final ModelInstrument instrument = instruments.get(instrumentId);
        Refused.when(null == instrument, RejectCode.UNKNOWN_INSTRUMENT);
        return instrument;
    }
}
