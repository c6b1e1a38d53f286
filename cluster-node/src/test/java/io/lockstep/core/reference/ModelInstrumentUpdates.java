package io.lockstep.core.reference;

import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.RejectCode;

import java.util.List;
import java.util.stream.LongStream;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's change of an instrument's trading rules. */
final class ModelInstrumentUpdates
{
    private final ModelCatalog catalog;
    private final ModelOrders orders;
    private final Settlement settlement;
    private final ModelEvents events;

    ModelInstrumentUpdates(
        final ModelCatalog catalog, final ModelOrders orders, final Settlement settlement, final ModelEvents events)
    {
        this.catalog = catalog;
        this.orders = orders;
        this.settlement = settlement;
        this.events = events;
    }

    Answer update(final InstrumentUpdate update)
    {
        final ModelInstrument instrument = catalog.instrument(update.instrumentId());
        final InstrumentDefinition old = instrument.definition;
        final ModelInstrument after = catalog.validated(merge(old, update));
        final InstrumentDefinition next =
            after.definition.withReferencePrice(remembered(old.referencePrice(), after.definition));
        if (next.equals(old))
        {
            return Answer.duplicate();
        }

        after.lastPrice = remembered(instrument.lastPrice, next);
        events.instrumentUpdated(next, after.lastPrice, false);
        final int cancelled = settlement.closeAll(
            openIn(instrument).stream().filter(order -> !fits(order, next) || isNewlyReached(order, after)).toList(),
            CloseReason.INSTRUMENT_STATUS);
        openIn(instrument).forEach(order -> convert(order, old, next));
        instrument.definition = next;
        instrument.quotePerTickLot = after.quotePerTickLot;
        instrument.basePerLot = after.basePerLot;
        instrument.lastPrice = after.lastPrice;
        return Answer.cancelled(cancelled);
    }

    Answer setReferencePrice(final int instrumentId, final long price)
    {
        final ModelInstrument instrument = catalog.instrument(instrumentId);
        Refused.when(price < 1, RejectCode.INVALID_REFERENCE_DATA);
        if (price == instrument.lastPrice)
        {
            return Answer.duplicate();
        }
        instrument.lastPrice = price;
        instrument.isPriceSet = true;
        events.instrumentUpdated(instrument.definition, price, true);
        return Answer.done();
    }

    private List<ModelOrder> openIn(final ModelInstrument instrument)
    {
        return orders.open.values().stream().filter(order -> order.instrument == instrument).toList();
    }

    private static InstrumentDefinition merge(final InstrumentDefinition old, final InstrumentUpdate update)
    {
        final long tick = given(update.tickSize(), old.tickSize());
        final long lot = given(update.lotSize(), old.lotSize());
        Refused.when(tick <= 0 || lot <= 0, RejectCode.INVALID_REFERENCE_DATA);
        final long minPrice = given(update.minPrice(), old.minPrice() + Math.floorMod(-old.minPrice(), tick));
        final long maxPrice = given(update.maxPrice(), old.maxPrice() / tick * tick);
        return new InstrumentDefinition(
            old.instrumentId(), old.symbol(), old.baseAssetId(), old.quoteAssetId(), old.priceScale(),
            old.quantityScale(), tick, minPrice, maxPrice, lot,
            given(update.minQuantity(), old.minQuantity() + Math.floorMod(-old.minQuantity(), lot)),
            given(update.maxQuantity(), old.maxQuantity() / lot * lot),
            given(update.minNotional(), old.minNotional()), given(update.maxNotional(), old.maxNotional()),
            NULL_VALUE,
            InstrumentUpdate.UNCHANGED == update.maxOpenOrders() ? old.maxOpenOrders() : update.maxOpenOrders(),
            old.makerFeePpm(), old.takerFeePpm(),
            InstrumentUpdate.UNCHANGED == update.priceBandBps() ? old.priceBandBps() : update.priceBandBps(),
            old.status());
    }

    private static long given(final long value, final long otherwise)
    {
        return NULL_VALUE == value ? otherwise : value;
    }

    private static long times(final long count, final long step)
    {
        return NULL_VALUE == count ? NULL_VALUE : Math.multiplyExact(count, step);
    }

    /** Level 7 rounds it down to the new tick, within the new limits. */
    private long remembered(final long price, final InstrumentDefinition next)
    {
        return NULL_VALUE == price || catalog.limits.featureLevel >= 8 ? price :
            Math.min(next.maxPrice(), Math.max(next.minPrice(), price)) / next.tickSize() * next.tickSize();
    }

    private static long ticks(final long ticks, final InstrumentDefinition old, final InstrumentDefinition next)
    {
        return NULL_VALUE == ticks ? NULL_VALUE : times(ticks, old.tickSize()) / next.tickSize();
    }

    private static boolean fits(final ModelOrder order, final InstrumentDefinition next)
    {
        final InstrumentDefinition old = order.instrument.definition;
        return LongStream.of(order.priceTicks, order.stopTicks).filter(ticks -> NULL_VALUE != ticks)
            .map(ticks -> times(ticks, old.tickSize()))
            .allMatch(price -> 0 == price % next.tickSize() && price >= next.minPrice() && price <= next.maxPrice()) &&
            LongStream.of(order.lots, order.leaves, order.cum, order.displayLots, order.shown, order.decremented)
            .allMatch(lots -> NULL_VALUE == lots || 0 == times(lots, old.lotSize()) % next.lotSize());
    }

    private boolean isNewlyReached(final ModelOrder order, final ModelInstrument after)
    {
        final ModelOrder converted = order.copy();
        converted.stopTicks = order.stopTicks;
        converted.bestPrice = order.bestPrice;
        converted.trailingBps = order.trailingBps;
        converted.instrument = after;
        convert(converted, order.instrument.definition, after.definition);
        if (order.instrument.followers.contains(order))
        {
            return !IncomingOrders.hasComeBack(order) && IncomingOrders.hasComeBack(converted);
        }
        return order.instrument.waiting.contains(order) &&
            !IncomingOrders.isReached(order) && IncomingOrders.isReached(converted);
    }

    private void convert(final ModelOrder order, final InstrumentDefinition old, final InstrumentDefinition next)
    {
        order.priceTicks = ticks(order.priceTicks, old, next);
        order.stopTicks = ticks(order.stopTicks, old, next);
        order.bestPrice = remembered(order.bestPrice, next);
        order.lots = lots(order.lots, old, next);
        order.leaves = lots(order.leaves, old, next);
        order.cum = lots(order.cum, old, next);
        order.displayLots = lots(order.displayLots, old, next);
        order.shown = lots(order.shown, old, next);
        order.decremented = lots(order.decremented, old, next);
    }

    private static long lots(final long lots, final InstrumentDefinition old, final InstrumentDefinition next)
    {
        return NULL_VALUE == lots ? NULL_VALUE : times(lots, old.lotSize()) / next.lotSize();
    }
}
