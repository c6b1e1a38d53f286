package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.BookView;
import io.lockstep.sbe.common.Side;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** An immutable copy of a book's best price levels, best first. */
public record BookLevels(long lastUpdateId, List<Level> bids, List<Level> asks)
{
    /** Price and quantity are mantissas at the instrument's scales. */
    public record Level(long price, BigInteger quantity)
    {
    }

    static BookLevels of(final BookView book, final int limit)
    {
        final List<Level> bids = new ArrayList<>();
        final List<Level> asks = new ArrayList<>();
        book.levels(Side.BUY, limit, (price, quantity) -> bids.add(new Level(price, quantity)));
        book.levels(Side.SELL, limit, (price, quantity) -> asks.add(new Level(price, quantity)));
        return new BookLevels(book.lastUpdateId(), bids, asks);
    }

    public List<Level> side(final Side side)
    {
        return Side.BUY == side ? bids : asks;
    }

    /** The changes that turn one side of {@code previous} into that of this copy, best price first. */
    public List<LevelChange> changesSince(final BookLevels previous, final Side side)
    {
        final List<Level> before = previous.side(side);
        final List<Level> after = side(side);
        final int direction = Side.BUY == side ? -1 : 1;
        final List<LevelChange> changes = new ArrayList<>();
        for (int b = 0, a = 0; b < before.size() || a < after.size();)
        {
            final int order = b == before.size() ? 1 : a == after.size() ? -1 :
                direction * Long.compare(before.get(b).price(), after.get(a).price());
            final long price = (order < 0 ? before.get(b) : after.get(a)).price();
            final BigInteger was = order <= 0 ? before.get(b++).quantity() : BigInteger.ZERO;
            final BigInteger is = order >= 0 ? after.get(a++).quantity() : BigInteger.ZERO;
            if (!was.equals(is))
            {
                changes.add(new LevelChange(side, price, was, is));
            }
        }
        return changes;
    }

    BookLevels limit(final int limit)
    {
        return new BookLevels(lastUpdateId, first(bids, limit), first(asks, limit));
    }

    /** Copies the first levels, so that a subscriber to a few levels does not keep the whole list alive. */
    private static List<Level> first(final List<Level> levels, final int limit)
    {
        return levels.size() <= limit ? levels : List.copyOf(levels.subList(0, limit));
    }
}
