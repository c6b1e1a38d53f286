package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.stream.BookLevels;
import io.lockstep.gateway.stream.LevelChange;
import io.lockstep.gateway.stream.MarketWatch;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** One kind of data of one symbol, for one request. Confined to the session's event loop. */
final class MarketSubscription implements MarketWatch.Listener
{
    private static final int MAX_TRADES_PER_MESSAGE = 100;
    /** Deletions go first, so that a client's book is never crossed or deeper than its window between two entries. */
    private static final Comparator<LevelChange> DELETIONS_FIRST =
        Comparator.comparingInt((change) -> change.after().signum());

    private final FixSession session;
    private final MarketDataRequest request;
    private final MarketWatch.Kind kind;
    private final MarketDataEncoder encoder;
    private final MarketWatch watch;
    private final Consumer<MarketSubscription> onDone;
    /** The levels that the client has, unless the watch delivers changes. Null before the snapshot. */
    private BookLevels sent;
    private long lastUpdateId;

    /** @param onDone is called when a request for one snapshot is answered. */
    MarketSubscription(
        final FixSession session, final MarketDataRequest request, final Instrument instrument,
        final MarketWatch.Kind kind, final Consumer<MarketSubscription> onDone)
    {
        this.session = session;
        this.request = request;
        this.kind = kind;
        this.onDone = onDone;
        this.encoder = new MarketDataEncoder(session.profile(), request.id(), instrument);
        this.watch =
            new MarketWatch(instrument.instrumentId(), kind, request.levels(), session.channel().eventLoop(), this);
    }

    void start(final StreamHub hub)
    {
        hub.watch(watch);
    }

    void cancel()
    {
        watch.cancel();
    }

    String requestId()
    {
        return request.id();
    }

    /** Whether it is for the same kind of data of the same symbol. */
    boolean isLike(final Instrument instrument, final MarketWatch.Kind otherKind)
    {
        return kind == otherKind && encoder.instrument().instrumentId() == instrument.instrumentId();
    }

    @Override
    public void onBook(final BookLevels book)
    {
        final List<LevelChange> changes = null == sent ? List.of() : changesTo(book);
        if (null == sent || !changes.isEmpty() && MarketDataRequest.Updates.SNAPSHOTS == request.updates())
        {
            session.send(encoder.snapshot(book, request.sides()));
        }
        else if (!changes.isEmpty())
        {
            session.send(encoder.changes(changes, MarketDataEncoder.NO_UPDATE_ID, book.lastUpdateId()));
        }
        sent = MarketWatch.Kind.CHANGES == kind ? null : book;
        lastUpdateId = book.lastUpdateId();
        if (MarketDataRequest.Updates.NONE == request.updates())
        {
            onDone.accept(this);
        }
    }

    private List<LevelChange> changesTo(final BookLevels book)
    {
        final List<LevelChange> changes = new ArrayList<>();
        for (final Side side : request.sides())
        {
            final List<LevelChange> ofSide = book.changesSince(sent, side);
            if (FixProfile.BINANCE == session.profile() && 2 == ofSide.size())
            {
                // Binance's profile has a window of one level only. There a change replaces the quote, at any price.
                final BookLevels.Level best = book.side(side).get(0);
                changes.add(new LevelChange(side, best.price(), sent.side(side).get(0).quantity(), best.quantity()));
            }
            else
            {
                changes.addAll(ofSide);
            }
        }
        changes.sort(DELETIONS_FIRST);
        return changes;
    }

    @Override
    public void onChanges(final List<LevelChange> changes, final long updateId)
    {
        final List<LevelChange> wanted = changes.stream()
            .filter((change) -> request.sides().contains(change.side())).sorted(DELETIONS_FIRST).toList();
        if (!wanted.isEmpty())
        {
            session.send(encoder.changes(wanted, lastUpdateId + 1, updateId));
            lastUpdateId = updateId;
        }
    }

    @Override
    public void onTrades(final List<TradeView> trades)
    {
        for (int from = 0; from < trades.size() && session.isOpen(); from += MAX_TRADES_PER_MESSAGE)
        {
            session.send(encoder.trades(trades.subList(from, Math.min(trades.size(), from + MAX_TRADES_PER_MESSAGE))));
        }
    }

    @Override
    public void onLoss()
    {
        session.logout("market data was lost; log on and subscribe again");
    }
}
