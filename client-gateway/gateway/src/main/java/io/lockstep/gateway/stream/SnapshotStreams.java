package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.BookView;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;
import tools.jackson.core.JsonGenerator;

import java.util.ArrayList;
import java.util.List;

/**
 * The streams of one market whose messages are self-contained: partial depth and klines. A stream is created at its
 * first subscription, and sends new subscribers the current state at once. Not thread-safe.
 */
final class SnapshotStreams
{
    private final Instrument instrument;
    private final BookView book;
    private final Outbox outbox;
    private final List<Levels> levels = new ArrayList<>();
    private final List<CandleStream> candles = new ArrayList<>();

    /** A partial depth stream: the best {@code limit} levels of each side. */
    private record Levels(int limit, boolean isFast, List<Topic> topics)
    {
    }

    SnapshotStreams(final Instrument instrument, final BookView book, final Outbox outbox)
    {
        this.instrument = instrument;
        this.book = book;
        this.outbox = outbox;
    }

    /** Called when a stream gets its first subscription. Ignores kinds other than partial depth and klines. */
    void open(final String kind, final List<Topic> topics)
    {
        if (kind.startsWith(StreamKindParser.CANDLES))
        {
            candles.add(new CandleStream(
                instrument, book, StreamKindParser.intervalOf(kind), StreamKindParser.offsetMs(kind), topics));
        }
        else if (kind.startsWith(StreamKindParser.DEPTH))
        {
            final String limit = StreamKindParser.withoutSpeed(kind).substring(StreamKindParser.DEPTH.length());
            if (!limit.isEmpty())
            {
                levels.add(new Levels(Integer.parseInt(limit), kind.endsWith(StreamKindParser.FAST), topics));
            }
        }
    }

    /** Called every 100 ms. */
    void onTick(final boolean hasFastChanges, final boolean hasSlowChanges)
    {
        for (final Levels wanted : levels)
        {
            if (Topic.takeNewReader(wanted.topics()) || (wanted.isFast() ? hasFastChanges : hasSlowChanges))
            {
                outbox.add(wanted.topics(), (json, times) -> write(json, wanted.limit()));
            }
        }
    }

    void onSecond(final long completeMs, final long nowNs)
    {
        candles.forEach((stream) -> stream.onSecond(completeMs, nowNs, outbox));
    }

    private void write(final JsonGenerator json, final int limit)
    {
        json.writeNumberProperty("lastUpdateId", book.lastUpdateId());
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            json.writeArrayPropertyStart(Side.BUY == side ? "bids" : "asks");
            final List<String[]> texts = new ArrayList<>(limit);
            book.levels(side, limit, (price, quantity) -> texts.add(new String[]{
                Decimals.toText(price, instrument.priceScale()),
                Decimals.toText(quantity, instrument.quantityScale())}));
            for (final String[] text : texts)
            {
                json.writeArray(text, 0, text.length);
            }
            json.writeEndArray();
        }
    }
}
