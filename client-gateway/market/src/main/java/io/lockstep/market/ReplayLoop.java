package io.lockstep.market;

import io.lockstep.market.file.SymbolHistory;
import org.agrona.CloseHelper;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Sends the trades of all symbols at their times. It sends every trade, however late. Single-threaded. */
final class ReplayLoop implements AutoCloseable
{
    /** Trades in flight before the loop waits for their responses. */
    private static final int MAX_BATCH = 64;
    private static final long REPORT_INTERVAL_MS = 10_000;
    /** The house accounts are topped up whenever they have traded the volume of this many maximum-size orders. */
    private static final double ORDERS_PER_TOP_UP = 2;

    private final ExchangeSession session;
    private final MarketProvisioner setup;
    private final Consumer<String> progress;
    private final List<Track> tracks = new ArrayList<>();
    private final long firstUs;
    private final long endUs;
    private double ordersSinceTopUp;
    private long fileTimeUs;
    private long tradeCount;
    private long lateCount;
    private long lostCount;

    private record Track(SymbolHistory history, ReplayRules rules, TradeFeed feed, ReplayBook book)
    {
    }

    /** @param rules of each history's market, in the same order. */
    ReplayLoop(
        final ExchangeSession session,
        final MarketProvisioner setup,
        final List<SymbolHistory> histories,
        final List<ReplayRules> rules,
        final Consumer<String> progress)
    {
        this.session = session;
        this.setup = setup;
        this.progress = progress;
        final ClientOrderIdGenerator orderIds = new ClientOrderIdGenerator(setup.topUpHouse());
        for (int i = 0; i < histories.size(); i++)
        {
            tracks.add(new Track(histories.get(i), rules.get(i), new TradeFeed(histories.get(i), rules.get(i)),
                new ReplayBook(rules.get(i), orderIds, this::send)));
        }
        firstUs = histories.stream().mapToLong((history) -> history.first().timeUs()).min().orElseThrow();
        endUs = histories.stream().mapToLong(SymbolHistory::endUs).max().orElseThrow();
        fileTimeUs = firstUs;
    }

    /**
     * Quotes each market at its first price and trades once there. That first trade gives a new market its synthetic
     * candle history.
     */
    void open()
    {
        session.cancelQuotes();
        for (final Track track : tracks)
        {
            final long ticks = track.rules().ticks(track.history().first().open());
            track.book().trade(ticks, track.rules().minLots(ticks), true);
        }
        awaitResponses();
    }

    FileReplay.Result run(final double speed, final long delayMs)
    {
        final ReplaySchedule schedule = ReplaySchedule.of(firstUs, System.currentTimeMillis() + delayMs, speed);
        progress.accept("the files' " + instant(schedule.originUs()) + " is played at " +
            Instant.ofEpochMilli(schedule.startMs()) + "; they end at " + Instant.ofEpochMilli(schedule.dueMs(endUs)));
        long refreshMs = 0;
        long reportMs = System.currentTimeMillis() + REPORT_INTERVAL_MS;
        for (Track next = next(); null != next; next = next())
        {
            final long nowMs = System.currentTimeMillis();
            if (nowMs >= schedule.dueMs(next.feed().peek().timeUs()))
            {
                sendBatch(schedule, nowMs);
            }
            else if (nowMs >= refreshMs)
            {
                tracks.forEach((track) -> track.book().refresh());
                refreshMs = nowMs + ReplaySchedule.SECOND_MS;
            }
            else
            {
                session.poll();
            }
            if (nowMs >= reportMs)
            {
                report(schedule, nowMs);
                ordersSinceTopUp = ORDERS_PER_TOP_UP;
                reportMs = nowMs + REPORT_INTERVAL_MS;
            }
        }
        awaitResponses();
        return new FileReplay.Result(
            tradeCount, lateCount, session.orderRejectCount() + lostCount, session.lastOrderReject().name());
    }

    /** Returns the track with the oldest trade, or null if all have ended. */
    private Track next()
    {
        Track next = null;
        for (final Track track : tracks)
        {
            final TradeFeed.Trade trade = track.feed().peek();
            if (null != trade && (null == next || trade.timeUs() < next.feed().peek().timeUs()))
            {
                next = track;
            }
        }
        return next;
    }

    /** Sends due trades of one second. They are late if the last response comes after that second. */
    private void sendBatch(final ReplaySchedule schedule, final long nowMs)
    {
        final long second = schedule.dueMs(next().feed().peek().timeUs()) / ReplaySchedule.SECOND_MS;
        final long lastMs = (second + 1) * ReplaySchedule.SECOND_MS - 1;
        int count = 0;
        for (Track track = next(); null != track && count < MAX_BATCH &&
            schedule.dueMs(track.feed().peek().timeUs()) <= Math.min(nowMs, lastMs); track = next())
        {
            send(track, track.feed().take());
            count++;
        }
        awaitResponses();
        tradeCount += count;
        lateCount += System.currentTimeMillis() > lastMs ? count : 0;
    }

    private void send(final Track track, final TradeFeed.Trade trade)
    {
        final long maxLots = track.rules().maxLots(trade.ticks());
        for (long left = trade.lots(); left > 0; left -= maxLots)
        {
            final long lots = Math.min(left, maxLots);
            track.book().trade(trade.ticks(), lots, trade.isTakerBuy());
            ordersSinceTopUp += (double)lots / maxLots;
            if (ordersSinceTopUp >= ORDERS_PER_TOP_UP)
            {
                awaitResponses();
                setup.topUpHouse();
                ordersSinceTopUp = 0;
            }
        }
        fileTimeUs = trade.timeUs();
    }

    private void send(final OrderCommand command)
    {
        while (!session.offer(command))
        {
            session.poll();
        }
    }

    private void awaitResponses()
    {
        while (!session.isQuiet())
        {
            session.poll();
        }
        if (session.takeOrderLost())
        {
            // An order with an unknown outcome may have been applied after its cancel, and would then rest for ever.
            lostCount++;
            session.cancelQuotes();
            tracks.forEach((track) -> track.book().requote());
        }
    }

    private void report(final ReplaySchedule schedule, final long nowMs)
    {
        progress.accept(nowMs < schedule.startMs() ?
            "starting in " + (schedule.startMs() - nowMs) / ReplaySchedule.SECOND_MS + " s" :
            "at " + instant(fileTimeUs) + " (" + 100 * (fileTimeUs - firstUs) / Math.max(1, endUs - firstUs) + " %): " +
            tradeCount + " trades, " + lateCount + " late, " + session.orderRejectCount() + " orders rejected");
    }

    private static Instant instant(final long timeUs)
    {
        return Instant.ofEpochSecond(timeUs / 1_000_000);
    }

    @Override
    public void close()
    {
        tracks.forEach((track) -> CloseHelper.quietClose(track.feed()));
    }
}
