package io.lockstep.core.reference;

import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.InstrumentStatus;

import java.util.List;

import static io.lockstep.core.instrument.InstrumentUpdate.UNCHANGED;
import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Generates changes of trading rules, halts with their resumes, and new listings of delisted instruments. */
final class MarketChangeGenerator
{
    private final Workload workload;
    private final Chance chance;

    MarketChangeGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
    }

    Command next()
    {
        final int kind = chance.below(10);
        return kind < 7 ? update(workload.instrument()) : kind < 9 ? haltAndResume() : listAgain();
    }

    /** The first rules return soon, because the other generators aim at their edges. */
    private Command update(final ModelInstrument instrument)
    {
        final InstrumentDefinition d = instrument.definition;
        for (int i = chance.below(24); i > 0; i--)
        {
            workload.then(() -> chance.oneIn(6) ? workload.trailingStop(instrument) :
                chance.oneIn(8) ? workload.amend() : workload.placeAny(instrument, workload.account()));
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
