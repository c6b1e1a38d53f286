package io.lockstep.gateway.stream;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.BookView;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeSet;

/**
 * The price levels that changed since the last depth update. Updates are gapless: each starts right after the last
 * event of the previous update, even if that update had no subscribers. A level that changed and changed back is
 * included, since a client may have fetched a depth snapshot in between.
 */
final class LevelChanges
{
    /** Sorted best price first. */
    private final Map<Side, TreeSet<Long>> prices = Map.of(
        Side.BUY, new TreeSet<>(Collections.reverseOrder()), Side.SELL, new TreeSet<>());
    private final BookView book;
    private long lastUpdateId;

    LevelChanges(final BookView book)
    {
        this.book = book;
        this.lastUpdateId = book.lastUpdateId();
    }

    void add(final Side side, final long price)
    {
        prices.get(side).add(price);
    }

    void addAll(final LevelChanges changes)
    {
        prices.forEach((side, own) -> own.addAll(changes.prices.get(side)));
    }

    boolean isEmpty()
    {
        return prices.get(Side.BUY).isEmpty() && prices.get(Side.SELL).isEmpty();
    }

    /** Writes the current quantity at each changed price. */
    void write(final JsonGenerator json, final Instrument instrument) throws IOException
    {
        json.writeNumberField("U", lastUpdateId + 1);
        json.writeNumberField("u", book.lastUpdateId());
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            json.writeArrayFieldStart(Side.BUY == side ? "b" : "a");
            for (final long price : prices.get(side))
            {
                final String[] level = {Decimals.toText(price, instrument.priceScale()),
                    Decimals.toText(book.quantity(side, price), instrument.quantityScale())};
                json.writeArray(level, 0, level.length);
            }
            json.writeEndArray();
        }
    }

    /** Starts the next update at the book's current state. */
    void clear()
    {
        prices.values().forEach(TreeSet::clear);
        lastUpdateId = book.lastUpdateId();
    }
}
