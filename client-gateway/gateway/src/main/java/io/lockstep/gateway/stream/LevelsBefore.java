package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.BookView;
import io.lockstep.sbe.common.Side;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

/**
 * The levels that one command touches, as they were before it. An order that takes all it wants has stood at its own
 * price for a moment and has left nothing there: nobody needs to hear of that level.
 */
final class LevelsBefore
{
    private Map<Long, BigInteger> bids = new HashMap<>();
    private Map<Long, BigInteger> asks = new HashMap<>();
    private final BookView book;

    LevelsBefore(final BookView book)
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

    /** The command is complete. Returns whether any level differs. */
    boolean moveTo(final LevelChanges changes)
    {
        final boolean hasChanged = move(Side.BUY, bids, changes) | move(Side.SELL, asks, changes);
        // A cleared map keeps its table, and every later command would scan that of the largest sweep.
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
