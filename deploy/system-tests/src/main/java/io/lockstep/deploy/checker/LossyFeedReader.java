package io.lockstep.deploy.checker;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.client.FeedReader;
import io.lockstep.client.feed.Book;
import io.lockstep.client.feed.BookLevel;
import io.lockstep.client.feed.BookOrder;
import io.lockstep.client.feed.FeedListener;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.process.Await;
import io.lockstep.net.MediaDrivers;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.feed.FeedOrderExecutedDecoder;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Follows both feeds on its own thread, through a media driver that drops datagrams, and records its books after each
 * command.
 */
final class LossyFeedReader implements Agent, FeedListener, AutoCloseable
{
    private static final double INCREMENT_LOSS = 0.03;
    /**
     * The loss rate on the snapshot stream. Without retransmission, no long snapshot would arrive complete at a higher
     * rate.
     */
    private static final double SNAPSHOT_LOSS = 0.002;
    /**
     * The length of a simulated outage. Random loss rarely hits the same packet in both feeds, so without outages a
     * short run might see no recovery.
     */
    private static final int OUTAGE_DATAGRAMS = 40;
    private static final int OUTAGE_PERIOD_DATAGRAMS = 400;
    private static final int SNAPSHOT_STREAM_ID = 202;
    private static final long IDLE_MS = 4;
    private static final long CATCH_UP_TIMEOUT_MS = 120_000;

    private final String name;
    private final ClientHistory history;
    private final MediaDriver driver;
    private final FeedReader reader;
    private final AgentRunner runner;
    /** Guarded by this, as are the three fields below. */
    private final List<BookState> states = new ArrayList<>();
    private final List<PublicTrade> trades = new ArrayList<>();
    private final Map<Integer, Long> digests = new HashMap<>();
    private int changedBookCount;
    private volatile boolean needsOutage;
    /** Confined to the driver's thread. */
    private int incrementCount;

    /** @param isReliable false to have Aeron skip lost datagrams, so that the reader must close the gaps. */
    LossyFeedReader(final Endpoints endpoints, final boolean isReliable, final ClientHistory history, final long seed)
    {
        this.name = isReliable ? "feed-reader-reliable" : "feed-reader-unreliable";
        this.history = history;
        this.needsOutage = !isReliable;
        driver = MediaDriver.launch(MediaDrivers.context(endpoints.instance().aeronDir(name).toString())
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(IDLE_MS))
            .reliableStream(isReliable)
            .receiveChannelEndpointSupplier(lossyEndpoints(new Random(seed))));
        reader = FeedReader.launch(new FeedReader.Context()
            .feeds(endpoints.feeds())
            .responseHost(endpoints.feedResponseHost())
            .aeronDirectoryName(driver.aeronDirectoryName())
            .errorHandler(this::onError)
            .listener(this));
        runner = new AgentRunner(new SleepingMillisIdleStrategy(IDLE_MS), this::onError, null, this);
    }

    void start()
    {
        AgentRunner.startOnThread(runner);
    }

    /** Waits until the reader has caught up with the events, and checks all that it saw. */
    List<Violation> findings(final FeedChecker checker)
    {
        Await.until(CATCH_UP_TIMEOUT_MS, () -> isCurrent(checker));
        synchronized (this)
        {
            history.tally().add(RunCounters.Note.FEED_BOOKS_CHECKED, states.size());
            return checker.findings(name, states, trades);
        }
    }

    @Override
    public synchronized int doWork()
    {
        return reader.poll();
    }

    @Override
    public String roleName()
    {
        return name;
    }

    @Override
    public void onLive()
    {
        history.write(name + ": live at sequence " + reader.keeper().sequence());
    }

    @Override
    public void onStale()
    {
        history.write(name + ": stale at sequence " + reader.keeper().sequence());
    }

    @Override
    public void onOrderExecuted(final Book book, final FeedOrderExecutedDecoder trade)
    {
        trades.add(
            new PublicTrade(trade.tradeId(), book.instrumentId(), trade.side(), trade.price(), trade.quantity()));
    }

    @Override
    public void onBookChanged(final Book book)
    {
        long digest = 0;
        for (final Side side : List.of(Side.BUY, Side.SELL))
        {
            for (BookLevel level = book.best(side); null != level; level = level.next())
            {
                for (BookOrder order = level.first(); null != order; order = order.next())
                {
                    digest = BookState.extend(digest, book.instrumentId(), side, order.price(), order.quantity());
                }
            }
        }
        digests.put(book.instrumentId(), digest);
        changedBookCount++;
    }

    @Override
    public void onCommandEnd(final long sequence)
    {
        // Detect a recovery: a snapshot changes every book at once, which no command of the run does.
        if (!states.isEmpty() && changedBookCount == digests.size())
        {
            history.tally().add(RunCounters.Note.FEED_RECOVERIES, 1);
            needsOutage = false;
        }
        changedBookCount = 0;
        states.add(new BookState(reader.keeper().timeNs(), digests.values().stream().reduce(0L, Long::sum)));
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(runner, reader, driver);
    }

    private synchronized boolean isCurrent(final FeedChecker checker)
    {
        return checker.isCurrent(states);
    }

    private void onError(final Throwable error)
    {
        history.fail(name + ": " + error);
    }

    private boolean isLost(final int streamId, final Random random)
    {
        if (SNAPSHOT_STREAM_ID == streamId)
        {
            return random.nextDouble() < SNAPSHOT_LOSS;
        }
        incrementCount = (incrementCount + 1) % OUTAGE_PERIOD_DATAGRAMS;
        return needsOutage && incrementCount >= OUTAGE_PERIOD_DATAGRAMS - OUTAGE_DATAGRAMS ||
            random.nextDouble() < INCREMENT_LOSS;
    }

    private ReceiveChannelEndpointSupplier lossyEndpoints(final Random random)
    {
        return (channel, dispatcher, status, context) ->
            new ReceiveChannelEndpoint(channel, dispatcher, status, context)
            {
                @Override
                public int onDataPacket(
                    final DataHeaderFlyweight header, final UnsafeBuffer buffer, final int length,
                    final InetSocketAddress source, final int transportIndex)
                {
                    if (!isLost(header.streamId(), random))
                    {
                        return super.onDataPacket(header, buffer, length, source, transportIndex);
                    }
                    history.tally().add(RunCounters.Note.FEED_DATAGRAMS_DROPPED, 1);
                    return length;
                }
            };
    }
}
