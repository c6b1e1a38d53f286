package io.lockstep.market.file;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** Finds the trades that repeat the id and the values of another of the same time. Single-threaded. */
final class RepeatDetector
{
    static final int MAX_TRADES = 10_000;

    private final Deque<MarketRow> recent = new ArrayDeque<>();
    /** Null while the ids of the current time rise, because none can then be a repeat. */
    private Set<Key> keys;
    private boolean hasEvicted;

    private record Key(String id, BigDecimal price, BigDecimal quantity, BigDecimal takerBuyQuantity)
    {
    }

    /** The trades must come oldest first. Two without ids may well be equal. */
    boolean isRepeat(final MarketRow trade)
    {
        final MarketRow previous = recent.peekLast();
        if (null != previous && previous.timeUs() != trade.timeUs())
        {
            recent.clear();
            keys = null;
            hasEvicted = false;
        }
        if (trade.id().isEmpty())
        {
            return false;
        }
        if (null == keys && !recent.isEmpty() && !isAbove(trade.id(), previous.id()))
        {
            keys = new HashSet<>();
            recent.forEach((row) -> keys.add(key(row)));
        }
        if (null != keys && !keys.add(key(trade)))
        {
            return true;
        }
        recent.addLast(trade);
        if (recent.size() > MAX_TRADES)
        {
            final MarketRow oldest = recent.removeFirst();
            hasEvicted = true;
            if (null != keys)
            {
                keys.remove(key(oldest));
            }
        }
        return false;
    }

    /** Whether the last trade may repeat one that is no longer kept. */
    boolean isUncertain()
    {
        return hasEvicted && null != keys;
    }

    private static boolean isAbove(final String id, final String other)
    {
        return id.length() != other.length() ? id.length() > other.length() : id.compareTo(other) > 0;
    }

    private static Key key(final MarketRow trade)
    {
        return new Key(trade.id(), trade.open(), trade.quantity(), trade.takerBuyQuantity());
    }
}
