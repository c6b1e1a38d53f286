package io.lockstep.benchmarks.load;

import io.lockstep.tools.AsyncConnection;
import io.lockstep.tools.ToolException;
import io.lockstep.tools.WebSocketClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.EpochMicroClock;
import org.agrona.concurrent.SystemEpochMicroClock;

/**
 * Subscribes many WebSocket connections to the load's trade stream, and measures each message's latency from the
 * trade's timestamp. One thread reads all connections.
 */
final class TradeStreamSubscribers implements AutoCloseable
{
    private static final String PATH =
        "/ws/" + LoadInstrument.HTTP_SYMBOL.toLowerCase(Locale.ROOT) + "@trade?timeUnit=MICROSECOND";
    private static final String QUESTION = "{\"method\":\"LIST_SUBSCRIPTIONS\",\"id\":1}";
    private static final String TIME = "\"E\":";
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final EventLoopGroup group = AsyncConnection.eventLoops(1);
    private final EpochMicroClock clock = new SystemEpochMicroClock();
    private final AtomicInteger ready = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private final List<Reader> readers = new CopyOnWriteArrayList<>();
    private Histogram ages = new Histogram(3);
    private long fromUs = Long.MAX_VALUE;

    /** Reads one connection. */
    private final class Reader
    {
        private long trades;

        void onMessage(final ByteBuf bytes)
        {
            final String message = bytes.toString(StandardCharsets.US_ASCII);
            final int at = message.indexOf(TIME);
            if (at < 0)
            {
                ready.incrementAndGet();
                return;
            }
            final int begin = at + TIME.length();
            onTrade(this, Long.parseLong(message, begin, message.indexOf(',', begin), 10));
        }
    }

    private synchronized void onTrade(final Reader reader, final long tradeTimeUs)
    {
        reader.trades++;
        if (tradeTimeUs >= fromUs)
        {
            ages.recordValue(Math.max(0, TimeUnit.MICROSECONDS.toNanos(clock.microTime() - tradeTimeUs)));
        }
    }

    /** Opens {@code count} connections in sequence, and waits until all are subscribed. */
    TradeStreamSubscribers(final URI gateway, final int count)
    {
        try
        {
            for (int i = 0; i < count; i++)
            {
                final Reader reader = new Reader();
                final WebSocketClientConnection connection = new WebSocketClientConnection(group);
                connection.onClose((cause) -> lost.incrementAndGet());
                connection.open(gateway, PATH, TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS), reader::onMessage);
                // The response to this request confirms that the subscription is active.
                connection.send(QUESTION);
                readers.add(reader);
            }
            if (!Polling.until(TIMEOUT_NS, () -> ready.get() == count || lost.get() > 0) || lost.get() > 0)
            {
                throw new IOException("a subscription was not confirmed");
            }
        }
        catch (final IOException ex)
        {
            close();
            throw new ToolException("only " + ready.get() + " of " + count + " readers could subscribe (" +
                ex.getMessage() + "); the gateway's websocket.max.connections must allow them", ex);
        }
    }

    /** Resets the counts, and measures the trades that occur {@code delayNs} or more from now. */
    synchronized void begin(final long delayNs)
    {
        ages = new Histogram(3);
        readers.forEach((reader) -> reader.trades = 0);
        fromUs = clock.microTime() + TimeUnit.NANOSECONDS.toMicros(delayNs);
    }

    /**
     * Returns true if all readers have the same count, and at least {@code trades}. Their counts include the warm-up.
     */
    private synchronized boolean haveAll(final long trades)
    {
        final long first = readers.get(0).trades;
        return first >= trades && readers.stream().allMatch((reader) -> first == reader.trades);
    }

    /**
     * Waits until every reader has every trade, and adds the latencies to the results. A missing trade or a lost
     * connection voids the run.
     *
     * @param trades number of trades after the warm-up.
     */
    void end(final long trades, final long durationS, final ResultCollector lines, final List<String> voidReasons)
    {
        if (!Polling.until(TIMEOUT_NS, () -> lost.get() > 0 || haveAll(trades)) || lost.get() > 0)
        {
            voidReasons.add("not every reader got every trade; connections lost: " + lost.get());
        }
        synchronized (this)
        {
            lines.add("readers", readers.size())
                .add("read_messages", ages.getTotalCount())
                .add("read_messages_per_s", ages.getTotalCount() / durationS)
                .addMicros("read_age", ages);
        }
    }

    /** Returns a copy of the latencies from trade to delivery, in nanoseconds. */
    synchronized Histogram ages()
    {
        return ages.copy();
    }

    @Override
    public void close()
    {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
