package io.lockstep.core.instrument;

import io.lockstep.core.types.Code16;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Assets and instruments by id, and fee rates.
 */
public final class ReferenceData
{
    private final FeeTable fees = new FeeTable(ExchangeLimits.MAX_FEE_RATES);
    private Asset[] assets = new Asset[8];
    private Instrument[] instruments = new Instrument[8];
    private int assetIdLimit = 1;
    private int instrumentIdLimit = 1;
    private int assetCount;
    private int instrumentCount;

    public int assetCount()
    {
        return assetCount;
    }

    public int instrumentCount()
    {
        return instrumentCount;
    }

    /** Returns the asset, or null for any unknown id. */
    public Asset asset(final int assetId)
    {
        return assetId > 0 && assetId < assets.length ? assets[assetId] : null;
    }

    /** Returns the instrument, or null for any unknown id. */
    public Instrument instrument(final int instrumentId)
    {
        return instrumentId > 0 && instrumentId < instruments.length ? instruments[instrumentId] : null;
    }

    /** Returns the instrument with this {@link Code16}, or else one that differs only in underscores, or null. */
    public Instrument instrumentBySymbol(final long word0, final long word1)
    {
        if (!Code16.isValid(word0, word1))
        {
            return null;
        }
        Instrument similar = null;
        for (int instrumentId = 1; instrumentId < instrumentIdLimit(); instrumentId++)
        {
            final Instrument candidate = instrument(instrumentId);
            final Code16 symbol = null == candidate ? null : candidate.definition().symbol();
            if (null != symbol && symbol.equalsIgnoringUnderscores(word0, word1))
            {
                if (word0 == symbol.word0() && word1 == symbol.word1())
                {
                    return candidate;
                }
                similar = candidate;
            }
        }
        return similar;
    }

    /** Returns an instrument that must exist, without a range check. */
    public Instrument knownInstrument(final int instrumentId)
    {
        return instruments[instrumentId];
    }

    /** Returns one more than the highest asset id. */
    public int assetIdLimit()
    {
        return assetIdLimit;
    }

    /** Returns one more than the highest instrument id. */
    public int instrumentIdLimit()
    {
        return instrumentIdLimit;
    }

    /** Returns NONE, or the reason why the asset cannot be created. */
    public RejectCode checkAsset(final Asset asset)
    {
        final int assetId = asset.assetId();
        if (assetId < 1 || assetId > ExchangeLimits.MAX_ASSETS || asset.scale() < 0 ||
            asset.scale() > ExchangeLimits.MAX_SCALE || !asset.code().isValid())
        {
            return RejectCode.INVALID_REFERENCE_DATA;
        }
        if (null != asset(assetId))
        {
            return RejectCode.ALREADY_EXISTS;
        }
        for (final Asset other : assets)
        {
            if (null != other && other.code().equals(asset.code()))
            {
                return RejectCode.ALREADY_EXISTS;
            }
        }
        return RejectCode.NONE;
    }

    /** Adds an asset that {@link #checkAsset} accepted. */
    public void add(final Asset asset)
    {
        assetCount++;
        if (asset.assetId() >= assets.length)
        {
            assets = Arrays.copyOf(assets, Math.max(asset.assetId() + 1, assets.length * 2));
        }
        assets[asset.assetId()] = asset;
        assetIdLimit = Math.max(assetIdLimit, asset.assetId() + 1);
    }

    /**
     * Returns NONE, or the reason why the instrument cannot be created.
     *
     * @param ignoresUnderscores whether symbols that differ only in underscores count as the same.
     */
    public RejectCode checkInstrument(final InstrumentDefinition definition, final boolean ignoresUnderscores)
    {
        final int instrumentId = definition.instrumentId();
        if (instrumentId < 1 || instrumentId > ExchangeLimits.MAX_INSTRUMENTS || !definition.symbol().isValid() ||
            null == definition.status())
        {
            return RejectCode.INVALID_REFERENCE_DATA;
        }
        if (null == asset(definition.baseAssetId()) || null == asset(definition.quoteAssetId()))
        {
            return RejectCode.UNKNOWN_ASSET;
        }
        if (null != instrument(instrumentId) || isSymbolTaken(definition.symbol(), ignoresUnderscores))
        {
            return RejectCode.ALREADY_EXISTS;
        }
        return checkRules(definition);
    }

    /** Returns NONE, or INVALID_REFERENCE_DATA if the trading rules contradict each other or the assets' scales. */
    public RejectCode checkRules(final InstrumentDefinition definition)
    {
        return isConsistent(definition) && quotePerTickLot(definition) > 0 && basePerLot(definition) > 0 ?
            RejectCode.NONE : RejectCode.INVALID_REFERENCE_DATA;
    }

    /** Adds an instrument that {@link #checkInstrument} accepted. */
    public Instrument add(final InstrumentDefinition definition)
    {
        instrumentCount++;
        final int instrumentId = definition.instrumentId();
        if (instrumentId >= instruments.length)
        {
            instruments = Arrays.copyOf(instruments, Math.max(instrumentId + 1, instruments.length * 2));
        }
        final Instrument instrument =
            new Instrument(definition, quotePerTickLot(definition), basePerLot(definition));
        instruments[instrumentId] = instrument;
        instrumentIdLimit = Math.max(instrumentIdLimit, instrumentId + 1);
        return instrument;
    }

    /** Gives an instrument trading rules that {@link #checkRules} accepted. The caller converts its open orders. */
    public void redefine(final InstrumentDefinition definition)
    {
        instruments[definition.instrumentId()].define(definition, quotePerTickLot(definition), basePerLot(definition));
    }

    public FeeTable fees()
    {
        return fees;
    }

    /**
     * Sets fee rates. Group 0 stands for the instrument's own rates; other groups may use {@link FeeTable#EVERYWHERE}.
     */
    public void setFees(final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        if (0 == feeGroupId)
        {
            instrument(instrumentId).fees(makerFeePpm, takerFeePpm);
        }
        else
        {
            fees.set(feeGroupId, instrumentId, makerFeePpm, takerFeePpm);
        }
    }

    private boolean isSymbolTaken(final Code16 symbol, final boolean ignoresUnderscores)
    {
        for (final Instrument other : instruments)
        {
            if (null != other && (ignoresUnderscores ?
                other.definition().symbol().equalsIgnoringUnderscores(symbol) :
                other.definition().symbol().equals(symbol)))
            {
                return true;
            }
        }
        return false;
    }

    private static boolean isConsistent(final InstrumentDefinition d)
    {
        return d.baseAssetId() != d.quoteAssetId() &&
            d.priceScale() >= 0 && d.priceScale() <= ExchangeLimits.MAX_SCALE &&
            d.quantityScale() >= 0 && d.quantityScale() <= ExchangeLimits.MAX_SCALE &&
            areSteps(d.tickSize(), d.minPrice(), d.maxPrice()) &&
            areSteps(d.lotSize(), d.minQuantity(), d.maxQuantity()) &&
            d.minNotional() >= 0 && d.maxNotional() >= Math.max(1, d.minNotional()) &&
            (NULL_VALUE == d.referencePrice() ||
                (d.referencePrice() >= d.minPrice() && d.referencePrice() <= d.maxPrice() &&
                    d.referencePrice() % d.tickSize() == 0)) &&
            d.maxOpenOrders() >= 1 &&
            d.maxOpenOrders() <= ExchangeLimits.MAX_OPEN_ORDERS_PER_ACCOUNT_AND_INSTRUMENT &&
            FeeTable.areRates(d.makerFeePpm(), d.takerFeePpm()) &&
            d.priceBandBps() >= 0 && d.priceBandBps() <= ExchangeLimits.MAX_PRICE_BAND_BPS;
    }

    private static boolean areSteps(final long step, final long min, final long max)
    {
        return step > 0 && min > 0 && max >= min && min % step == 0 && max % step == 0;
    }

    /**
     * Returns tick × lot × 10^(quoteScale − priceScale − quantityScale). Returns 0 if the result is not a positive
     * whole number that fits in a long.
     */
    private long quotePerTickLot(final InstrumentDefinition d)
    {
        final long product = Quantities.multiply(d.tickSize(), d.lotSize());
        if (product < 0)
        {
            return 0;
        }
        return scaled(product, asset(d.quoteAssetId()).scale() - d.priceScale() - d.quantityScale());
    }

    private long basePerLot(final InstrumentDefinition d)
    {
        return scaled(d.lotSize(), asset(d.baseAssetId()).scale() - d.quantityScale());
    }

    private static long scaled(final long value, final int exponent)
    {
        long scaled = value;
        for (int i = exponent; i > 0 && scaled > 0; i--)
        {
            scaled = Quantities.multiply(scaled, 10);
        }
        for (int i = exponent; i < 0; i++)
        {
            if (scaled % 10 != 0)
            {
                return 0;
            }
            scaled /= 10;
        }
        return Math.max(0, scaled);
    }
}
