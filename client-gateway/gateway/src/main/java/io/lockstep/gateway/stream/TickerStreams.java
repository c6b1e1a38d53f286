package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.BookView;
import io.lockstep.projection.Instrument;

import java.util.ArrayList;
import java.util.List;

/** Tickers of each market, and of all markets in one message. Only the read model's thread touches it. */
final class TickerStreams
{
    private final StreamHub hub;
    private final Outbox outbox;
    private final List<Kind> kinds = new ArrayList<>();

    /** The tickers of one kind, and the readers of all of them together. */
    private record Kind(TickerKind kind, List<Topic> ofAllMarkets, List<Ticker> tickers)
    {
    }

    TickerStreams(final StreamHub hub, final Outbox outbox)
    {
        this.hub = hub;
        this.outbox = outbox;
        for (final TickerKind kind : TickerKind.values())
        {
            kinds.add(new Kind(kind, hub.topics(kind.ofAllMarkets()), new ArrayList<>()));
        }
    }

    void add(final Instrument instrument, final BookView book)
    {
        for (final Kind of : kinds)
        {
            of.tickers().add(new Ticker(
                of.kind(), instrument, book, hub.topics(StreamKinds.nameOf(instrument, of.kind().code()))));
        }
    }

    /**
     * A second has passed.
     *
     * @param completeMs before which no more trades will be, milliseconds since the epoch.
     * @param nowNs      nanoseconds since the epoch.
     */
    void onSecond(final long completeMs, final long nowNs)
    {
        for (final Kind of : kinds)
        {
            final boolean areAllWanted = Outbox.isWanted(of.ofAllMarkets());
            final boolean areAllNew = Topic.takeNewReader(of.ofAllMarkets());
            final List<Ticker> news = new ArrayList<>();
            for (final Ticker ticker : of.tickers())
            {
                if (areAllWanted || Outbox.isWanted(ticker.topics()))
                {
                    final boolean hasChanged = ticker.refresh(completeMs);
                    if (Topic.takeNewReader(ticker.topics()) || hasChanged)
                    {
                        outbox.add(ticker.topics(), (json, times) -> ticker.write(json, times, nowNs));
                    }
                    if (areAllNew || hasChanged)
                    {
                        news.add(ticker);
                    }
                }
            }
            outbox.addList(of.ofAllMarkets(), news, (ticker, json, times) -> ticker.write(json, times, nowNs));
        }
    }
}
