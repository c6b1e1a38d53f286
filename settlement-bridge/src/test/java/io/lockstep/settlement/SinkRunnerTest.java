package io.lockstep.settlement;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests tail, journal and sink runners together, with in-memory stores and an in-memory event source. */
@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
class SinkRunnerTest
{
    private static final int MAX_EVENTS = 64;

    @TempDir
    private Path directory;

    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<SettlementEvent> cluster = new CopyOnWriteArrayList<>();
    private final List<Long> tailStarts = new CopyOnWriteArrayList<>();
    private final MemorySink first = new MemorySink("first");
    private final MemorySink second = new MemorySink("second");
    private final List<SinkPosition> recordedLosses = new CopyOnWriteArrayList<>();
    private volatile boolean isFirstEventDeleted;
    private volatile Fork fork;
    /** A tail that resumes gets no event, and no error either. */
    private volatile boolean isTailStalled;
    /** The first event of a changed archive file, or 0. */
    private volatile long damagedSeq;
    private EventJournal journal;
    private JournalingAgent tail;

    private EventSource.Tail openTail(final long chainId, final Checkpoint checkpoint, final EventHandler handler)
    {
        tailStarts.add(checkpoint.eventSeq());
        if (isTailStalled && 0 != checkpoint.eventSeq())
        {
            return new ListedEvents(List.of()).open(chainId, Checkpoint.START, handler);
        }
        return new ListedEvents(cluster).open(chainId, checkpoint, handler);
    }

    private EventSource.Tail openRecording(
        final long chainId, final Checkpoint checkpoint, final EventHandler handler)
    {
        if (isFirstEventDeleted && 0 == checkpoint.eventSeq())
        {
            throw new TailHaltedException("no node can continue after event 0");
        }
        return new ListedEvents(cluster).open(chainId, checkpoint, (buffer, offset, length, eventSeq, position, hash) ->
        {
            if (damagedSeq == eventSeq)
            {
                throw new TailHaltedException("1.events is truncated or changed");
            }
            handler.onEvent(buffer, offset, length, eventSeq, position, hash);
        });
    }

    private SinkCommands orders(final MemorySink sink)
    {
        return new SinkCommands(directory, sink.name);
    }

    private void start()
    {
        journal = EventJournal.open(directory);
        tail = new JournalingAgent(this::openTail, journal, List.of(first.status, second.status));
        for (final MemorySink sink : List.of(first, second))
        {
            final SinkRunner runner = new SinkRunner(sink, sink.status, journal, this::openRecording,
                orders(sink), tail::journalDamaged, MAX_EVENTS).recordedLosses(recordedLosses::contains)
                .recordedForks(() -> fork);
            runner.start();
            running.add(runner);
        }
        tail.start();
        running.add(tail);
        running.add(journal);
    }

    @AfterEach
    void stop()
    {
        running.forEach(CloseHelper::quietClose);
        running.clear();
    }

    private static void awaitEvent(final MemorySink sink, final long eventSeq)
    {
        await().atMost(20, TimeUnit.SECONDS).until(() -> sink.eventSeq() >= eventSeq);
        long expected = sink.start.eventSeq();
        for (final SettlementEvent event : sink.held)
        {
            assertEquals(++expected, event.eventSeq());
        }
    }

    @Test
    void shouldBringEveryEventToEverySinkOnceAndFollow()
    {
        cluster.addAll(EventStreamFixture.random(1, 500).events().subList(0, 300));
        start();
        awaitEvent(first, 300);
        awaitEvent(second, 300);
        cluster.addAll(EventStreamFixture.random(1, 500).events().subList(300, 500));
        awaitEvent(first, 500);
        awaitEvent(second, 500);
        await().atMost(5, TimeUnit.SECONDS).until(() -> 500 == JournalingAgent.lowest(
            List.of(first.status, second.status)).eventSeq());
    }

    @Test
    void shouldLetEventsGatherForASinkThatAsksForIt()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(1, 500).events();
        first.batchIntervalNs = TimeUnit.HOURS.toNanos(1);
        cluster.addAll(events.subList(0, 300));
        start();
        await().atMost(20, TimeUnit.SECONDS).until(
            () -> first.lastBatchLength > 0 && first.lastBatchLength < MAX_EVENTS);
        final long written = first.eventSeq();
        cluster.addAll(events.subList(300, 500));
        awaitEvent(second, 500);
        assertEquals(written, first.eventSeq(), "after a batch that was not full others wait");
    }

    @Test
    void shouldNotHoldUpOneSinkForAnother()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(2, 500).events();
        cluster.addAll(events.subList(0, 300));
        start();
        awaitEvent(second, 300);
        second.away = true;
        cluster.addAll(events.subList(300, 500));
        awaitEvent(first, 500);
        await().atMost(5, TimeUnit.SECONDS).until(() -> SinkStatus.State.RETRYING == second.status.state());
        assertEquals(300, second.eventSeq());
        assertEquals("IOException: store is away", second.status.error());
        second.away = false;
        awaitEvent(second, 500);
        await().atMost(5, TimeUnit.SECONDS).until(() -> SinkStatus.State.RUNNING == second.status.state());
    }

    @Test
    void shouldResumeEachSinkFromItsOwnPosition()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(3, 500).events();
        cluster.addAll(events);
        first.start = SinkPosition.after(events.get(99));
        second.start = SinkPosition.after(events.get(399));
        start();
        awaitEvent(first, 500);
        awaitEvent(second, 500);
        assertEquals(List.of(100L), tailStarts, "an empty journal begins at the lowest position");
    }

    @Test
    void shouldHaltASinkOfAnotherChainAndServeTheOther()
    {
        cluster.addAll(EventStreamFixture.random(4, 300).events());
        final EventStreamFixture other = new EventStreamFixture(99).begin();
        second.start = SinkPosition.after(other.events().get(3));
        start();
        awaitEvent(first, 300);
        await().atMost(10, TimeUnit.SECONDS).until(() -> SinkStatus.State.HALTED == second.status.state());
        assertTrue(second.status.error().contains("chain 99"), second.status.error());
        assertTrue(second.held.isEmpty());
    }

    /** Neither sink would come to write, which is where the hash chain is checked. */
    @Test
    void shouldHaltASinkOfAnotherChainThatIsAheadOrOnStandby()
    {
        cluster.addAll(new EventStreamFixture(77).begin().events());
        final List<SettlementEvent> other = EventStreamFixture.random(4, 300).events();
        first.start = SinkPosition.after(other.get(299));
        second.start = SinkPosition.after(other.get(0));
        second.otherWriter = "the other exchange's bridge";
        start();
        for (final MemorySink sink : List.of(first, second))
        {
            await().atMost(10, TimeUnit.SECONDS).until(() -> SinkStatus.State.HALTED == sink.status.state());
            assertTrue(sink.status.error().contains("set another cql.keyspace"), sink.status.error());
        }
    }

    @Test
    @Timeout(120)
    @Tag("system")
    void shouldHaltWhileTheStoreRefusesAndResumeByItself()
    {
        cluster.addAll(EventStreamFixture.random(4, 100).events());
        second.refusal = new TopicAuthorizationException("denied");
        start();
        await().atMost(50, TimeUnit.SECONDS).until(() -> SinkStatus.State.HALTED == second.status.state());
        assertTrue(second.status.error().startsWith("denied; give the user of kafka.key.file"), second.status.error());
        second.refusal = null;
        await().atMost(60, TimeUnit.SECONDS).until(() -> SinkStatus.State.RUNNING == second.status.state());
        awaitEvent(second, 100);
    }

    @Test
    void shouldHaltASinkOfAnotherHistoryOfTheSameChain()
    {
        cluster.addAll(EventStreamFixture.random(5, 300).events());
        second.start = SinkPosition.after(EventStreamFixture.random(6, 300).events().get(199));
        start();
        await().atMost(20, TimeUnit.SECONDS).until(() -> SinkStatus.State.HALTED == second.status.state());
        assertTrue(second.status.error().contains("another history"), second.status.error());
        awaitEvent(first, 300);
    }

    @Test
    void shouldBeginANewJournalWhenTheClusterDoesNotContinueIt()
    {
        cluster.addAll(EventStreamFixture.random(7, 300).events());
        start();
        awaitEvent(first, 300);
        awaitEvent(second, 300);
        stop();
        final List<SettlementEvent> fresh = new EventStreamFixture(77).begin().account(5).account(6).events();
        cluster.clear();
        cluster.addAll(fresh);
        for (final MemorySink sink : List.of(first, second))
        {
            sink.held.clear();
        }
        start();
        awaitEvent(first, fresh.size());
        awaitEvent(second, fresh.size());
        // The sinks may have read the events from the nodes, before the tail has journalled one.
        await().atMost(20, TimeUnit.SECONDS).until(journal::chainId, (chainId) -> 77 == chainId);
    }

    @Test
    void shouldNotJudgeAStoreByAJournalOfAnotherChain()
    {
        cluster.addAll(new EventStreamFixture(77).begin().events());
        start();
        awaitEvent(first, cluster.size());
        stop();
        final List<SettlementEvent> events = EventStreamFixture.random(7, 300).events();
        cluster.clear();
        cluster.addAll(events);
        for (final MemorySink sink : List.of(first, second))
        {
            sink.held.clear();
            sink.start = SinkPosition.after(events.get(199));
        }
        start();
        awaitEvent(first, 300);
        awaitEvent(second, 300);
    }

    /** The tail cannot tell the chains apart until the nodes have a later event, so it keeps the journal. */
    @Test
    void shouldNotFillAnEmptyStoreFromAJournalOfAnotherChain()
    {
        cluster.addAll(new EventStreamFixture(77).begin().events());
        start();
        awaitEvent(first, cluster.size());
        stop();
        final List<SettlementEvent> events = EventStreamFixture.random(7, 300).events().subList(0, 300);
        cluster.clear();
        cluster.addAll(events);
        first.wipe("");
        second.wipe("");
        isTailStalled = true;
        start();
        awaitEvent(first, 1);
        assertEquals(events.get(0).chainId(), first.held.get(0).chainId());
        awaitEvent(first, 300);
        awaitEvent(second, 300);
    }

    /** A restore keeps the chain id. The restored cluster is behind the journal, or has overtaken it. */
    @ParameterizedTest
    @ValueSource(ints = {200, 400})
    void shouldNotFillAnEmptyStoreFromAJournalOfALostHistory(final int restoredCount)
    {
        cluster.addAll(EventStreamFixture.random(21, 300).events().subList(0, 300));
        start();
        awaitEvent(first, 300);
        stop();
        cluster.clear();
        cluster.addAll(EventStreamFixture.random(22, 400).events().subList(0, restoredCount));
        first.wipe("");
        isTailStalled = true;
        start();
        await().atMost(20, TimeUnit.SECONDS).until(
            () -> !first.held.isEmpty() || first.status.error().endsWith("send any command"));
        assertEquals(0, first.held.size());
    }

    @Test
    void shouldFillAnEmptyStoreFromTheJournalOfAnIdleCluster()
    {
        cluster.addAll(EventStreamFixture.random(7, 300).events().subList(0, 300));
        start();
        awaitEvent(first, 300);
        stop();
        first.wipe("");
        start();
        awaitEvent(first, 300);
        await().atMost(20, TimeUnit.SECONDS).until(() -> tailStarts.size() > 1);
        assertEquals(List.of(0L, 300L), tailStarts, "the journal is kept");
    }

    @Test
    void shouldAwaitTheNextEventToConfirmAJournalIfTheNodesLackTheFirst()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(7, 301).events();
        cluster.addAll(events.subList(0, 300));
        start();
        awaitEvent(first, 300);
        stop();
        first.wipe("");
        isFirstEventDeleted = true;
        start();
        await().atMost(20, TimeUnit.SECONDS).until(() -> first.status.error().endsWith("send any command"));
        assertEquals(List.of(), first.held);
        cluster.add(events.get(300));
        awaitEvent(first, 301);
    }

    /** The restored cluster is behind the stores, or has overtaken them. */
    @ParameterizedTest
    @ValueSource(ints = {200, 400})
    void shouldKeepALostHistoryUntilARecordListsIt(final int restoredCount) throws Exception
    {
        final List<SettlementEvent> lost = EventStreamFixture.random(21, 300).events().subList(0, 300);
        cluster.addAll(lost);
        start();
        awaitEvent(first, 300);
        awaitEvent(second, 300);
        stop();
        cluster.clear();
        cluster.addAll(EventStreamFixture.random(22, 400).events().subList(0, restoredCount));
        start();
        await().atMost(20, TimeUnit.SECONDS).until(() -> first.status.error().contains("lockstep loss record"));
        assertEquals(2, EventJournal.generations(directory).size(), "the journal is set aside");

        orders(first).issue(SinkCommands.Command.REBUILD, "");
        await().atMost(20, TimeUnit.SECONDS).until(() -> first.status.error().startsWith("rebuild rejected"));
        recordedLosses.add(SinkPosition.after(lost.get(299)));
        assertEquals(hashes(lost), hashes(first.held));

        orders(first).issue(SinkCommands.Command.REBUILD, "");
        await().atMost(20, TimeUnit.SECONDS).until(() -> hashes(cluster).equals(hashes(first.held)));
    }

    @Test
    void shouldRebuildFromARecentEventOnlyIfTheNodesContinueIt()
    {
        cluster.addAll(EventStreamFixture.random(21, 300).events().subList(0, 300));
        start();
        awaitEvent(first, 300);
        isFirstEventDeleted = true;

        orders(first).issue(SinkCommands.Command.REBUILD, SinkCommands.RECENT);
        await().atMost(20, TimeUnit.SECONDS).until(() -> first.status.error().contains("has kept no recent event"));
        first.recent = SinkPosition.after(EventStreamFixture.random(22, 300).events().get(199));
        orders(first).issue(SinkCommands.Command.REBUILD, SinkCommands.RECENT);
        await().atMost(20, TimeUnit.SECONDS).until(() -> first.status.error().contains("replayed from event 201"));
        assertEquals(hashes(cluster), hashes(first.held));

        first.recent = SinkPosition.after(cluster.get(199));
        orders(first).issue(SinkCommands.Command.REBUILD, SinkCommands.RECENT);
        await().atMost(20, TimeUnit.SECONDS).until(() -> hashes(cluster.subList(200, 300)).equals(hashes(first.held)));
    }

    @Test
    void shouldRebuildFromTheForkIfTheRecentEventIsLost()
    {
        cluster.addAll(EventStreamFixture.random(21, 300).events().subList(0, 300));
        first.recent = SinkPosition.after(EventStreamFixture.random(22, 300).events().get(249));
        fork = new Fork(SinkPosition.after(cluster.get(199)), 0, 0, first.recent::equals, null, null);
        start();
        awaitEvent(first, 300);

        orders(first).issue(SinkCommands.Command.REBUILD, SinkCommands.RECENT);

        await().atMost(20, TimeUnit.SECONDS).until(() -> hashes(cluster.subList(200, 300)).equals(hashes(first.held)));
    }

    private static List<Long> hashes(final List<SettlementEvent> events)
    {
        return events.stream().map(SettlementEvent::chainHash).toList();
    }

    @Test
    void shouldNotWriteOverRowsOfAnotherHistoryBeyondThePosition()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(23, 300).events();
        cluster.addAll(events);
        first.furthest = SinkPosition.after(events.get(199));
        second.furthest = SinkPosition.after(EventStreamFixture.random(24, 300).events().get(199));
        start();
        awaitEvent(first, 300);
        awaitState(second, SinkStatus.State.HALTED);
        assertTrue(second.status.error().contains("another history"), second.status.error());
        assertTrue(second.held.isEmpty());
    }

    @Test
    void shouldRebuildTheJournalFromTheLowestSinkWhenItIsDamaged()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(8, 500).events();
        cluster.addAll(events.subList(0, 400));
        start();
        awaitEvent(first, 400);
        awaitEvent(second, 400);
        tail.journalDamaged("a test says so");
        await().atMost(20, TimeUnit.SECONDS).until(() -> tailStarts.size() > 1);
        cluster.addAll(events.subList(400, 500));
        awaitEvent(first, 500);
        awaitEvent(second, 500);
        assertEquals(401, journal.firstEventSeq());
        assertEquals(List.of(0L, 400L), tailStarts);
    }

    @Test
    void shouldFetchAgainWhatASinkLacksAndTheJournalNoLongerHas()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(9, 400).events();
        cluster.addAll(events);
        first.start = SinkPosition.after(events.get(299));
        second.start = SinkPosition.after(events.get(299));
        start();
        awaitEvent(first, 400);
        awaitEvent(second, 400);
        stop();
        second.start = SinkPosition.after(events.get(49));
        second.held.clear();
        start();
        awaitEvent(second, 400);
        assertEquals(301, journal.firstEventSeq(), "the other sink is not held up");
    }

    @Test
    void shouldHaltTheTailWhenNoStartIsContinued()
    {
        cluster.addAll(EventStreamFixture.random(10, 100).events());
        first.start = SinkPosition.after(EventStreamFixture.random(11, 300).events().get(250));
        second.start = first.start;
        start();
        await().atMost(20, TimeUnit.SECONDS).until(() -> tailStarts.equals(List.of(251L, 0L)));
        assertTrue(first.held.isEmpty() && second.held.isEmpty(), "a sink that is ahead of the cluster waits");
        await().atMost(10, TimeUnit.SECONDS).until(() -> SinkStatus.State.RETRYING == first.status.state());
        assertTrue(first.status.error().contains("ahead of the journal"), first.status.error());
    }

    @Test
    void shouldHaltBeforeAnUnknownEventThatIsNotSkippableAndKeepWhatCameBefore()
    {
        final EventStreamFixture stream = EventStreamFixture.random(12, 200);
        final List<SettlementEvent> before = stream.events();
        final UnsafeBuffer skippable = new UnsafeBuffer(before.getLast().bytes().clone());
        new MessageHeaderEncoder().wrap(skippable, 0).templateId(998);
        new EventHeaderEncoder().wrap(skippable, MessageHeaderEncoder.ENCODED_LENGTH)
            .eventSeq(before.size() + 1).indexInCommand(0).reserved1((short)1);
        stream.append(skippable.byteArray());
        final int known = stream.events().size();
        stream.fromTheFuture(999).account(5);
        cluster.addAll(stream.events());
        start();
        for (final MemorySink sink : List.of(first, second))
        {
            await().atMost(20, TimeUnit.SECONDS).until(() -> SinkStatus.State.HALTED == sink.status.state());
            assertEquals("event " + (known + 1) + " is of schema 2, template 999, which this version does not know: " +
                "it must be upgraded to go on", sink.status.error());
            assertEquals(known + 1, sink.status.haltedEventSeq());
            assertEquals(known, sink.eventSeq());
        }
    }

    private static void awaitState(final MemorySink sink, final SinkStatus.State state)
    {
        await(state.name()).atMost(20, TimeUnit.SECONDS).until(() -> state == sink.status.state());
    }

    @Test
    void shouldStandByWhileAnotherBridgeWritesAndThenGoOnFromWhereThatOneWas()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(17, 300).events().subList(0, 300);
        cluster.addAll(events);
        second.otherWriter = "another";
        start();
        awaitEvent(first, 300);
        awaitState(second, SinkStatus.State.STANDBY);
        assertEquals("another writes", second.status.error());
        assertTrue(second.held.isEmpty());
        second.start = SinkPosition.after(events.get(199));
        await().atMost(20, TimeUnit.SECONDS).until(() -> 200 == second.status.position().eventSeq());
        second.otherWriter = null;
        awaitEvent(second, 300);
        assertEquals(100, second.held.size());
    }

    @Test
    void shouldPauseOneSinkUntilToldToResume() throws Exception
    {
        final List<SettlementEvent> events = EventStreamFixture.random(13, 500).events();
        cluster.addAll(events.subList(0, 300));
        start();
        awaitEvent(second, 300);
        orders(second).issue(SinkCommands.Command.PAUSE, "maintenance");
        awaitState(second, SinkStatus.State.PAUSED);
        assertEquals("maintenance", second.status.error());
        cluster.addAll(events.subList(300, 500));
        awaitEvent(first, 500);
        stop();
        start();
        awaitState(second, SinkStatus.State.PAUSED);
        assertEquals(300, second.eventSeq(), "also after a restart");
        orders(second).issue(SinkCommands.Command.RESUME, "");
        awaitEvent(second, 500);
    }

    @Test
    void shouldEmptyAStoreAndFillItAgainWhileTheOtherGoesOn() throws Exception
    {
        final List<SettlementEvent> events = EventStreamFixture.random(14, 500).events();
        cluster.addAll(events.subList(0, 400));
        first.start = SinkPosition.after(events.get(199));
        second.start = first.start;
        start();
        awaitEvent(first, 400);
        awaitEvent(second, 400);
        orders(second).issue(SinkCommands.Command.REBUILD, "");
        await().atMost(20, TimeUnit.SECONDS).until(() -> 400 == second.held.size());
        cluster.addAll(events.subList(400, 500));
        awaitEvent(second, 500);
        awaitEvent(first, 500);
        assertEquals(List.of(200L), tailStarts, "the journal stays as it is");
    }

    /** Nodes may delete what the stores have. */
    @ParameterizedTest
    @EnumSource(value = SinkCommands.Command.class, names = {"REBUILD", "RESET"})
    void shouldKeepWhatAStoreHasWhenItCouldNotBeFilledAgain(final SinkCommands.Command order) throws Exception
    {
        final List<SettlementEvent> events = EventStreamFixture.random(19, 500).events();
        cluster.addAll(events.subList(0, 400));
        first.start = SinkPosition.after(events.get(199));
        second.start = first.start;
        start();
        awaitEvent(second, 400);
        isFirstEventDeleted = true;
        orders(second).issue(order, SinkCommands.Command.RESET == order ? "100" : "");
        awaitState(second, SinkStatus.State.HALTED);
        assertEquals(400, second.eventSeq());
        cluster.addAll(events.subList(400, 500));
        orders(second).issue(SinkCommands.Command.RESUME, "");
        awaitEvent(second, 500);
    }

    @Test
    void shouldDropARebuildThatFindsAChangedArchiveFile() throws Exception
    {
        final List<SettlementEvent> events = EventStreamFixture.random(25, 500).events();
        cluster.addAll(events.subList(0, 400));
        second.start = SinkPosition.after(events.get(199));
        start();
        awaitEvent(second, 400);
        damagedSeq = 300;

        orders(second).issue(SinkCommands.Command.REBUILD, "");
        awaitState(second, SinkStatus.State.HALTED);

        assertNull(orders(second).read(SinkCommands.Command.REBUILD));
        assertTrue(second.status.error().matches("rebuild rejected.*1.events is.*"), second.status.error());
        damagedSeq = 0;
        cluster.addAll(events.subList(400, 500));
        orders(second).issue(SinkCommands.Command.RESUME, "");
        awaitEvent(second, 500);
        assertEquals(300, second.held.size(), "a rebuilt store would have all events");
    }

    /** A new journal begins after the stores' last event, and stays empty on a quiet exchange. */
    @ParameterizedTest
    @EnumSource(value = SinkCommands.Command.class, names = {"REBUILD", "RESET"})
    void shouldFillAStoreAgainWhileTheJournalIsEmpty(final SinkCommands.Command order) throws Exception
    {
        cluster.addAll(EventStreamFixture.random(26, 300).events().subList(0, 300));
        first.start = SinkPosition.after(cluster.get(299));
        second.start = first.start;
        start();
        await().atMost(20, TimeUnit.SECONDS).until(() -> tailStarts.contains(300L));

        orders(second).issue(order, SinkCommands.Command.RESET == order ? "0" : "");

        await().atMost(20, TimeUnit.SECONDS).until(() -> hashes(cluster).equals(hashes(second.held)));
    }

    @Test
    void shouldWriteAgainWhatFollowsAnEvent() throws Exception
    {
        final List<SettlementEvent> events = EventStreamFixture.random(15, 300).events().subList(0, 300);
        cluster.addAll(events);
        start();
        awaitEvent(second, 300);
        orders(second).issue(SinkCommands.Command.RESET, "120");
        await().atMost(20, TimeUnit.SECONDS).until(() -> 300 + 180 == second.held.size());
        assertEquals(events.subList(120, 300).stream().map(SettlementEvent::eventSeq).toList(),
            second.held.subList(300, 480).stream().map(SettlementEvent::eventSeq).toList());
        await().atMost(20, TimeUnit.SECONDS).until(() -> null == orders(second).read(SinkCommands.Command.RESET));
    }

    @Test
    void shouldLeaveNothingOutWhenToldToResetBeyondWhatAStoreHas() throws Exception
    {
        final List<SettlementEvent> events = EventStreamFixture.random(18, 300).events().subList(0, 300);
        cluster.addAll(events.subList(0, 100));
        start();
        awaitEvent(second, 100);
        orders(second).issue(SinkCommands.Command.RESET, "200");
        await().atMost(20, TimeUnit.SECONDS).until(() -> null == orders(second).read(SinkCommands.Command.RESET));
        cluster.addAll(events.subList(100, 300));
        awaitEvent(second, 300);
    }

    @ParameterizedTest(name = "pipelined: {0}")
    @ValueSource(booleans = {false, true})
    void shouldFindTheEventThatAStoreRefusesAndSkipItOnOrderOnly(final boolean isPipelined) throws Exception
    {
        second.isPipelined = isPipelined;
        cluster.addAll(EventStreamFixture.random(16, 200).events().subList(0, 200));
        second.poison = 77;
        start();
        awaitState(second, SinkStatus.State.HALTED);
        assertEquals("event 77: poison; remove the cause and resume, or skip it", second.status.error());
        assertEquals(77, second.status.haltedEventSeq());
        assertEquals(76, second.eventSeq());
        orders(second).issue(SinkCommands.Command.SKIP, "77 as the store's makers say");
        awaitEvent(second, 200);
        assertEquals(List.of("77 as the store's makers say"), second.skipped);
    }
}
