package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.BookView;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;
import org.agrona.collections.LongHashSet;
import tools.jackson.core.JsonGenerator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The price levels that changed since the last depth update. Updates are gapless: each starts right after the last
 * event of the previous update, even if that update had no subscribers. A level that changed and changed back is
 * included, since a client may have fetched a depth snapshot in between.
 */
final class LevelChanges
{
    private static final int MAX_KEPT_CAPACITY = 4_096;

    private final BookView book;
    /** Unsorted, because most updates have no subscriber. */
    private LongHashSet bids = new LongHashSet(0);
    private LongHashSet asks = new LongHashSet(0);
    private long lastUpdateId;

    LevelChanges(final BookView book)
    {
        this.book = book;
        this.lastUpdateId = book.lastUpdateId();
    }

    void add(final Side side, final long price)
    {
        (Side.BUY == side ? bids : asks).add(price);
    }

    void addAll(final LevelChanges changes)
    {
        bids.addAll(changes.bids);
        asks.addAll(changes.asks);
    }

    boolean isEmpty()
    {
        return bids.isEmpty() && asks.isEmpty();
    }

    /** Writes the current quantity at each changed price. */
    void write(final JsonGenerator json, final Instrument instrument)
    {
        json.writeNumberProperty("U", lastUpdateId + 1);
        json.writeNumberProperty("u", book.lastUpdateId());
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            json.writeArrayPropertyStart(Side.BUY == side ? "b" : "a");
            for (final long price : bestFirst(side))
            {
                final String[] level = {Decimals.toText(price, instrument.priceScale()),
                    Decimals.toText(book.quantity(side, price), instrument.quantityScale())};
                json.writeArray(level, 0, level.length);
            }
            json.writeEndArray();
        }
    }

    private List<Long> bestFirst(final Side side)
    {
        final List<Long> prices = new ArrayList<>(Side.BUY == side ? bids : asks);
        prices.sort(Side.BUY == side ? Comparator.reverseOrder() : Comparator.naturalOrder());
        return prices;
    }

    /** Starts the next update at the book's current state. */
    void clear()
    {
        bids = cleared(bids);
        asks = cleared(asks);
        lastUpdateId = book.lastUpdateId();
    }

    private static LongHashSet cleared(final LongHashSet prices)
    {
        prices.clear();
        return prices.capacity() > MAX_KEPT_CAPACITY ? new LongHashSet(0) : prices;
    }
}
