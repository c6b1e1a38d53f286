package io.lockstep.gateway.cluster;

import com.sun.management.ThreadMXBean;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.follow.ModelUpdater;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.report.ReplayServer;
import io.lockstep.gateway.report.ReportRecorder;
import io.lockstep.gateway.report.ReportStore;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.gateway.stream.StreamPublisher;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Bounds the read model's allocation for each order, with no subscribers. The budgets need no escape analysis. */
class FollowingAllocationTest
{
    private static final int ORDERS = 20_000;
    /** Beyond the growth of the model. */
    private static final long AGENT_BYTES_PER_ORDER = 1_100;
    private static final long STORE_BYTES_PER_ORDER = 100;

    private final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private volatile long lastClockThreadId;

    @Test
    void shouldAllocateLittleMoreThanTheModelKeeps(@TempDir final Path directory)
    {
        final List<UnsafeBuffer> events = BusyFlow.events(100, 2 * ORDERS).stream().map(UnsafeBuffer::new).toList();
        final ReportStore.Settings settings = new ReportStore.Settings(directory, 1, Long.MAX_VALUE, 1);
        try (ReportStore store = new ReportStore(settings, this::nanoTime, () -> 1))
        {
            final EventRecorder recorder = ReportRecorder.of(store);
            final ModelUpdater updater = new ModelUpdater();
            updater.attach(new AgentFixture.FakeFeed());
            updater.observe(new StreamPublisher(new StreamHub(), () -> 0, ExecutionIds.REPORT));
            updater.observe(new ReplayServer(null, store, null, 1));
            updater.record(recorder);
            updater.track(1, 0, true);
            follow(updater, recorder, events.subList(0, events.size() / 2));

            final long storeThreadId = lastClockThreadId;
            final long storeBefore = threads.getThreadAllocatedBytes(storeThreadId);
            final long agentBefore = threads.getCurrentThreadAllocatedBytes() - updater.model().heapBytes();
            follow(updater, recorder, events.subList(events.size() / 2, events.size()));
            final long agentBytes =
                (threads.getCurrentThreadAllocatedBytes() - updater.model().heapBytes() - agentBefore) / ORDERS;
            final long storeBytes = (threads.getThreadAllocatedBytes(storeThreadId) - storeBefore) / ORDERS;

            final String text = "bytes per order: the agent " + agentBytes + ", the report store " + storeBytes;
            System.out.println(text);
            assertTrue(store.sizeBytes() > 200L * ORDERS, "stored " + store.sizeBytes());
            assertTrue(agentBytes <= AGENT_BYTES_PER_ORDER && storeBytes <= STORE_BYTES_PER_ORDER, text);
        }
    }

    /** Only the store's thread reads its clock after the start. */
    private long nanoTime()
    {
        lastClockThreadId = Thread.currentThread().threadId();
        return 1;
    }

    /** The syncs keep the store's buffers from growing with the timing of its thread. */
    private static void follow(
        final ModelUpdater updater, final EventRecorder recorder, final List<UnsafeBuffer> events)
    {
        for (final UnsafeBuffer event : events)
        {
            final long eventSeq = updater.model().eventSeq() + 1;
            updater.onEvent(event, 0, event.capacity(), eventSeq, 0, 0);
            if (0 == eventSeq % 1_000)
            {
                recorder.sync();
            }
        }
    }
}
