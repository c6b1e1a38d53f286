package io.lockstep.gateway.checkpoint;

import io.aeron.exceptions.AeronException;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.follow.ModelUpdater;
import io.lockstep.gateway.model.HeapEstimator;
import io.lockstep.gateway.model.ModelText;
import io.lockstep.gateway.model.ModelWriter;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import io.lockstep.gateway.model.candle.TradeSummary;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.report.ReportId;
import io.lockstep.gateway.report.ReportRecorder;
import io.lockstep.gateway.report.ReportStore;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.service.RandomExchange;
import io.lockstep.util.UncheckedIo;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * From any start point, the read model must end up equal to one that has replayed all events. The seed is printed on
 * failure and set by {@code -Dmodel.seed}.
 */
@Timeout(120)
@Tag("system")
class RestoringEventFeedTest
{
    private static final int COMMANDS = 2_000;
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final RandomExchange EXCHANGE = new RandomExchange(SEED, COMMANDS, COMMANDS / 2);
    private static final RandomExchange OTHER_EXCHANGE = new RandomExchange(SEED + 1, COMMANDS, COMMANDS / 2);

    @TempDir
    private Path directory;
    private final List<Long> beginnings = new ArrayList<>();
    private RandomExchange exchange = EXCHANGE;
    /** The answers of the last run to a replay of each account from the first event. */
    private Set<ReplayStatus> replays;
    private boolean hasSnapshot;
    private long maxHeapBytes = Long.MAX_VALUE;
    private volatile long firstRecorded = 1;
    private long lastRecorded = EXCHANGE.eventCount();
    /** Whether the events before the snapshot cannot be read until the gateway's model has all later ones. */
    private boolean isPastFailing;
    private volatile int pastFailureCount;
    private BackfillWindow window;
    /** A tail that starts before this event delivers none after it. The run ends once one has got there. */
    private long stallEventSeq = Long.MAX_VALUE;
    private volatile boolean hasStalled;
    /** Called in each duty cycle. The run goes on while it returns true. */
    private Predicate<ModelUpdater> goesOn = (feed) -> false;
    private long nowNs = 1;
    private final AtomicLong readCount = new AtomicLong();

    /** The events of the exchange, up to one. */
    private final class Tail implements EventFeed
    {
        private final EventHandler handler;
        private final boolean isOfThisExchange;
        private final long lastEventSeq;
        private long eventSeq;
        private long position;

        private Tail(final Checkpoint checkpoint, final EventHandler handler)
        {
            this.handler = handler;
            this.eventSeq = checkpoint.eventSeq();
            this.position = checkpoint.position();
            this.lastEventSeq = eventSeq < stallEventSeq ? Math.min(stallEventSeq, lastRecorded) : lastRecorded;
            this.isOfThisExchange = checkpoint.isStart() || eventSeq > lastRecorded ||
                checkpoint.chainHash() == hash(eventSeq);
        }

        @Override
        public int poll(final int eventLimit)
        {
            int polled = 0;
            if (eventSeq + 1 < firstRecorded || eventSeq > lastRecorded || !isOfThisExchange)
            {
                throw new TailHaltedException("no node can go on after event " + eventSeq);
            }
            // The first failure shows that the agent's thread has taken over the backfill.
            while (polled < eventLimit && eventSeq < lastEventSeq && (!isPastFailing || pastFailureCount > 0))
            {
                final UnsafeBuffer event = exchange.event(eventSeq + 1);
                final long endPosition = EventStream.positionAfter(position, event.capacity());
                handler.onEvent(event, 0, event.capacity(), eventSeq + 1, endPosition, hash(eventSeq + 1));
                eventSeq++;
                position = endPosition;
                polled++;
            }
            readCount.addAndGet(polled);
            if (eventSeq == stallEventSeq)
            {
                hasStalled = true;
            }
            return polled;
        }

        @Override
        public void close()
        {
        }
    }

    private long hash(final long eventSeq)
    {
        final UnsafeBuffer event = exchange.event(eventSeq);
        return event.getLong(event.capacity() - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    private SnapshotModelBuilder snapshot(final long minEventSeq)
    {
        final SnapshotModelBuilder snapshot = new SnapshotModelBuilder();
        exchange.snapshot().forEach((record) -> snapshot.onRecord(new UnsafeBuffer(record), 0));
        return hasSnapshot && snapshot.eventSeq() >= minEventSeq ? snapshot : null;
    }

    /** Run a gateway until it has all events and all of the past that can be had; returns its model. */
    private ReadModel run(final long maxEventsToRead)
    {
        beginnings.clear();
        readCount.set(0);
        hasStalled = false;
        final Path file = directory.resolve("model");
        final ModelUpdater feed = new ModelUpdater();
        final ReportStore store = new ReportStore(
            new ReportStore.Settings(directory.resolve("reports"), 1, Long.MAX_VALUE, 10_000_000), () -> 1, () -> 1);
        final EventRecorder recorder = ReportRecorder.of(store);
        final RestoringEventFeed events = new RestoringEventFeed(
            feed,
            new ModelLoader(file, (minEventSeq, stop) -> snapshot(minEventSeq), maxEventsToRead, maxHeapBytes, window),
            new ModelSaver(file, recorder), recorder,
            (checkpoint, handler) ->
            {
                beginnings.add(checkpoint.eventSeq());
                if (isPastFailing && beginnings.size() > 1 && feed.eventSeq() < lastRecorded)
                {
                    assertTrue(0 == pastFailureCount++ || feed.model().eventSeq() > beginnings.get(0), "it is frozen");
                    throw new AeronException("the archive does not answer");
                }
                return new Tail(checkpoint, handler);
            });
        feed.attach(events);
        while (!feed.hasCaughtUp() || goesOn.test(feed) || events.isReadingHistory() && !hasStalled)
        {
            if (0 == feed.poll())
            {
                Thread.onSpinWait();
            }
            feed.track(nowNs, lastRecorded, true);
            assertEquals(null, feed.fault());
        }
        feed.close();
        replays = feed.model().accounts().stream()
            .map((account) -> store.after(account.accountId(), new ReportId(0, 0), lastRecorded).join().status())
            .collect(Collectors.toSet());
        assertFalse(replays.contains(ReplayStatus.UNAVAILABLE), "the journal has reached the last event");
        store.close();
        return feed.model();
    }

    /** Runs a gateway that stops at the last command up to an event. Returns its last event. */
    private long runUntil(final long eventSeq)
    {
        lastRecorded = eventSeq;
        while (!exchange.isLastOfCommand(lastRecorded))
        {
            lastRecorded--;
        }
        final long saved = run(10).eventSeq();
        lastRecorded = exchange.eventCount();
        return saved;
    }

    private void assertWhole(final ReadModel model)
    {
        final ReadModel expected = new ReadModel();
        for (int eventSeq = 1; eventSeq <= lastRecorded; eventSeq++)
        {
            expected.apply(exchange.event(eventSeq), 0);
        }
        final Map<String, String> parts = ModelText.of(model);
        ModelText.of(expected).forEach((name, part) -> assertEquals(part, parts.get(name), "seed " + SEED + name));
    }

    @Test
    void shouldReadAllEventsWithoutSnapshotAndFile()
    {
        assertWhole(run(10));
        assertEquals(List.of(0L), beginnings);
    }

    @Test
    void shouldGoOnWithItsFile()
    {
        assertWhole(run(10));
        assertWhole(run(10));
        assertEquals(List.of(exchange.eventCount() - 1L), beginnings);
    }

    @Test
    void shouldBeginWithTheSnapshotAndReadThePastAfterwards()
    {
        hasSnapshot = true;
        assertWhole(run(10));
        assertEquals(List.of(snapshot(0).eventSeq(), 0L), beginnings);
        assertWhole(run(10));
        assertEquals(List.of(exchange.eventCount() - 1L), beginnings);
    }

    @Test
    void shouldNotBuildASecondModelThatTheHeapCannotHold()
    {
        hasSnapshot = true;
        maxHeapBytes = HeapEstimator.neededBytes(2 * snapshot(0).model().heapBytes()) - 1;
        assertTrue(run(10).isHistoryMissing());
        assertEquals(List.of(snapshot(0).eventSeq()), beginnings);
    }

    @Test
    void shouldReadThePastFromAFileThatIsOlderThanTheSnapshot()
    {
        final long saved = runUntil(exchange.eventCount() / 5);
        hasSnapshot = true;
        assertWhole(run(10));
        assertEquals(List.of(snapshot(0).eventSeq(), saved - 1), beginnings);
        assertEquals(Set.of(ReplayStatus.COMPLETE), replays, "the backfill continues the journal");
    }

    @Test
    void shouldFollowTheEventsWhileTheEndOfTheBackfillFails()
    {
        hasSnapshot = true;
        final long snapshotEventSeq = snapshot(0).eventSeq();
        hasSnapshot = false;
        runUntil(snapshotEventSeq - 100);
        hasSnapshot = true;
        isPastFailing = true;

        assertWhole(run(10));
        assertTrue(pastFailureCount > 0);
        assertEquals(Set.of(ReplayStatus.COMPLETE), replays);
    }

    @Test
    void shouldKeepItsReportsThroughARunThatCannotOpenThem() throws IOException
    {
        runUntil(exchange.eventCount() / 5);
        final Path lock = directory.resolve("reports/lock");
        Files.delete(lock);
        Files.createDirectory(lock);
        run(10);
        assertEquals(Set.of(ReplayStatus.EXPIRED), replays);

        Files.delete(lock);
        assertWhole(run(10));
        assertEquals(Set.of(ReplayStatus.COMPLETE), replays);
    }

    @Test
    void shouldKeepThePastWhenNothingHappensAfterTheSnapshot()
    {
        hasSnapshot = true;
        lastRecorded = snapshot(0).eventSeq();
        assertWhole(run(10));
        assertWhole(run(10));
        assertEquals(List.of(lastRecorded - 1), beginnings);
    }

    @Test
    void shouldReadAFewEventsRatherThanASnapshot()
    {
        hasSnapshot = true;
        assertWhole(run(exchange.eventCount()));
        assertEquals(List.of(0L), beginnings);
    }

    @Test
    void shouldDoWithoutEventsThatAreGone()
    {
        hasSnapshot = true;
        firstRecorded = snapshot(0).eventSeq() + 1;
        assertTrue(run(10).isHistoryMissing());
        assertTrue(run(exchange.eventCount()).isHistoryMissing());
        assertEquals(List.of(exchange.eventCount() - 1L, 0L), beginnings);
    }

    @Test
    void shouldRetryUntilTheNodesHaveFetchedTheirOlderEvents()
    {
        hasSnapshot = true;
        firstRecorded = snapshot(0).eventSeq() + 1;
        goesOn = (feed) ->
        {
            nowNs += BackfillPlanner.FIRST_RETRY_NS;
            firstRecorded = beginnings.size() > 2 ? 1 : firstRecorded;
            return feed.model().isHistoryMissing();
        };

        assertWhole(run(10));
    }

    @Test
    void shouldSaveItsModelDuringTheBackfillAndResumeAfterARestart()
    {
        hasSnapshot = true;
        final long stalledAt = commandEndBefore(snapshot(0).eventSeq() / 2);
        stallEventSeq = stalledAt;
        goesOn = (feed) ->
        {
            nowNs += ModelSaver.INTERVAL_NS;
            return Files.notExists(directory.resolve("model"));
        };
        assertTrue(run(10).isHistoryMissing());
        assertEquals("LOCKPART", magicOfModelFile(), "release 0.7.0 must ignore it");

        stallEventSeq = Long.MAX_VALUE;
        assertWhole(run(10));
        assertEquals("LOCKSTEP", magicOfModelFile());
        assertEquals(List.of(exchange.eventCount() - 1L, stalledAt - 1), beginnings);
        assertFalse(Files.exists(directory.resolve("model" + BackfillPlanner.SUFFIX)));
        assertWhole(run(10));
        assertEquals(1, readCount.get());
    }

    /** {@link #run} fails if replays are unavailable at its end. */
    @Test
    void shouldServeReplaysBeforeTheBackfillEndsAfterARestartFromANewerSnapshot()
    {
        hasSnapshot = true;
        exchange = new RandomExchange(SEED, COMMANDS, COMMANDS / 4);
        stallEventSeq = commandEndBefore(snapshot(0).eventSeq() / 2);
        final long saved = runUntil(snapshot(0).eventSeq() + 100);

        exchange = EXCHANGE;
        final long stalledAt = stallEventSeq;
        stallEventSeq = commandEndBefore(stalledAt + 50);
        run(10);

        assertEquals(List.of(snapshot(0).eventSeq(), saved - 1, stalledAt - 1), beginnings);
    }

    @Test
    void shouldReadOnlyTheTradesOfTheWindowAndResumeThem()
    {
        hasSnapshot = true;
        final long gapEventSeq = snapshot(0).eventSeq();
        final long first = gapEventSeq / 3;
        window = windowAt(first, false);
        final long stalledAt = commandEndBefore(2 * first);
        stallEventSeq = stalledAt;
        run(10);
        assertEquals(List.of(gapEventSeq, first), beginnings);

        stallEventSeq = Long.MAX_VALUE;
        final ReadModel model = run(10);
        assertEquals(List.of(exchange.eventCount() - 1L, stalledAt - 1), beginnings);
        assertTradesAfter(first, model);
        assertTradesAfter(first, run(10));
        assertEquals(1, readCount.get());
    }

    @Test
    void shouldReadTheRestOfTheWindowOnceTheNodesHaveIt()
    {
        hasSnapshot = true;
        final long gapEventSeq = snapshot(0).eventSeq();
        window = windowAt(gapEventSeq - 100, true);
        run(10);
        window = windowAt(gapEventSeq / 3, false);

        assertTradesAfter(gapEventSeq / 3, run(10));
    }

    @Test
    void shouldBackfillAllOfAnExchangeThatIsYoungerThanTheWindow()
    {
        hasSnapshot = true;
        window = new BackfillWindow(0, (timeNs, isStopped) -> new BackfillWindow.Start(Checkpoint.START, false));
        assertWhole(run(10));
    }

    @Test
    void shouldNotContinueAFileThatIsOlderThanTheReportsRetention()
    {
        runUntil(exchange.eventCount() / 5);
        hasSnapshot = true;
        final long gapEventSeq = snapshot(0).eventSeq();
        window = new BackfillWindow(-BackfillWindow.LENGTH_NS, windowAt(gapEventSeq - 100, false).locator());
        run(10);
        assertEquals(List.of(gapEventSeq, gapEventSeq - 100), beginnings);
    }

    private String magicOfModelFile()
    {
        return new String(
            UncheckedIo.get(() -> Files.readAllBytes(directory.resolve("model"))), 0, 8, StandardCharsets.US_ASCII);
    }

    private BackfillWindow windowAt(final long eventSeq, final boolean isClipped)
    {
        long position = 0;
        for (long seq = 1; seq <= eventSeq; seq++)
        {
            position = EventStream.positionAfter(position, exchange.event(seq).capacity());
        }
        final Checkpoint checkpoint = new Checkpoint(eventSeq, position, hash(eventSeq));
        return new BackfillWindow(0, (timeNs, isStopped) -> new BackfillWindow.Start(checkpoint, isClipped));
    }

    private long commandEndBefore(final long eventSeq)
    {
        return exchange.isLastOfCommand(eventSeq) ? eventSeq : commandEndBefore(eventSeq - 1);
    }

    /** Each market has the latest trades of a full replay, and some have more than the snapshot alone yields. */
    private void assertTradesAfter(final long windowEventSeq, final ReadModel model)
    {
        final ReadModel whole = new ReadModel();
        final SnapshotModelBuilder snapshot = snapshot(0);
        final ReadModel unfilled = snapshot.model();
        final Set<Long> windowTradeIds = new HashSet<>();
        final EventView view = new EventView();
        final long windowMs = view.wrap(exchange.event(windowEventSeq + 1), 0).header().clusterTimeNs() / 1_000_000;
        for (long seq = 1; seq <= lastRecorded; seq++)
        {
            whole.apply(exchange.event(seq), 0);
            if (seq > unfilled.eventSeq())
            {
                unfilled.apply(exchange.event(seq), 0);
            }
            else if (seq > windowEventSeq && EventType.TRADE == view.wrap(exchange.event(seq), 0).type())
            {
                windowTradeIds.add(view.trade().tradeId());
            }
        }
        assertEquals(ModelText.present(whole), ModelText.present(model));
        int gained = 0;
        for (final Instrument instrument : whole.referenceData().instruments())
        {
            final int id = instrument.instrumentId();
            final List<TradeView> known = unfilled.book(id).trades(Integer.MAX_VALUE);
            final List<TradeView> expected = whole.book(id).trades(Integer.MAX_VALUE).stream().filter((trade) ->
                known.contains(trade) || windowTradeIds.contains(trade.tradeId())).toList();
            assertEquals(expected, model.book(id).trades(Integer.MAX_VALUE), "seed " + SEED);
            assertEquals(whole.book(id).lastPrice(), model.book(id).candles().lastPrice());
            final TradeSummary day = model.book(id).lastDay(whole.clusterTimeNs() / 1_000_000);
            assertEquals(expected.stream().filter((trade) -> trade.timeNs() / 1_000_000 >= day.openTimeMs()).count(),
                day.count());
            assertTrue(expected.size() == known.size() || day.openTimeMs() <= windowMs + 1 ||
                day.openTimeMs() == whole.book(id).lastDay(whole.clusterTimeNs() / 1_000_000).openTimeMs());
            gained += expected.size() - known.size();
        }
        assertTrue(gained > 0, "seed " + SEED);
    }

    @Test
    void shouldBeginWithTheSnapshotWhenTheFirstEventIsGone() throws IOException
    {
        hasSnapshot = true;
        firstRecorded = snapshot(0).eventSeq() + 1;
        final ReadModel model = run(exchange.eventCount());
        assertEquals(List.of(0L, snapshot(0).eventSeq(), 0L), beginnings);
        assertTrue(model.isHistoryMissing());
        assertEquals(exchange.eventCount(), model.eventSeq());
    }

    @Test
    void shouldGiveUpAFileOfAnotherExchange()
    {
        run(10);
        exchange = OTHER_EXCHANGE;
        lastRecorded = exchange.eventCount();
        final ReadModel model = run(10);
        assertWhole(model);
        assertFalse(model.isHistoryMissing());
        assertTrue(replays.contains(ReplayStatus.EXPIRED), "the other exchange's reports are gone");
    }

    /** A file that was written while events came in; returns the first and the last that it has. */
    private long[] writeFile(final boolean isOfThisHistory) throws IOException
    {
        final ReadModel model = new ReadModel();
        final ModelSerializer image = ModelSerializer.empty();
        ModelWriter writer = null;
        ModelFile.Output output = null;
        long before = 0;
        long position = 0;
        long begin = 0;
        for (long eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
        {
            model.apply(exchange.event(eventSeq), 0);
            before = position;
            position = EventStream.positionAfter(position, exchange.event(eventSeq).capacity());
            if (exchange.isLastOfCommand(eventSeq) && eventSeq > exchange.eventCount() / 2)
            {
                if (null == writer)
                {
                    begin = eventSeq - 1;
                    writer = new ModelWriter(model);
                    output = new ModelFile.Output(
                        directory.resolve("model"), new Checkpoint(begin, before, hash(begin)), false);
                }
                image.clear();
                final boolean isMore = writer.write(image);
                output.write(image);
                if (!isMore)
                {
                    output.finish(isOfThisHistory ? hash(eventSeq) : 1);
                    return new long[]{begin, eventSeq};
                }
            }
        }
        throw new AssertionError("too few events, seed " + SEED);
    }

    @Test
    void shouldGoOnWithAFileThatWasWrittenWhileEventsCameIn() throws IOException
    {
        run(10);
        final long[] events = writeFile(true);
        assertTrue(events[0] + 10 < events[1]);
        assertWhole(run(10));
        assertEquals(List.of(events[0]), beginnings);
        assertEquals(Set.of(ReplayStatus.COMPLETE), replays, "the journal was ahead of the file");
    }

    @Test
    void shouldGiveUpAFileWithEventsThatTheClusterHasLost() throws IOException
    {
        final long[] events = writeFile(false);
        assertWhole(run(10));
        assertEquals(List.of(events[0], 0L), beginnings);

        writeFile(true);
        lastRecorded = events[1] - 1;
        while (!exchange.isLastOfCommand(lastRecorded))
        {
            lastRecorded--;
        }
        assertWhole(run(10));
        assertEquals(List.of(events[0], 0L), beginnings);
    }

    @Test
    void shouldGiveUpAFileOfAnotherExchangeWithAsManyEvents()
    {
        exchange = OTHER_EXCHANGE;
        lastRecorded = Math.min(EXCHANGE.eventCount(), OTHER_EXCHANGE.eventCount());
        while (!EXCHANGE.isLastOfCommand(lastRecorded) || !OTHER_EXCHANGE.isLastOfCommand(lastRecorded))
        {
            lastRecorded--;
        }
        run(10);
        exchange = EXCHANGE;
        assertWhole(run(10));
    }

    @Test
    void shouldGiveUpADamagedFile() throws IOException
    {
        run(10);
        final Path file = directory.resolve("model");
        final byte[] whole = Files.readAllBytes(file);
        final SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < 20; i++)
        {
            final byte[] damaged = 0 == i % 2 ? whole.clone() :
                Arrays.copyOf(whole, random.nextInt(whole.length));
            if (0 == i % 2)
            {
                damaged[32 + random.nextInt(whole.length - 40)] ^= (byte)(1 + random.nextInt(255));
            }
            Files.write(file, damaged);
            assertWhole(run(10));
            assertEquals(List.of(0L), beginnings, "seed " + SEED + " damage " + i);
        }
    }
}
