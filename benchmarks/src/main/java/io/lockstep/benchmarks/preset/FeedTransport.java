package io.lockstep.benchmarks.preset;

import io.lockstep.benchmarks.load.CommandOutcomeListener;
import io.lockstep.benchmarks.load.LoadInstrument;
import io.lockstep.benchmarks.load.OrderTransport;
import io.lockstep.benchmarks.load.ScheduledCommand;
import io.lockstep.client.FeedReader;
import io.lockstep.client.feed.FeedListener;
import io.lockstep.tools.ToolException;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Adds feed readers to a transport. They run on the transport's thread, so that neither the private reports nor the
 * public feed have a latency advantage. Orders must alternate between resting and trading, because each order then
 * produces one packet with one message.
 */
final class FeedTransport implements OrderTransport, FeedListener
{
    /** How many orders the slowest reader may lag behind. The limit keeps the rate to what all readers can sustain. */
    static final int MAX_IN_FLIGHT = 512;

    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final OrderTransport session;
    private final Supplier<FeedReader.Context> contexts;
    private final IdleStrategy idle;
    private final List<FeedReader> readers = new ArrayList<>();
    /** The feed's sequence once it has published every order that was sent. */
    private long sentSequence;
    private long messageNs = System.nanoTime();
    private int staleCount;

    FeedTransport(final OrderTransport session, final Supplier<FeedReader.Context> contexts, final IdleStrategy idle)
    {
        this.session = session;
        this.contexts = contexts;
        this.idle = idle;
    }

    /** Each reader has a socket and a book of its own. Returns once all are live. */
    void setReaderCount(final int count)
    {
        while (readers.size() > count)
        {
            readers.removeLast().close();
        }
        while (readers.size() < count)
        {
            readers.add(FeedReader.launch(contexts.get().listener(this)));
        }
        await("the readers' snapshots", () -> readers.stream().map(FeedReader::keeper)
            .allMatch((keeper) -> keeper.isLive() && null != keeper.book(LoadInstrument.INSTRUMENT_ID)));
        sentSequence = readers.get(0).keeper().sequence();
    }

    /** Returns the time at which the last reader got the last order's message. */
    long awaitMessages()
    {
        await("all messages", () -> lag() <= 0);
        if (lag() < 0)
        {
            throw new ToolException("the feed has messages of other traders; measure an exchange without any");
        }
        return messageNs;
    }

    /** How often a reader has needed a new snapshot, or was closed. */
    int staleCount()
    {
        return staleCount;
    }

    /** The number of orders by which the slowest reader lags. */
    private long lag()
    {
        long sequence = Long.MAX_VALUE;
        for (final FeedReader reader : readers)
        {
            sequence = Math.min(sequence, reader.keeper().sequence());
        }
        return sentSequence - sequence;
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final long beginNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            requireRecent(beginNs, what);
            idle.idle(poll());
        }
    }

    private static void requireRecent(final long timeNs, final String what)
    {
        if (System.nanoTime() - timeNs > TIMEOUT_NS)
        {
            throw new ToolException("timed out waiting for " + what);
        }
    }

    @Override
    public void begin(final String runId, final CommandOutcomeListener listener)
    {
        session.begin(runId, listener);
    }

    @Override
    public boolean send(final ScheduledCommand command)
    {
        if (lag() >= MAX_IN_FLIGHT)
        {
            requireRecent(messageNs, "the slowest reader");
            return false;
        }
        final boolean isSent = session.send(command);
        sentSequence += isSent ? 1 : 0;
        return isSent;
    }

    @Override
    public int poll()
    {
        int workCount = session.poll();
        for (final FeedReader reader : readers)
        {
            workCount += reader.poll();
        }
        return workCount;
    }

    @Override
    public void onCommandEnd(final long sequence)
    {
        messageNs = System.nanoTime();
    }

    @Override
    public void onStale()
    {
        staleCount++;
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(readers);
        session.close();
    }
}
