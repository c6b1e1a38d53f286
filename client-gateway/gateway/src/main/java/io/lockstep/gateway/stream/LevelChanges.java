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
 * Levels that have changed since the last update of a book's readers. Updates are gapless: each begins with the event
 * after the last one of the update before it, whether that had readers or not. A level that has changed and changed
 * back is told, too, for somebody may have read the book in between.
 */
final class LevelChanges
{
    /** Best first. */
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

    /** Write what the book holds now at these prices. */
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

    /** The readers know the book as it is now. */
    void clear()
    {
        prices.values().forEach(TreeSet::clear);
        lastUpdateId = book.lastUpdateId();
    }
}
