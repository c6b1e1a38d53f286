package io.lockstep.projection;

import io.lockstep.sbe.FillLimit;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.OrderLimitsChangedDecoder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** All assets and instruments. Immutable: each change returns a new instance, so any thread may read it. */
public final class ReferenceData
{
    public static final ReferenceData EMPTY =
        new ReferenceData(Map.of(), Map.of(), Map.of(), Map.of(), ClosureReason.NONE);

    /** The instrument id of a reserved name: it refers to no instrument, and no instrument may take it. */
    private static final int WITHHELD = 0;

    private final Map<Integer, Asset> assets;
    private final Map<Integer, Instrument> instruments;
    private final Map<String, Integer> instrumentIds;
    private final Map<Integer, OrderLimits> orderLimits;
    private final ClosureReason closure;
    private final Map<String, Asset> assetsByCode = new HashMap<>();

    private ReferenceData(
        final Map<Integer, Asset> assets,
        final Map<Integer, Instrument> instruments,
        final Map<String, Integer> instrumentIds,
        final Map<Integer, OrderLimits> orderLimits,
        final ClosureReason closure)
    {
        this.assets = assets;
        this.instruments = instruments;
        this.instrumentIds = instrumentIds;
        this.orderLimits = orderLimits;
        this.closure = closure;
        assets.values().forEach((asset) -> assetsByCode.put(asset.code(), asset));
    }

    /** Restores saved reference data with its assigned symbols; see {@link #instrumentIdsByName()}. */
    public static ReferenceData of(
        final Collection<Asset> assets, final Collection<Instrument> instruments, final Map<String, Integer> names)
    {
        final Map<Integer, Asset> assetsById = new TreeMap<>();
        assets.forEach((asset) -> assetsById.put(asset.assetId(), asset));
        final Map<Integer, Instrument> instrumentsById = new TreeMap<>();
        instruments.forEach((instrument) -> instrumentsById.put(instrument.instrumentId(), instrument));
        return new ReferenceData(assetsById, instrumentsById, new HashMap<>(names), Map.of(), ClosureReason.NONE);
    }

    /** Maps every symbol, full or compact, to its instrument. On a clash, the mapping depends on creation order. */
    public Map<String, Integer> instrumentIdsByName()
    {
        return Collections.unmodifiableMap(instrumentIds);
    }

    public ReferenceData with(final AssetCreatedDecoder event)
    {
        return with(new Asset(event.assetId(), event.code(), event.scale()));
    }

    public ReferenceData with(final InstrumentCreatedDecoder event)
    {
        return with(new Instrument(
            event.instrumentId(), event.symbol(), asset(event.baseAssetId()), asset(event.quoteAssetId()),
            event.priceScale(), event.quantityScale(), event.tickSize(), event.minPrice(), event.maxPrice(),
            event.lotSize(), event.minQuantity(), event.maxQuantity(), event.minNotional(), event.maxNotional(),
            event.maxOpenOrders(), event.makerFeePpm(), event.takerFeePpm(), event.priceBandBps(),
            event.instrumentStatus(), null));
    }

    public ReferenceData with(final InstrumentUpdatedDecoder event)
    {
        return with(instrument(event.instrumentId()).with(event));
    }

    public ReferenceData with(final InstrumentStatusChangedDecoder event)
    {
        return with(instrument(event.instrumentId()).with(event.instrumentStatus()));
    }

    /**
     * Applies a fee change. Only a change of fee group 0 affects an instrument, because that group stands for the
     * instrument's own rates.
     */
    public ReferenceData with(final FeesChangedDecoder event)
    {
        return 0 != event.feeGroupId() ? this :
            with(instrument(event.instrumentId()).with(event.makerFeePpm(), event.takerFeePpm()));
    }

    public ReferenceData with(final OrderLimitsChangedDecoder event)
    {
        final int instrumentId =
            OrderLimitsChangedDecoder.instrumentIdNullValue() == event.instrumentId() ? 0 : event.instrumentId();
        if (OrderLimitsChangedDecoder.maxFillsNullValue() != event.maxFills())
        {
            return withMaxFills(instrumentId, event.maxFills());
        }
        return with(instrumentId, new OrderLimits(
            event.maxOrders(), event.maxAlgoOrders(), event.maxIcebergOrders(), event.maxOrderLists(),
            event.maxAmendments(), orderLimits(instrumentId).maxFills()));
    }

    /** Sets an instrument's limit on the fills of one order, or with id 0 the exchange-wide one. */
    public ReferenceData withMaxFills(final int instrumentId, final int maxFills)
    {
        return with(instrumentId, orderLimits(instrumentId).withMaxFills(maxFills));
    }

    /** Returns the limit on the fills of one order that applies in an instrument; 0 is unlimited. */
    public int maxFills(final int instrumentId)
    {
        final int own = orderLimits(instrumentId).maxFills();
        return FillLimit.EXCHANGE_WIDE == own ? Math.max(FillLimit.UNLIMITED, orderLimits(0).maxFills()) : own;
    }

    /** Sets the limits of an instrument, or with id 0 those over all instruments. */
    public ReferenceData with(final int instrumentId, final OrderLimits limits)
    {
        final Map<Integer, OrderLimits> more = new TreeMap<>(orderLimits);
        more.put(instrumentId, limits);
        more.remove(instrumentId, OrderLimits.NONE);
        return new ReferenceData(assets, instruments, instrumentIds, more, closure);
    }

    /** Returns the limits of an instrument, or for id 0 those over all instruments. Never null. */
    public OrderLimits orderLimits(final int instrumentId)
    {
        return orderLimits.getOrDefault(instrumentId, OrderLimits.NONE);
    }

    /** The limits that are set, sorted by instrument id. */
    public Map<Integer, OrderLimits> orderLimitsByInstrument()
    {
        return Collections.unmodifiableMap(orderLimits);
    }

    public ReferenceData with(final ClosureReason reason)
    {
        return new ReferenceData(assets, instruments, instrumentIds, orderLimits, reason);
    }

    /** NONE while the exchange is open. */
    public ClosureReason closure()
    {
        return closure;
    }

    public ReferenceData with(final Asset asset)
    {
        final Map<Integer, Asset> more = new TreeMap<>(assets);
        more.put(asset.assetId(), asset);
        return new ReferenceData(more, instruments, instrumentIds, orderLimits, closure);
    }

    /**
     * Adds an instrument, or replaces the one with the same id. A symbol stays with the first instrument that had it,
     * so that the symbol never starts to refer to another market.
     */
    public ReferenceData with(final Instrument instrument)
    {
        final Map<Integer, Instrument> more = new TreeMap<>(instruments);
        if (instruments.containsKey(instrument.instrumentId()))
        {
            more.put(instrument.instrumentId(), instrument);
            return new ReferenceData(assets, more, instrumentIds, orderLimits, closure);
        }
        final Map<String, Integer> names = new HashMap<>(instrumentIds);
        String name = instrument.compactSymbol();
        if (name.isEmpty() || names.containsKey(name))
        {
            name = instrument.symbol();
        }
        while (names.containsKey(name))
        {
            name = name + '_' + instrument.instrumentId();
        }
        names.put(name, instrument.instrumentId());
        names.putIfAbsent(instrument.symbol(), instrument.instrumentId());
        more.put(instrument.instrumentId(), instrument.named(name));
        return new ReferenceData(assets, more, names, orderLimits, closure);
    }

    /**
     * The names that two instruments both claim, and that belong to the older one. Such a pair can only be created
     * below feature level 8.
     */
    public Set<String> contestedNames()
    {
        final Set<String> claimed = new HashSet<>();
        final Set<String> contested = new TreeSet<>();
        for (final Instrument instrument : instruments.values())
        {
            final String name = Instrument.compact(instrument.symbol());
            if (!name.isEmpty() && !claimed.add(name))
            {
                contested.add(name);
            }
        }
        // The substitute for a contested name may itself be the symbol of a third instrument.
        instruments.values().forEach((instrument) -> claimed.add(instrument.symbol()));
        for (final Instrument instrument : instruments.values())
        {
            final String substitute = instrument.symbol() + '_' + instrument.instrumentId();
            if (contested.contains(instrument.symbol()) && claimed.contains(substitute))
            {
                contested.add(substitute);
            }
        }
        return contested;
    }

    /**
     * Withholds the contested names, for when the instruments' order of creation is unknown. A guess could route orders
     * to a different market than other gateways do.
     */
    public ReferenceData withoutContestedNames()
    {
        final Map<String, Integer> names = new HashMap<>();
        contestedNames().forEach((name) -> names.put(name, WITHHELD));
        if (names.isEmpty())
        {
            return this;
        }

        ReferenceData renamed = new ReferenceData(assets, Map.of(), names, orderLimits, closure);
        for (final Instrument instrument : instruments.values())
        {
            renamed = renamed.with(instrument.named(null));
        }
        return renamed;
    }

    /** Returns null for an unknown asset. */
    public Asset asset(final int assetId)
    {
        return assets.get(assetId);
    }

    /** Returns null for an unknown asset. */
    public Asset asset(final String code)
    {
        return assetsByCode.get(code);
    }

    /** Returns null for an unknown instrument. */
    public Instrument instrument(final int instrumentId)
    {
        return instruments.get(instrumentId);
    }

    /** Accepts a symbol as created (BTC_USDT) or compact (BTCUSDT). Returns null for an unknown instrument. */
    public Instrument instrument(final String symbol)
    {
        final Integer exact = instrumentIds.get(symbol);
        final Integer instrumentId = null != exact ? exact : instrumentIds.get(Instrument.compact(symbol));
        return null == instrumentId ? null : instruments.get(instrumentId);
    }

    /** All assets, sorted by id. */
    public Collection<Asset> assets()
    {
        return Collections.unmodifiableCollection(assets.values());
    }

    /** All instruments, sorted by id. */
    public Collection<Instrument> instruments()
    {
        return new ArrayList<>(instruments.values());
    }
}
