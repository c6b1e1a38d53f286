package io.lockstep.gateway.stream;

import io.lockstep.gateway.follow.ModelObserver;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.Side;
import org.agrona.collections.Int2ObjectHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Turns changes of the read model into stream messages, on the model's thread. A change is published only when its
 * command is complete, so a client that has received a message finds the same state over HTTP.
 */
public final class StreamPublisher implements ModelObserver
{
    private static final Logger LOGGER = LoggerFactory.getLogger(StreamPublisher.class);
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int TICKS_PER_SECOND = 10;
    private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * The backlogs may hold one message per this many bytes of heap. A queued report retains about 250 bytes, so they
     * take at most an eighth of the heap.
     */
    private static final long HEAP_BYTES_PER_MESSAGE = 2_048;

    private final StreamHub hub;
    private final Outbox outbox;
    private final StreamEventQueue queue;
    private final LongSupplier epochMicros;
    private final ExecutionIds executionIds;
    private final TickerStreams tickers;
    private final Map<Integer, MarketStreams> markets = new TreeMap<>();
    private final Map<String, MarketStreams> marketsByName = new HashMap<>();
    /** The same streams as {@link #markets}, by instrument id, for the lookup at each event. */
    private final Int2ObjectHashMap<MarketStreams> marketsById = new Int2ObjectHashMap<>();
    private final List<MarketStreams> changed = new ArrayList<>();
    private final Runnable commandPublication = this::publishCommand;
    private final SlicedMarketTask tickSweep;
    private final SlicedMarketTask secondSweep;
    private ReadModel model;
    private AccountStreams accounts;
    private ReferenceData referenceData;
    private long nextTickNs;
    private int ticks;
    private boolean isStopped;

    public StreamPublisher(final StreamHub hub, final LongSupplier epochMicros, final ExecutionIds executionIds)
    {
        this.hub = hub;
        this.executionIds = executionIds;
        this.epochMicros = epochMicros;
        this.outbox = new Outbox(hub);
        this.queue = new StreamEventQueue(hub, outbox, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_MESSAGE);
        this.tickers = new TickerStreams(hub, outbox);
        this.tickSweep = new SlicedMarketTask(markets.values(), outbox);
        this.secondSweep = new SlicedMarketTask(markets.values(), outbox);
    }

    @Override
    public void onReady(final ReadModel readModel, final long nowNs)
    {
        model = readModel;
        accounts = new AccountStreams(hub, queue, readModel, executionIds);
        nextTickNs = nowNs + TICK_NS;
        findMarkets();
        // Events replayed during catch-up were not published, so every existing subscription has a gap.
        loseAll();
    }

    private void findMarkets()
    {
        if (model.referenceData() != referenceData)
        {
            referenceData = model.referenceData();
            for (final Instrument instrument : referenceData.instruments())
            {
                markets.computeIfAbsent(instrument.instrumentId(), (instrumentId) ->
                {
                    final MarketStreams market =
                        new MarketStreams(instrument, model.book(instrumentId), hub, outbox, queue);
                    marketsByName.put(instrument.compactSymbol().toLowerCase(Locale.ROOT), market);
                    marketsById.put(instrumentId, market);
                    tickers.add(instrument, model.book(instrumentId));
                    return market;
                });
            }
        }
    }

    @Override
    public void onLevel(final int instrumentId, final Side side, final long price, final long quantityDelta)
    {
        changing(instrumentId).onLevel(side, price, quantityDelta);
    }

    @Override
    public void onTrade(final int instrumentId, final TradeView trade)
    {
        changing(instrumentId).onTrade(trade, model.clusterTimeNs());
    }

    private MarketStreams changing(final int instrumentId)
    {
        final MarketStreams market = marketsById.get(instrumentId);
        if (market.joinCommand())
        {
            changed.add(market);
        }
        return market;
    }

    @Override
    public void onOrder(final OrderInfo order, final OrderChange change)
    {
        accounts.onOrder(order, change);
    }

    @Override
    public void onFill(final OrderInfo order, final AccountTrade fill)
    {
        accounts.onFill(order, fill);
    }

    @Override
    public void onOrderList(final OrderListView list)
    {
        accounts.onOrderList(list);
    }

    @Override
    public void onBalance(final long accountId, final int assetId)
    {
        accounts.onBalance(accountId, assetId);
    }

    @Override
    public void onMoney(final long accountId, final int assetId, final long amount)
    {
        accounts.onMoney(accountId, assetId, amount);
    }

    @Override
    public void onCommandEnd()
    {
        guarded(commandPublication);
    }

    private void publishCommand()
    {
        accounts.onCommandEnd();
        for (int i = 0; i < changed.size(); i++)
        {
            changed.get(i).publishAggregate(model.clusterTimeNs());
        }
        queue.onCommandEnd();
        changed.forEach(MarketStreams::onCommandEnd);
        changed.clear();
        findMarkets();
    }

    /** Catches a failure while publishing, so that it does not stop order processing. */
    private void guarded(final Runnable publication)
    {
        try
        {
            publication.run();
        }
        catch (final RuntimeException ex)
        {
            LOGGER.error("failed to publish at eventSeq={}; disconnecting all subscribers", model.eventSeq(), ex);
            tickSweep.abandon();
            secondSweep.abandon();
            accounts.clear();
            queue.clear();
            outbox.clear();
            loseAll();
        }
    }

    private void loseAll()
    {
        hub.loseAll();
        markets.values().forEach((market) -> market.watches().loseAll());
        final WatchGroup unstarted = new WatchGroup();
        for (MarketWatch watch = hub.takeNewWatch(); null != watch; watch = hub.takeNewWatch())
        {
            unstarted.add(watch);
        }
        unstarted.lose();
    }

    @Override
    public void onCycle(final long nowNs)
    {
        if (nowNs - nextTickNs >= 0)
        {
            nextTickNs = nowNs + TICK_NS;
            tickSweep.schedule();
        }
        guarded(this::sweep);
        guarded(() -> queue.drain(nowNs));
        outbox.send();
    }

    @Override
    public long idleTimeoutNs(final long nowNs)
    {
        if (tickSweep.isPending() || secondSweep.isPending())
        {
            return 0;
        }
        return queue.hasBacklog() ? POLL_INTERVAL_NS : nextTickNs - nowNs;
    }

    /** A silent stream would look like a quiet market, so current and future subscribers are disconnected. */
    @Override
    public void onStopped(final long nowNs)
    {
        if (!isStopped || nowNs - nextTickNs >= 0)
        {
            isStopped = true;
            nextTickNs = nowNs + TICK_NS;
            queue.clear();
            outbox.send();
            loseAll();
        }
    }

    private void sweep()
    {
        for (MarketWatch watch = hub.takeNewWatch(); null != watch; watch = hub.takeNewWatch())
        {
            markets.get(watch.instrumentId).watches().add(watch);
        }
        if (tickSweep.tryBegin())
        {
            ticks = (ticks + 1) % TICKS_PER_SECOND;
            openStreams();
            if (0 == ticks)
            {
                secondSweep.schedule();
            }
        }
        if (tickSweep.isRunning())
        {
            tickSweep.runSlice((market) -> market.onTick(model.clusterTimeNs(), 0 == ticks));
        }
        if (secondSweep.tryBegin())
        {
            tickers.beginSecond();
        }
        if (secondSweep.isRunning())
        {
            onSecond();
        }
    }

    private void openStreams()
    {
        for (List<Topic> topics = hub.takeNewTopics(); null != topics; topics = hub.takeNewTopics())
        {
            final String name = topics.get(0).name();
            final int at = name.indexOf('@');
            final MarketStreams market = marketsByName.get(name.substring(0, at));
            if (null != market)
            {
                market.open(name.substring(at + 1), topics);
            }
        }
    }

    private void onSecond()
    {
        final long nowNs = TimeUnit.MICROSECONDS.toNanos(epochMicros.getAsLong());
        // The watermark, before which no more trades will arrive. Recent trades may still be in flight, but none that
        // is older than the last event or more than DELAY_NS old.
        final long completeMs = TimeUnit.NANOSECONDS.toMillis(Math.max(model.clusterTimeNs(), nowNs - DELAY_NS));
        final boolean isOver = secondSweep.runSlice((market) ->
        {
            market.onSecond(completeMs, nowNs);
            tickers.onSecond(market.instrumentId(), completeMs, nowNs);
        });
        if (isOver)
        {
            tickers.endSecond();
        }
    }
}
