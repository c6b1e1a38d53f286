package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.BookView;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Caches rendered order book depth responses until the book changes. Any thread may look one up; only the read model's
 * thread reads a book.
 */
final class DepthCache
{
    /** A response of {@code MAX_LEVELS} takes up to 64 KiB, so the cache holds 32 MiB at most. */
    private static final int SLOTS = 512;
    private static final int MAX_LEVELS = 1_000;
    /**
     * The render queue counts this many price levels as one row, because a level is much shorter than an order or a
     * trade.
     */
    private static final int LEVELS_PER_ROW = 8;

    private final AtomicReferenceArray<Answer> answers = new AtomicReferenceArray<>(SLOTS);

    private record Level(long price, BigInteger quantity)
    {
    }

    private record Answer(int instrumentId, int limit, BookView book, long lastUpdateId, String json)
    {
        private boolean isOf(final Instrument instrument, final int levels)
        {
            return instrument.instrumentId() == instrumentId && levels == limit && book.isAt(lastUpdateId);
        }
    }

    /** The cached response if it is still current, otherwise null. */
    String find(final Instrument instrument, final int limit)
    {
        final Answer answer = answers.get(slot(instrument, limit));
        return null != answer && answer.isOf(instrument, limit) ? answer.json : null;
    }

    /** Replies with the best levels of each side. */
    void reply(final HttpCall call, final Instrument instrument, final BookView book, final int limit)
    {
        // Another request may have filled the cache while this one waited for the read model.
        final String known = find(instrument, limit);
        if (null != known)
        {
            call.replyJson(known);
            return;
        }
        final long lastUpdateId = book.lastUpdateId();
        final List<Level> bids = new ArrayList<>();
        final List<Level> asks = new ArrayList<>();
        book.levels(Side.BUY, limit, (price, quantity) -> bids.add(new Level(price, quantity)));
        book.levels(Side.SELL, limit, (price, quantity) -> asks.add(new Level(price, quantity)));
        call.render((bids.size() + asks.size()) / LEVELS_PER_ROW, () ->
        {
            final JsonWriter text = new JsonWriter().beginObject().field("lastUpdateId", lastUpdateId);
            write(text.beginArray("bids"), bids, instrument);
            write(text.beginArray("asks"), asks, instrument);
            final String json = text.endObject().toString();
            if (limit <= MAX_LEVELS)
            {
                answers.set(
                    slot(instrument, limit), new Answer(instrument.instrumentId(), limit, book, lastUpdateId, json));
            }
            call.replyJson(json);
        });
    }

    private static int slot(final Instrument instrument, final int limit)
    {
        return Math.floorMod(31 * instrument.instrumentId() + limit, SLOTS);
    }

    private static void write(final JsonWriter json, final List<Level> levels, final Instrument instrument)
    {
        levels.forEach((level) -> json.beginArray()
            .decimal(level.price(), instrument.priceScale())
            .value(Decimals.toText(level.quantity(), instrument.quantityScale())).endArray());
        json.endArray();
    }
}
