package io.lockstep.core.reference;

import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;

import java.util.List;
import java.util.function.Supplier;

import static io.lockstep.core.instrument.InstrumentUpdate.UNCHANGED;
import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Generates changes of rules and prices, halts with their resumes, and new listings of delisted instruments. */
final class MarketChangeGenerator
{
    private final Workload workload;
    private final Chance chance;
    private final OptionsGenerator options;

    MarketChangeGenerator(final Workload workload, final OptionsGenerator options)
    {
        this.options = options;
        this.workload = workload;
        this.chance = workload.chance;
    }

    Command next()
    {
        if (isLevel8() && chance.oneIn(4))
        {
            return chance.oneIn(10) ? secondSpelling(workload.instrument().created) : reprice(workload.instrument());
        }
        final int kind = chance.below(10);
        return kind < 7 ? update(workload.instrument()) : kind < 9 ? haltAndResume() : listAgain();
    }

    private boolean isLevel8()
    {
        return workload.exchange.limits.featureLevel >= 8;
    }

    private Command order(final ModelInstrument instrument)
    {
        if (isLevel8() && chance.oneIn(4))
        {
            return chance.oneIn(2) ? workload.lists().place(instrument, workload.account()) : options.next();
        }
        return chance.oneIn(6) ? workload.trailingStop(instrument) :
            chance.oneIn(8) ? workload.amend() : workload.placeAny(instrument, workload.account());
    }

    /** An auction that ends in a halt leaves stops reached and lists due, for the next change to meet. */
    private void auction(final ModelInstrument instrument, final Supplier<Command> whileHalted)
    {
        workload.then(() -> status(instrument, InstrumentStatus.PRE_OPEN));
        for (int i = chance.below(16); i > 0; i--)
        {
            workload.then(() -> order(instrument));
        }
        workload.then(() -> status(instrument, InstrumentStatus.HALT));
        workload.then(whileHalted);
        workload.then(() -> status(instrument, InstrumentStatus.TRADING));
    }

    /** The price ends near where it was, or else the market would stop trading. */
    private Command reprice(final ModelInstrument instrument)
    {
        final int instrumentId = instrument.definition.instrumentId();
        final long near = OrderGenerator.price(instrument, workload.maker.nearTicks(instrument)) +
            chance.between(0, instrument.definition.tickSize() - 1);
        for (int i = chance.below(8); i > 0; i--)
        {
            workload.then(() -> order(instrument));
        }
        if (chance.oneIn(4))
        {
            auction(instrument, () -> price(instrumentId, near));
        }
        workload.then(() -> price(instrumentId, near));
        return price(chance.oneIn(8) ? chance.intEdge() : instrumentId, chance.oneIn(4) ? chance.edge() : near);
    }

    private Command price(final int instrumentId, final long price)
    {
        return workload.command(Command.Kind.REFERENCE_PRICE, new Command.NewPrice(instrumentId, price));
    }

    private Command secondSpelling(final InstrumentDefinition d)
    {
        final StringBuilder symbol = new StringBuilder(d.symbol().toString());
        return workload.command(Command.Kind.INSTRUMENT, new InstrumentDefinition(
            (int)chance.between(1, 100), Code16.of(symbol.insert(chance.below(symbol.length() + 1), '_')),
            d.baseAssetId(), d.quoteAssetId(), d.priceScale(), d.quantityScale(), d.tickSize(), d.minPrice(),
            d.maxPrice(), d.lotSize(), d.minQuantity(), d.maxQuantity(), d.minNotional(), d.maxNotional(),
            d.referencePrice(), d.maxOpenOrders(), d.makerFeePpm(), d.takerFeePpm(), d.priceBandBps(), d.status()));
    }

    /** The first rules return soon, because the other generators aim at their edges. */
    private Command update(final ModelInstrument instrument)
    {
        final InstrumentDefinition d = instrument.definition;
        for (int i = chance.below(24); i > 0; i--)
        {
            workload.then(() -> order(instrument));
        }
        if (isLevel8() && chance.oneIn(8))
        {
            auction(instrument, () -> firstRules(instrument.created));
        }
        workload.then(() -> firstRules(instrument.created));

        final long middle = OrderGenerator.price(instrument, workload.maker.middleTicks(instrument));
        final boolean isNarrowed = chance.oneIn(6);
        return workload.command(Command.Kind.UPDATE_INSTRUMENT, new InstrumentUpdate(
            chance.oneIn(15) ? chance.intEdge() : d.instrumentId(),
            isNarrowed ? NULL_VALUE : step(d.tickSize()),
            isNarrowed && chance.oneIn(2) ? middle + chance.between(-3, 1) * d.tickSize() : rarely(),
            isNarrowed && chance.oneIn(2) ? middle + chance.between(-1, 3) * d.tickSize() : rarely(),
            step(d.lotSize()), rarely(), rarely(), chance.oneIn(6) ? d.minNotional() + 500 : rarely(), rarely(),
            chance.oneIn(5) ? chance.of(0, 1, 3, 60) : UNCHANGED,
            chance.oneIn(5) ? chance.of(-1, 0, 1, 300, 10_001) : UNCHANGED));
    }

    private long step(final long step)
    {
        return chance.oneIn(3) ? rarely() :
            chance.of(2 * step, 2 * step, 3 * step, 5 * step, 10 * step, step / 2, step / 5, 3 * step / 2);
    }

    private long rarely()
    {
        return chance.oneIn(60) ? chance.edge() : NULL_VALUE;
    }

    private Command firstRules(final InstrumentDefinition d)
    {
        return workload.command(Command.Kind.UPDATE_INSTRUMENT, new InstrumentUpdate(
            d.instrumentId(), d.tickSize(), d.minPrice(), d.maxPrice(), d.lotSize(), d.minQuantity(), d.maxQuantity(),
            d.minNotional(), d.maxNotional(), d.maxOpenOrders(), d.priceBandBps()));
    }

    private Command haltAndResume()
    {
        final ModelInstrument instrument = workload.instrument();
        workload.then(() -> workload.command(Command.Kind.HALT, null));
        for (int i = chance.below(4); i > 0; i--)
        {
            workload.then(() -> chance.oneIn(2) ? workload.command(Command.Kind.HALT, null) : status(
                instrument, chance.of(InstrumentStatus.HALT, InstrumentStatus.CANCEL_ONLY, InstrumentStatus.TRADING)));
        }
        for (int i = chance.below(2); i >= 0; i--)
        {
            workload.then(() -> workload.command(Command.Kind.RESUME, null));
        }
        workload.then(() -> status(instrument, InstrumentStatus.TRADING));
        return status(instrument, chance.of(InstrumentStatus.POST_ONLY, InstrumentStatus.TRADING));
    }

    private Command listAgain()
    {
        final List<ModelInstrument> delisted = workload.exchange.catalog.instruments.values().stream()
            .filter(instrument -> InstrumentStatus.DELISTED == instrument.status).toList();
        return delisted.isEmpty() ? workload.tick() : status(chance.of(delisted), InstrumentStatus.TRADING);
    }

    private Command status(final ModelInstrument instrument, final InstrumentStatus status)
    {
        return workload.command(
            Command.Kind.INSTRUMENT_STATUS, new Command.NewStatus(instrument.definition.instrumentId(), status));
    }
}
