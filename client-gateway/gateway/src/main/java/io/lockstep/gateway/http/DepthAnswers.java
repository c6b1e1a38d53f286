package io.lockstep.gateway.http;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.model.BookView;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The price levels of markets as text, written once for all who ask before a level changes. Any thread may look for an
 * answer; only the read model's thread writes one.
 */
final class DepthAnswers
{
    /** Keep at most 32 MiB, for an answer of so many levels takes up to 64 KiB. */
    private static final int SLOTS = 512;
    private static final int MAX_LEVELS = 1_000;

    private final AtomicReferenceArray<Answer> answers = new AtomicReferenceArray<>(SLOTS);

    private record Answer(int instrumentId, int limit, BookView book, long lastUpdateId, String json)
    {
        private boolean isOf(final Instrument instrument, final int levels)
        {
            return instrument.instrumentId() == instrumentId && levels == limit && book.isAt(lastUpdateId);
        }
    }

    /** What is known already and still true; null for nothing. */
    String find(final Instrument instrument, final int limit)
    {
        final Answer answer = answers.get(slot(instrument, limit));
        return null != answer && answer.isOf(instrument, limit) ? answer.json : null;
    }

    /** The best levels of each side. */
    String of(final Instrument instrument, final BookView book, final int limit)
    {
        // Others have asked while this one waited for the read model.
        final String known = find(instrument, limit);
        if (null != known)
        {
            return known;
        }
        final String json = write(instrument, book, limit);
        if (limit <= MAX_LEVELS)
        {
            answers.set(slot(instrument, limit),
                new Answer(instrument.instrumentId(), limit, book, book.lastUpdateId(), json));
        }
        return json;
    }

    private static int slot(final Instrument instrument, final int limit)
    {
        return Math.floorMod(31 * instrument.instrumentId() + limit, SLOTS);
    }

    private static String write(final Instrument instrument, final BookView book, final int limit)
    {
        final JsonText json = new JsonText().beginObject().field("lastUpdateId", book.lastUpdateId());
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            json.beginArray(Side.BUY == side ? "bids" : "asks");
            book.levels(side, limit, (price, quantity) -> json.beginArray()
                .decimal(price, instrument.priceScale())
                .value(Decimals.toText(quantity, instrument.quantityScale())).endArray());
            json.endArray();
        }
        return json.endObject().toString();
    }
}
