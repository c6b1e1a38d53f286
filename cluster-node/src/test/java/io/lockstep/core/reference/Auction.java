package io.lockstep.core.reference;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's auction: finds the uncrossing price and makes its trades. */
final class Auction
{
    private final ModelInstrument instrument;
    private final long priceTicks;
    private final BigInteger quantity;

    Auction(final ModelInstrument instrument)
    {
        this.instrument = instrument;
        // Between the prices of orders both curves are flat: these are the ticks where either changes, and the next.
        final TreeSet<Long> candidates = new TreeSet<>();
        for (final ModelOrder bid : instrument.bids)
        {
            candidates.addAll(List.of(bid.priceTicks, bid.priceTicks + 1));
        }
        for (final ModelOrder ask : instrument.asks)
        {
            candidates.addAll(List.of(ask.priceTicks, ask.priceTicks - 1));
        }
        final long tickSize = instrument.definition.tickSize();
        final long target = instrument.anchorPrice();
        if (NULL_VALUE != target)
        {
            candidates.addAll(List.of(target / tickSize, target / tickSize + 1));
        }
        final Comparator<Long> best = Comparator.comparing(this::traded).reversed()
            .thenComparing(this::surplus)
            .thenComparing(ticks -> NULL_VALUE == target ? 0 : Math.abs(ticks * tickSize - target))
            .thenComparing(Comparator.naturalOrder());
        priceTicks = candidates.stream().min(best).orElse(0L);
        quantity = candidates.isEmpty() ? BigInteger.ZERO : traded(priceTicks);
    }

    private BigInteger demand(final long ticks)
    {
        return sum(instrument.bids.stream().filter(bid -> bid.priceTicks >= ticks).toList());
    }

    private BigInteger supply(final long ticks)
    {
        return sum(instrument.asks.stream().filter(ask -> ask.priceTicks <= ticks).toList());
    }

    private static BigInteger sum(final List<ModelOrder> orders)
    {
        return orders.stream().map(order -> BigInteger.valueOf(order.leaves))
            .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private BigInteger traded(final long ticks)
    {
        return demand(ticks).min(supply(ticks));
    }

    private BigInteger surplus(final long ticks)
    {
        return demand(ticks).subtract(supply(ticks)).abs();
    }

    boolean trades()
    {
        return quantity.signum() > 0;
    }

    /** NULL_VALUE when nothing trades. */
    long priceTicks()
    {
        return trades() ? priceTicks : NULL_VALUE;
    }

    /** NULL_VALUE when nothing trades. */
    long lots()
    {
        return trades() ? quantity.longValueExact() : NULL_VALUE;
    }

    void run(final Settlement settlement)
    {
        long left = trades() ? lots() : 0;
        while (left > 0)
        {
            final ModelOrder bid = instrument.bids.get(0);
            final ModelOrder ask = instrument.asks.get(0);
            final long lots = Math.min(left, Math.min(bid.leaves, ask.leaves));
            final boolean isBidLater = bid.orderId > ask.orderId;
            bid.onFill(lots, priceTicks);
            ask.onFill(lots, priceTicks);
            bid.show();
            ask.show();
            settlement.trade(isBidLater ? bid : ask, isBidLater ? ask : bid, priceTicks, lots, true);
            left -= lots;
        }
    }
}
