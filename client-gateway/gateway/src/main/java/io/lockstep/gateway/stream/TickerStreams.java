package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.BookView;
import io.lockstep.projection.Instrument;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Publishes the per-market ticker streams and the all-markets ticker arrays. Confined to the read model's thread. */
final class TickerStreams
{
    private final StreamHub hub;
    private final Outbox outbox;
    private final List<Kind> kinds = new ArrayList<>();

    /** The tickers of one kind by instrument id, and the all-markets message being built for the current second. */
    private static final class Kind
    {
        private final Map<Integer, Ticker> tickers = new HashMap<>();
        private final TickerKind kind;
        private final List<Topic> ofAllMarkets;
        private Outbox.EventList arrayMessage;
        private boolean areAllNew;

        private Kind(final TickerKind kind, final List<Topic> ofAllMarkets)
        {
            this.kind = kind;
            this.ofAllMarkets = ofAllMarkets;
        }
    }

    TickerStreams(final StreamHub hub, final Outbox outbox)
    {
        this.hub = hub;
        this.outbox = outbox;
        for (final TickerKind kind : TickerKind.values())
        {
            kinds.add(new Kind(kind, hub.topics(kind.ofAllMarkets())));
        }
    }

    void add(final Instrument instrument, final BookView book)
    {
        for (final Kind of : kinds)
        {
            of.tickers.put(instrument.instrumentId(), new Ticker(
                of.kind, instrument, book, hub.topics(StreamKindParser.nameOf(instrument, of.kind.code()))));
        }
    }

    void beginSecond()
    {
        for (final Kind of : kinds)
        {
            // Clear the new-subscriber flag before creating the list. In the other order, a client that subscribes in
            // between would miss its first full array.
            of.areAllNew = Topic.takeNewReader(of.ofAllMarkets);
            of.arrayMessage = outbox.new EventList(of.ofAllMarkets);
        }
    }

    /**
     * Called once a second for each market. {@code completeMs} is a watermark: no more trades will arrive with an
     * earlier epoch time.
     */
    void onSecond(final int instrumentId, final long completeMs, final long nowNs)
    {
        for (final Kind of : kinds)
        {
            final Ticker ticker = of.tickers.get(instrumentId);
            if (of.arrayMessage.isWanted() || Outbox.isWanted(ticker.topics()))
            {
                final boolean hasChanged = ticker.refresh(completeMs);
                final Outbox.Event event = (json, times) -> ticker.write(json, times, nowNs);
                if (Topic.takeNewReader(ticker.topics()) || hasChanged)
                {
                    outbox.add(ticker.topics(), event);
                }
                if (of.areAllNew || hasChanged)
                {
                    of.arrayMessage.add(event);
                }
            }
        }
    }

    void endSecond()
    {
        kinds.forEach((of) -> of.arrayMessage.publish());
    }
}
