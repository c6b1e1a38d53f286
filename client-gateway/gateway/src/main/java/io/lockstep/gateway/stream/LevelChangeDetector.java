package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.BookView;
import io.lockstep.sbe.common.Side;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects the price levels that one command really changed, by recording their quantities before it. A fully filled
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

    /** At the end of a command, adds the changed levels to {@code changes}. Returns whether there were any. */
    boolean moveTo(final LevelChanges changes)
    {
        final boolean hasChanged = move(Side.BUY, bids, changes) | move(Side.SELL, asks, changes);
        // Allocate new maps. A cleared HashMap keeps its capacity, so after one large command every later command would
        // iterate over a large table.
        bids = new HashMap<>();
        asks = new HashMap<>();
        return hasChanged;
    }

    private boolean move(final Side side, final Map<Long, BigInteger> quantities, final LevelChanges changes)
    {
        boolean hasChanged = false;
        for (final Map.Entry<Long, BigInteger> level : quantities.entrySet())
        {
            if (!book.quantity(side, level.getKey()).equals(level.getValue()))
            {
                changes.add(side, level.getKey());
                hasChanged = true;
            }
        }
        return hasChanged;
    }
}
