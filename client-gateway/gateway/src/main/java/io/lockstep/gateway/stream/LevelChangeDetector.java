package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.BookView;
import io.lockstep.sbe.common.Side;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects the price levels that really changed, by recording their quantities before the first change. A fully filled
 * taker order briefly occupies its own price level, and that transient change must not be published.
 */
final class LevelChangeDetector
{
    private Map<Long, BigInteger> bids = new HashMap<>();
    private Map<Long, BigInteger> asks = new HashMap<>();
    private final BookView book;

    LevelChangeDetector(final BookView book)
    {
        this.book = book;
    }

    void add(final Side side, final long price, final long quantityDelta)
    {
        final Map<Long, BigInteger> quantities = Side.BUY == side ? bids : asks;
        if (!quantities.containsKey(price))
        {
            quantities.put(price, book.quantity(side, price).subtract(BigInteger.valueOf(quantityDelta)));
        }
    }

    /** Returns the levels that differ from what they were at the last call, in no order. */
    List<LevelChange> take()
    {
        final List<LevelChange> changes = new ArrayList<>();
        collect(Side.BUY, bids, changes);
        collect(Side.SELL, asks, changes);
        // Allocate new maps. A cleared HashMap keeps its capacity, so after one busy interval every later one would
        // iterate over a large table.
        bids = new HashMap<>();
        asks = new HashMap<>();
        return changes;
    }

    private void collect(final Side side, final Map<Long, BigInteger> quantities, final List<LevelChange> changes)
    {
        quantities.forEach((price, before) ->
        {
            final BigInteger after = book.quantity(side, price);
            if (!after.equals(before))
            {
                changes.add(new LevelChange(side, price, before, after));
            }
        });
    }
}
