package io.lockstep.client;

import com.sun.management.ThreadMXBean;
import io.lockstep.client.feed.FeedListener;
import io.lockstep.client.feed.FeedScript;
import io.lockstep.testing.TestPorts;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static io.lockstep.sbe.common.Side.BUY;
import static io.lockstep.sbe.common.Side.SELL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Reads scripted feeds over loopback. The reader's clock moves only when the test moves it. */
class FeedReaderTest implements FeedListener
{
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final List<String> states = new ArrayList<>();
    private final FeedScript script = new FeedScript(100);
    private final AeronConnection publisher = new AeronConnection(null, null, "feeds", errors::add);
    private FeedReader reader;
    private long nowNs;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(reader, publisher);
    }

    @Test
    void shouldJoinLateFollowEitherFeedAndRecoverFromAGapAndFromSilence()
    {
        final ScriptedFeed a = new ScriptedFeed(publisher.aeron(), TestPorts.findBase());
        final ScriptedFeed b = new ScriptedFeed(publisher.aeron(), TestPorts.findBase());
        script.add(BUY, 10, 1).add(BUY, 10, 2).add(SELL, 12, 3).command();
        launch(a.address() + ", " + b.address());
        awaitCurrent(() -> a.serve(script));
        await("the end of the snapshots", () -> b.hasReader() && !a.hasSnapshotReader());

        a.close();
        b.send(List.of(new UnsafeBuffer(new byte[3])));
        b.send(script.execute(0, 1).command());
        awaitCurrent(Thread::onSpinWait);
        assertEquals(List.of("live"), states);
        assertEquals("this feed packet must have 8 bytes or more: 3", errors.remove(0).getMessage());

        script.delete(0).command();
        b.send(script.add(SELL, 11, 1).command());
        awaitCurrent(() -> b.serve(script));
        assertEquals(List.of("live", "stale", "live"), states);

        await("silence", () ->
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            return !reader.keeper().isLive();
        });
        b.send(script.heartbeat());
        awaitCurrent(Thread::onSpinWait);
        assertEquals(List.of(), errors);
        assertPollsWithoutAllocation(b);
    }

    @Test
    void shouldNameAWrongAddress()
    {
        assertEquals("feeds must be given", rejection(null));
        assertEquals("feeds must be HOST:PORT, separated by commas: 127.0.0.1:1,", rejection("127.0.0.1:1,"));
        assertEquals("the port of a feed must be 1 to 65534: 65535", rejection("127.0.0.1:65535"));
    }

    private void assertPollsWithoutAllocation(final ScriptedFeed feed)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        long allocatedBytes = 0;
        for (int round = 0; round < 5; round++)
        {
            for (int i = 0; i < 200; i++)
            {
                feed.send(script.add(BUY, 5, 1).delete(0).command());
            }
            final long before = threads.getCurrentThreadAllocatedBytes();
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(40);
            while (reader.keeper().sequence() < script.sequence() && System.nanoTime() - deadlineNs < 0)
            {
                reader.poll();
                Thread.yield();
            }
            allocatedBytes = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(script.sequence(), reader.keeper().sequence());
        assertTrue(allocatedBytes <= 2048, "allocated " + allocatedBytes);
    }

    private String rejection(final String feeds)
    {
        return assertThrows(IllegalArgumentException.class, () -> launch(feeds)).getMessage();
    }

    private void launch(final String feeds)
    {
        reader = FeedReader.launch(
            new FeedReader.Context().feeds(feeds).listener(this).errorHandler(errors::add).nanoClock(() -> nowNs));
    }

    private void awaitCurrent(final Runnable feed)
    {
        await("sequence " + script.sequence(), () ->
        {
            feed.run();
            return reader.keeper().isLive() && script.sequence() == reader.keeper().sequence();
        });
        assertEquals(script.book(), FeedScript.describe(reader.keeper().book(FeedScript.INSTRUMENT_ID)));
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        Await.until(() -> what + " " + states + " " + errors, () ->
        {
            publisher.onOffered();
            reader.poll();
            return condition.getAsBoolean();
        });
    }

    @Override
    public void onLive()
    {
        states.add("live");
    }

    @Override
    public void onStale()
    {
        states.add("stale");
    }
}
