package io.lockstep.gateway.checkpoint;

import io.aeron.exceptions.AeronException;
import io.lockstep.gateway.cluster.BusyFlow;
import io.lockstep.gateway.cluster.ListedEvents;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.follow.ModelUpdater;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.gateway.report.ReportRecorder;
import io.lockstep.gateway.report.ReportStore;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.service.RandomExchange;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class ReportBackfillerTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);

    @TempDir
    private Path directory;
    private volatile CompletableFuture<Void> diskResumed = CompletableFuture.completedFuture(null);
    private int tailCount;
    private int failuresLeft;

    /** The store's thread reads this clock after each write. */
    private long nanoTime()
    {
        diskResumed.join();
        return 1;
    }

    private ReportStore openStore(final String name)
    {
        return new ReportStore(
            new ReportStore.Settings(directory.resolve(name), 1, Long.MAX_VALUE, 10_000_000), this::nanoTime, () -> 1);
    }

    private ModelUpdater start(final String name, final EventRecorder recorder, final List<UnsafeBuffer> events)
    {
        final Path file = directory.resolve(name + ".model");
        final ModelUpdater updater = new ModelUpdater();
        updater.attach(new RestoringEventFeed(
            updater, new ModelLoader(file, (minEventSeq, stop) -> null, Long.MAX_VALUE),
            new ModelSaver(file, recorder), recorder,
            (checkpoint, handler) ->
            {
                tailCount++;
                if (checkpoint.eventSeq() > events.size() / 2 && failuresLeft-- > 0)
                {
                    throw new AeronException("the archive does not answer");
                }
                return new ListedEvents(events, checkpoint, handler, checkpoint.isStart() ? 16 : 64);
            }));
        return updater;
    }

    private static void pollUntil(final ModelUpdater updater, final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            updater.poll();
            updater.track(1, updater.eventSeq(), updater.eventSeq() > 0);
            assertNull(updater.fault());
            assertFalse(Thread.currentThread().isInterrupted());
        }
    }

    @Test
    void shouldFollowTheEventsPastAPausedStoreAndLoseNoReport()
    {
        final List<UnsafeBuffer> events = BusyFlow.events(100, 50_000).stream().map(UnsafeBuffer::new).toList();
        try (ReportStore store = openStore("paused"))
        {
            final EventRecorder recorder = ReportRecorder.of(store);
            final ModelUpdater updater = start("paused", recorder, events);
            pollUntil(updater, () -> recorder.eventSeq() > 1_000);
            recorder.sync();
            diskResumed = new CompletableFuture<>();
            try
            {
                pollUntil(updater, () -> events.size() == updater.eventSeq());
            }
            finally
            {
                diskResumed.complete(null);
            }
            final long bufferedEventSeq = recorder.eventSeq();
            pollUntil(updater, () -> events.size() == recorder.eventSeq());

            assertEquals(ReplayStatus.COMPLETE, store.after(1_000, 0, events.size()).join().status());
            assertEquals(0, store.lossCount());
            assertTrue(bufferedEventSeq < events.size(), "the buffer is bounded");
            updater.close();
        }
    }

    @Test
    void shouldBackfillTheReportsThatTheModelWouldHaveRecorded()
    {
        final RandomExchange exchange = new RandomExchange(SEED, 6_000, 1);
        final List<UnsafeBuffer> events = LongStream.rangeClosed(1, exchange.eventCount()).mapToObj(exchange::event)
            .toList();
        final List<String> expected = record("steady", events, (eventSeq) -> false, 0);
        final SplittableRandom random = new SplittableRandom(SEED);
        failuresLeft = 3;
        final List<String> backfilled = record("slow", events, (eventSeq) -> 0 == random.nextInt(3), 0);

        assertTrue(tailCount > 20 && failuresLeft < 0, tailCount + " tails");
        assertIterableEquals(expected, backfilled, "seed " + SEED);
        // The model that a restart loads is never ahead of the journal.
        assertIterableEquals(
            expected, record("restarted", events, (eventSeq) -> eventSeq > events.size() / 2, events.size()),
            "seed " + SEED);
    }

    /**
     * @param isFull by the recorder's last event.
     * @param restartEventSeq the gateway is restarted with a good disk once its model is there; 0 for never.
     */
    private List<String> record(
        final String name, final List<UnsafeBuffer> events, final LongPredicate isFull, final long restartEventSeq)
    {
        try (ReportStore store = openStore(name))
        {
            final EventRecorder real = ReportRecorder.of(store);
            ModelUpdater updater = start(name, (EventRecorder)Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[]{EventRecorder.class}, (proxy, method, args) ->
                "isFull".equals(method.getName()) ? isFull.test(real.eventSeq()) : method.invoke(real, args)), events);
            if (0 != restartEventSeq)
            {
                final ModelUpdater first = updater;
                pollUntil(first, () -> restartEventSeq == first.eventSeq());
                first.close();
                updater = start(name, real, events);
            }
            pollUntil(updater, () -> events.size() == real.eventSeq());
            updater.close();
            return updater.model().accounts().stream().map(AccountView::accountId).sorted()
                .flatMap((accountId) -> reportsOf(store, accountId).stream()).toList();
        }
    }

    private static List<String> reportsOf(final ReportStore store, final long accountId)
    {
        final List<String> texts = new ArrayList<>();
        for (int count = -1; count != texts.size(); )
        {
            count = texts.size();
            for (final ChangeReport report : store.after(accountId, count, 0).join().reports())
            {
                final OrderView order = (OrderView)report.order();
                texts.add(Arrays.asList(
                    report.accountSeq(), report.eventSeq(), report.change(), report.fill(),
                    report.replacedClientOrderId(), order.terms(), order.progress(), order.extras(),
                    order.cancelClientOrderId(), order.oldClientOrderId(), order.isCancelledByStaff()).toString());
            }
        }
        return texts;
    }
}
