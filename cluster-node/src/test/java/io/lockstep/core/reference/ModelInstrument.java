package io.lockstep.core.reference;

import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Side;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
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
    /** Mantissa of the last trade's price, or of a later one that an operator has set. */
    long lastPrice = NULL_VALUE;
    boolean isPriceSet;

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
        order.bestPrice = isPriceSet ? NULL_VALUE : lastPrice;
        followers.add(order);
    }

    void onTrade(final long atTicks)
    {
        lastPrice = price(atTicks);
        isPriceSet = false;
        for (final ModelOrder order : followers)
        {
            order.bestPrice = NULL_VALUE == order.bestPrice ? lastPrice :
                order.isBuy() ? Math.min(order.bestPrice, lastPrice) : Math.max(order.bestPrice, lastPrice);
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

    long price(final long ticks)
    {
        return Math.multiplyExact(ticks, definition.tickSize());
    }

    long anchorPrice()
    {
        return NULL_VALUE != lastPrice ? lastPrice : definition.referencePrice();
    }

    /** An allowed price near the anchor. */
    long anchorTicks()
    {
        return NULL_VALUE == anchorPrice() ? NULL_VALUE : allowed(ticks(anchorPrice(), 0, RoundingMode.FLOOR));
    }

    /** A price plus so many basis points of it, in ticks. */
    BigInteger ticks(final long price, final int bps, final RoundingMode rounding)
    {
        return BigDecimal.valueOf(price).multiply(BigDecimal.valueOf(10_000 + bps, 4))
            .divide(BigDecimal.valueOf(definition.tickSize()), 0, rounding).toBigInteger();
    }

    /** The nearest ticks within the price limits. */
    long allowed(final BigInteger ticks)
    {
        return ticks.max(BigInteger.valueOf(definition.minPrice() / definition.tickSize()))
            .min(BigInteger.valueOf(definition.maxPrice() / definition.tickSize())).longValueExact();
    }

    private boolean hasBand()
    {
        return 0 != definition.priceBandBps() && NULL_VALUE != anchorPrice();
    }

    long lowestTicks()
    {
        return !hasBand() ? definition.minPrice() / definition.tickSize() :
            allowed(ticks(anchorPrice(), -definition.priceBandBps(), RoundingMode.CEILING)
            .min(ticks(anchorPrice(), 0, RoundingMode.CEILING).subtract(BigInteger.ONE)));
    }

    long highestTicks()
    {
        return !hasBand() ? definition.maxPrice() / definition.tickSize() :
            allowed(ticks(anchorPrice(), definition.priceBandBps(), RoundingMode.FLOOR)
            .max(ticks(anchorPrice(), 0, RoundingMode.FLOOR).add(BigInteger.ONE)));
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
