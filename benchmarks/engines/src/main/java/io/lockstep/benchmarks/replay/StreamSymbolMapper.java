package io.lockstep.benchmarks.replay;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.RejectCode;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Maps a stream's currencies and symbols exactly to Lockstep assets and instruments: one lot is {@code baseScaleK}
 * minor base units, and costs {@code quoteScaleK} minor quote units per price step.
 */
final class StreamSymbolMapper implements ReplayMarket
{
    private static final int ASSET_SCALE = 18;

    private final CommandStream stream;
    private final Map<Integer, Integer> assetByCurrency = new TreeMap<>();
    private final Map<Integer, Integer> symbolById = new HashMap<>();
    private final int[] priceScales;

    /** @throws BadInputException if a symbol cannot be represented as an instrument. */
    StreamSymbolMapper(final CommandStream stream)
    {
        this.stream = stream;
        priceScales = new int[stream.symbolCount()];
        if (stream.symbolCount() > ExchangeLimits.MAX_INSTRUMENTS)
        {
            throw stream.badHeader("number of symbols",
                "the core has room for " + ExchangeLimits.MAX_INSTRUMENTS + " instruments", stream.symbolCount());
        }
        for (int symbol = 0; symbol < stream.symbolCount(); symbol++)
        {
            symbolById.put(stream.symbolId(symbol), symbol);
            addCurrency(stream.baseCurrency(symbol));
            addCurrency(stream.quoteCurrency(symbol));
            priceScales[symbol] = priceScale(symbol);
        }
        for (int command = 0; command < stream.commandCount(); command++)
        {
            if (CommandStream.BALANCE_ADJUSTMENT == stream.type(command))
            {
                addCurrency(stream.symbolOrCurrency(command));
            }
        }
        if (assetByCurrency.size() > ExchangeLimits.MAX_ASSETS)
        {
            throw stream.badHeader("currencies", "the core has room for " + ExchangeLimits.MAX_ASSETS + " assets",
                assetByCurrency.size());
        }
    }

    private void addCurrency(final int currency)
    {
        assetByCurrency.putIfAbsent(currency, assetByCurrency.size() + 1);
    }

    /** Returns the smallest price scale (number of decimals) at which one price step is an integer. */
    private int priceScale(final int symbol)
    {
        final long baseScaleK = stream.baseScaleK(symbol);
        long tick = stream.quoteScaleK(symbol);
        int scale = 0;
        while (tick % baseScaleK != 0)
        {
            if (scale == ExchangeLimits.MAX_SCALE || tick > Long.MAX_VALUE / 10)
            {
                throw stream.badSymbol(symbol, "baseScaleK", "must divide quoteScaleK times a power of ten, so that " +
                    "one lot at one step costs a whole amount", baseScaleK);
            }
            tick *= 10;
            scale++;
        }
        return scale;
    }

    /** Returns the symbol's index, or -1 for an unknown id. */
    int symbol(final int symbolId)
    {
        return symbolById.getOrDefault(symbolId, -1);
    }

    /** Returns the symbol indexes by ascending symbol id. */
    Iterable<Integer> symbolsById()
    {
        return new TreeMap<>(symbolById).values();
    }

    int assetId(final int currency)
    {
        return assetByCurrency.get(currency);
    }

    Map<Integer, Integer> currencyByAsset()
    {
        final Map<Integer, Integer> currencyByAsset = new TreeMap<>();
        assetByCurrency.forEach((currency, assetId) -> currencyByAsset.put(assetId, currency));
        return currencyByAsset;
    }

    int instrumentId(final int symbol)
    {
        return symbol + 1;
    }

    /** Returns the mantissa of one price step. */
    long tickSize(final int symbol)
    {
        long tick = stream.quoteScaleK(symbol);
        for (int i = 0; i < priceScales[symbol]; i++)
        {
            tick *= 10;
        }
        return tick / stream.baseScaleK(symbol);
    }

    /** Returns the mantissa of one lot. */
    long lotSize(final int symbol)
    {
        return stream.baseScaleK(symbol);
    }

    @Override
    public void open(final ExchangeStateMachine machine, final InstrumentRules rules)
    {
        machine.advanceTime(PreparedCommands.OPENING_TIME_NS);
        CoreStarter.start(machine, 1);
        assetByCurrency.forEach((currency, assetId) ->
            machine.createAsset(new Asset(assetId, ASSET_SCALE, Code16.of("C" + assetId))));
        for (int symbol = 0; symbol < stream.symbolCount(); symbol++)
        {
            final RejectCode code = machine.createInstrument(instrument(symbol, rules)).code();
            if (RejectCode.NONE != code)
            {
                throw stream.badSymbol(symbol, "scales", "must make an instrument of the core", code);
            }
        }
    }

    private InstrumentDefinition instrument(final int symbol, final InstrumentRules rules)
    {
        final long tick = tickSize(symbol);
        final long lot = lotSize(symbol);
        return new InstrumentDefinition(
            instrumentId(symbol), Code16.of("S" + instrumentId(symbol)),
            assetId(stream.baseCurrency(symbol)), assetId(stream.quoteCurrency(symbol)),
            priceScales[symbol], ASSET_SCALE,
            tick, tick, Long.MAX_VALUE / tick * tick, lot, lot, Long.MAX_VALUE / lot * lot,
            rules.minNotional, Long.MAX_VALUE, NULL_VALUE,
            ExchangeLimits.MAX_OPEN_ORDERS_PER_ACCOUNT_AND_INSTRUMENT,
            rules.makerFeePpm, rules.takerFeePpm, rules.priceBandBps, InstrumentStatus.TRADING);
    }
}
