package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.BestPrices;
import io.lockstep.gateway.model.BookView;
import io.lockstep.gateway.model.history.AggregateTrade;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.Side;
import tools.jackson.core.JsonGenerator;

import java.util.List;

/** Publishes the market data streams of one instrument. Confined to the read model's thread. */
final class MarketStreams
{
    private final Instrument instrument;
    private final Outbox outbox;
    private final StreamEventQueue queue;
    private final BookView book;
    private final List<Topic> trades;
    private final List<Topic> aggregateTrades;
    private final List<Topic> bestPrices;
    private final List<Topic> referencePrices;
    private final List<List<Topic>> fastDepths;
    private final List<List<Topic>> slowDepths;
    private final SnapshotStreams snapshots;
    private final LevelDeltaCounter bidDeltas;
    private final LevelDeltaCounter askDeltas;
    private final LevelChanges fastChanges;
    private final LevelChanges slowChanges;
    private final MarketWatchPublisher watches;
    private long lastAggregateId;
    /** The aggregate trade that the current command may still extend, or null. */
    private AggregateTrade openAggregate;
    private BestPrices lastBestPrices;
    private long lastReferencePrice;
    private boolean isInCommand;

    MarketStreams(
        final Instrument instrument,
        final BookView book,
        final StreamHub hub,
        final Outbox outbox,
        final StreamEventQueue queue)
    {
        this.queue = queue;
        this.instrument = instrument;
        this.book = book;
        this.outbox = outbox;
        this.trades = topics(hub, StreamKindParser.TRADE);
        this.aggregateTrades = topics(hub, StreamKindParser.AGGREGATE_TRADE);
        this.bestPrices = topics(hub, StreamKindParser.BEST_PRICES);
        this.referencePrices = topics(hub, StreamKindParser.REFERENCE_PRICE);
        this.fastDepths = List.of(topics(hub, StreamKindParser.DEPTH + StreamKindParser.FAST));
        this.slowDepths =
            List.of(topics(hub, StreamKindParser.DEPTH), topics(hub, StreamKindParser.DEPTH + StreamKindParser.SLOW));
        this.snapshots = new SnapshotStreams(instrument, book, outbox);
        this.fastChanges = new LevelChanges(book);
        this.bidDeltas = new LevelDeltaCounter(Side.BUY, fastChanges);
        this.askDeltas = new LevelDeltaCounter(Side.SELL, fastChanges);
        this.slowChanges = new LevelChanges(book);
        this.watches = new MarketWatchPublisher(book);
        book.trades(1).forEach((trade) -> lastAggregateId = trade.tradeId());
    }

    int instrumentId()
    {
        return instrument.instrumentId();
    }

    MarketWatchPublisher watches()
    {
        return watches;
    }

    /** Called when a stream gets its first subscription. */
    void open(final String kind, final List<Topic> topics)
    {
        snapshots.open(kind, topics);
    }

    /** Returns true at the first call of a command. */
    boolean joinCommand()
    {
        final boolean isFirst = !isInCommand;
        isInCommand = true;
        return isFirst;
    }

    void onLevel(final Side side, final long price, final long quantityDelta)
    {
        (Side.BUY == side ? bidDeltas : askDeltas).add(price, quantityDelta);
        watches.onLevel(side, price, quantityDelta);
    }

    void onTrade(final TradeView trade, final long eventTimeNs)
    {
        final AggregateTrade aggregate = book.aggregateTrades().last();
        if (null != openAggregate && openAggregate.firstTradeId() != aggregate.firstTradeId())
        {
            publishAggregate(eventTimeNs);
        }
        openAggregate = aggregate;
        watches.onTrade(trade);
        if (Outbox.isWanted(trades))
        {
            publishTrade(trade, eventTimeNs);
        }
    }

    private void publishTrade(final TradeView trade, final long eventTimeNs)
    {
        queue.add(trades, (json, times) ->
        {
            begin(json, "trade", times.of(eventTimeNs));
            json.writeNumberProperty("t", trade.tradeId());
            json.writeStringProperty("p", Decimals.toText(trade.price(), instrument.priceScale()));
            json.writeStringProperty("q", Decimals.toText(trade.quantity(), instrument.quantityScale()));
            json.writeNumberProperty("T", times.of(trade.timeNs()));
            json.writeBooleanProperty("m", trade.buyerIsMaker());
            json.writeBooleanProperty("M", true);
        });
    }

    /** Publishes the aggregate trade in progress, which is now complete. */
    void publishAggregate(final long eventTimeNs)
    {
        final AggregateTrade trade = openAggregate;
        openAggregate = null;
        if (null != trade && trade.firstTradeId() > lastAggregateId)
        {
            lastAggregateId = trade.firstTradeId();
            queue.add(aggregateTrades, (json, times) ->
            {
                begin(json, "aggTrade", times.of(eventTimeNs));
                json.writeNumberProperty("a", trade.firstTradeId());
                json.writeStringProperty("p", Decimals.toText(trade.price(), instrument.priceScale()));
                json.writeStringProperty("q", Decimals.toText(trade.quantity(), instrument.quantityScale()));
                json.writeNumberProperty("f", trade.firstTradeId());
                json.writeNumberProperty("l", trade.lastTradeId());
                json.writeNumberProperty("T", times.of(trade.timeNs()));
                json.writeBooleanProperty("m", trade.buyerIsMaker());
                json.writeBooleanProperty("M", true);
            });
        }
    }

    void onCommandEnd()
    {
        isInCommand = false;
        final boolean hasBidChanges = bidDeltas.flush();
        final boolean hasAskChanges = askDeltas.flush();
        if ((hasBidChanges || hasAskChanges) && Outbox.isWanted(bestPrices))
        {
            publishBestPrices(Topic.takeNewReader(bestPrices));
        }
        watches.onCommandEnd();
    }

    /** Called every 100 ms. */
    void onTick(final long eventTimeNs, final boolean isWholeSecond)
    {
        final boolean hasFastChanges = !fastChanges.isEmpty();
        if (hasFastChanges)
        {
            publishChanges(fastDepths, fastChanges, eventTimeNs);
            slowChanges.addAll(fastChanges);
            fastChanges.clear();
        }
        final boolean hasSlowChanges = isWholeSecond && !slowChanges.isEmpty();
        if (hasSlowChanges)
        {
            publishChanges(slowDepths, slowChanges, eventTimeNs);
            slowChanges.clear();
        }
        snapshots.onTick(hasFastChanges, hasSlowChanges);
        watches.onTick(hasFastChanges);
        // A new subscriber gets the best prices at once, even in a quiet market.
        if (Topic.takeNewReader(bestPrices))
        {
            publishBestPrices(true);
        }
    }

    void onSecond(final long completeMs, final long nowNs)
    {
        snapshots.onSecond(completeMs, nowNs);
        final long price = book.referencePrice();
        if (Topic.takeNewReader(referencePrices) || price != lastReferencePrice)
        {
            lastReferencePrice = price;
            outbox.add(referencePrices, (json, times) ->
            {
                json.writeStringProperty("e", StreamKindParser.REFERENCE_PRICE);
                json.writeStringProperty("s", instrument.compactSymbol());
                json.writeStringProperty("r", 0 == price ? null : Decimals.toText(price, instrument.priceScale()));
                json.writeNumberProperty("t", times.of(nowNs));
            });
        }
    }

    private List<Topic> topics(final StreamHub hub, final String kind)
    {
        return hub.topics(StreamKindParser.nameOf(instrument, kind));
    }

    private void publishChanges(
        final List<List<Topic>> depths, final LevelChanges changes, final long eventTimeNs)
    {
        for (final List<Topic> topics : depths)
        {
            outbox.add(topics, (json, times) ->
            {
                begin(json, "depthUpdate", times.of(eventTimeNs));
                changes.write(json, instrument);
            });
        }
    }

    private void publishBestPrices(final boolean isForced)
    {
        final BestPrices best = BestPrices.of(book);
        if (isForced || !best.equals(lastBestPrices))
        {
            lastBestPrices = best;
            outbox.add(bestPrices, (json, times) ->
            {
                json.writeNumberProperty("u", book.lastUpdateId());
                json.writeStringProperty("s", instrument.compactSymbol());
                json.writeStringProperty("b", Decimals.toText(best.bidPrice(), instrument.priceScale()));
                json.writeStringProperty("B", Decimals.toText(best.bidQuantity(), instrument.quantityScale()));
                json.writeStringProperty("a", Decimals.toText(best.askPrice(), instrument.priceScale()));
                json.writeStringProperty("A", Decimals.toText(best.askQuantity(), instrument.quantityScale()));
            });
        }
    }

    private void begin(final JsonGenerator json, final String event, final long eventTime)
    {
        json.writeStringProperty("e", event);
        json.writeNumberProperty("E", eventTime);
        json.writeStringProperty("s", instrument.compactSymbol());
    }
}
