package io.lockstep.core.reference;

import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Side;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * An instrument and its book in the reference model: two lists in price-time priority, and the untriggered stops in
 * order of arrival.
 */
final class ModelInstrument
{
    final InstrumentDefinition created;
    final List<ModelOrder> bids = new ArrayList<>();
    final List<ModelOrder> asks = new ArrayList<>();
    final List<ModelOrder> waiting = new ArrayList<>();
    /** Active trailing stops, in the order in which they started trailing. */
    final List<ModelOrder> followers = new ArrayList<>();
    /** Lists whose working orders were filled, and whose others are placed next. */
    final List<ModelList> due = new ArrayList<>();

    /** Stops that a trade has reached, in the order in which they trigger. */
    final List<ModelOrder> reached = new ArrayList<>();

    InstrumentDefinition definition;
    long quotePerTickLot;
    long basePerLot;
    InstrumentStatus status;
    InstrumentStatus statusBeforeHalt;
    long lastTradeTicks = NULL_VALUE;

    ModelInstrument(final InstrumentDefinition definition, final long quotePerTickLot, final long basePerLot)
    {
        this.created = definition;
        this.definition = definition;
        this.quotePerTickLot = quotePerTickLot;
        this.basePerLot = basePerLot;
        this.status = definition.status();
    }

    List<ModelOrder> side(final Side side)
    {
        return Side.BUY == side ? bids : asks;
    }

    List<ModelOrder> opposite(final Side side)
    {
        return Side.BUY == side ? asks : bids;
    }

    /** Behind all that are as good or better. */
    void rest(final ModelOrder order)
    {
        order.show();
        enqueue(order);
    }

    void enqueue(final ModelOrder order)
    {
        final List<ModelOrder> orders = side(order.side);
        int at = 0;
        while (at < orders.size() && !isBetter(order, orders.get(at)))
        {
            at++;
        }
        orders.add(at, order);
    }

    private static boolean isBetter(final ModelOrder order, final ModelOrder than)
    {
        return order.isBuy() ? order.priceTicks > than.priceTicks : order.priceTicks < than.priceTicks;
    }

    void remove(final ModelOrder order)
    {
        if (!bids.remove(order) && !asks.remove(order))
        {
            waiting.remove(order);
            followers.remove(order);
            reached.remove(order);
        }
        due.removeIf(list -> !list.isOpen());
    }

    void follow(final ModelOrder order)
    {
        order.isWaiting = true;
        order.bestTicks = lastTradeTicks;
        followers.add(order);
    }

    void onTrade(final long atTicks)
    {
        lastTradeTicks = atTicks;
        for (final ModelOrder order : followers)
        {
            order.bestTicks = NULL_VALUE == order.bestTicks ? atTicks :
                order.isBuy() ? Math.min(order.bestTicks, atTicks) : Math.max(order.bestTicks, atTicks);
        }
    }

    /** A copy of the book, to try something with. */
    ModelInstrument copy()
    {
        final ModelInstrument copy = new ModelInstrument(definition, quotePerTickLot, basePerLot);
        bids.forEach(order -> copy.bids.add(order.copy()));
        asks.forEach(order -> copy.asks.add(order.copy()));
        return copy;
    }

    long referenceTicks()
    {
        return NULL_VALUE == definition.referencePrice() ? NULL_VALUE :
            definition.referencePrice() / definition.tickSize();
    }

    long anchorTicks()
    {
        return NULL_VALUE != lastTradeTicks ? lastTradeTicks : referenceTicks();
    }

    private boolean hasBand()
    {
        return 0 != definition.priceBandBps() && NULL_VALUE != anchorTicks();
    }

    private long bandDistanceTicks()
    {
        final long roundedDown = BigInteger.valueOf(anchorTicks())
            .multiply(BigInteger.valueOf(definition.priceBandBps()))
            .divide(BigInteger.valueOf(10_000)).longValueExact();
        return Math.max(1, roundedDown);
    }

    long lowestTicks()
    {
        final long lowest = definition.minPrice() / definition.tickSize();
        return hasBand() ? Math.max(lowest, anchorTicks() - bandDistanceTicks()) : lowest;
    }

    long highestTicks()
    {
        final long highest = definition.maxPrice() / definition.tickSize();
        if (!hasBand() || anchorTicks() > Long.MAX_VALUE - bandDistanceTicks())
        {
            return highest;
        }
        return Math.min(highest, anchorTicks() + bandDistanceTicks());
    }

    /** The worst price that an order without a price of its own may trade at. */
    long edgeTicks(final Side side)
    {
        return Side.BUY == side ? highestTicks() : lowestTicks();
    }

    BigInteger notional(final long ticks, final long lots)
    {
        return BigInteger.valueOf(ticks).multiply(BigInteger.valueOf(lots))
            .multiply(BigInteger.valueOf(quotePerTickLot));
    }
}
