package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.event.EventView;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.store.CqlHistoryStore;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.service.OracleStream;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.ListedEvents;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkCommands.Command;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.SinkStatus.State;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.Check;
import io.lockstep.settlement.verify.EventModel;
import io.lockstep.settlement.verify.StoreCheck;
import io.lockstep.settlement.verify.StoreReader;
import io.lockstep.settlement.verify.StreamCheck;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import static io.lockstep.settlement.cql.StoredCompactRows.compactRows;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the CQL sink as a bridge does. Creating a keyspace takes seconds, so each test has several acts. */
@Tag("system")
@Timeout(300)
class ProjectionsTest
{
    private static final int EVENTS = 2_000;
    private static final String[] COMPACT = {"cql.layout", "compact"};
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final int ROUNDS = Integer.getInteger("lockstep.queries", 20);
    private static SecuredStore store;

    @TempDir
    private Path directory;

    private List<SettlementEvent> events = EventStreamFixture.random(5, EVENTS).events().subList(0, EVENTS);
    private String keyspace;
    /** The nodes have deleted the events up to this one. */
    private volatile long deletedSeq;
    private volatile Consumer<CqlSink.FailPoint> failPoints = (point) -> {};

    @BeforeAll
    static void startStore() throws Exception
    {
        store = SecuredStore.get();
    }

    private final class Nodes implements EventSource
    {
        @Override
        public Tail open(final long chainId, final Checkpoint checkpoint, final EventHandler handler)
        {
            return checkpoint.eventSeq() >= deletedSeq ? new ListedEvents(events).open(chainId, checkpoint, handler) :
                new RejectedTail();
        }
    }

    /** Its journal is new, and starts after an event. */
    private final class Bridge implements AutoCloseable
    {
        private final Path folder;
        private final EventJournal journal;
        private final List<SinkRunner> runners = new ArrayList<>();
        private int journaled;

        private Bridge(final String name, final int afterSeq, final String... settings) throws Exception
        {
            folder = Files.createDirectories(directory.resolve(name));
            final List<String> all = new ArrayList<>(List.of(settings));
            all.addAll(List.of("journal.dir", folder.toString(), "batch.max.events", "50"));
            final SettlementConfiguration configuration =
                store.direct(SecuredStore.BRIDGE, keyspace, all.toArray(String[]::new));
            journal = EventJournal.open(Files.createTempDirectory(folder, "journal"));
            journaled = afterSeq;
            for (int number = 1; number <= configuration.cqlRanges(); number++)
            {
                final SinkStatus status = new SinkStatus();
                final CqlSink sink = new CqlSink(configuration, status, name,
                    new KeyRange(number, configuration.cqlRanges()), (point) -> failPoints.accept(point));
                final SinkRunner runner = new SinkRunner(sink, status, journal, new Nodes(),
                    new SinkCommands(folder, sink.name()), status::halted, 50).trustingJournal();
                runners.add(runner);
                runner.start();
                until(() -> !status.groups().isEmpty());
            }
        }

        private void receive(final int lastSeq)
        {
            events.subList(journaled, lastSeq).forEach((event) -> journal.append(event.buffer(), 0,
                event.bytes().length, event.eventSeq(), event.position(), event.chainHash(), event.chainId()));
            journaled = lastSeq;
            journal.wakeReaders();
        }

        private void settle(final int lastSeq)
        {
            receive(lastSeq);
            until(() -> lastSeq == progress("main") && lastSeq == status().position().eventSeq());
        }

        private SinkStatus status()
        {
            return runners.get(0).status();
        }

        private SinkStatus.Group group(final String name)
        {
            return status().groups().stream().filter((group) -> name.equals(group.name())).findFirst().orElseThrow();
        }

        /** Returns the groups that are being filled, shard by shard. */
        private List<String> filling()
        {
            return runners.stream().flatMap((runner) -> runner.status().groups().stream())
                .filter(SinkStatus.Group::isFilling).map(SinkStatus.Group::name).toList();
        }

        private void order(final String sink, final Command command, final String text)
        {
            new SinkCommands(folder, sink).issue(command, text);
        }

        @Override
        public void close()
        {
            CloseHelper.closeAll(runners);
            journal.close();
        }
    }

    private void use(final String name)
    {
        keyspace = name;
        store.createKeyspace(name);
    }

    private static void until(final Callable<Boolean> condition)
    {
        await().atMost(90, TimeUnit.SECONDS).pollInterval(200, TimeUnit.MILLISECONDS).ignoreExceptions()
            .until(condition);
    }

    private long number(final String query)
    {
        final com.datastax.oss.driver.api.core.cql.Row row =
            PagedRowReader.one(store.admin(), SimpleStatement.newInstance(query.replace("KS", keyspace)));
        return null == row ? -1 : row.getLong(0);
    }

    private long progress(final String id)
    {
        return number("SELECT event_seq FROM KS.settlement_progress WHERE id = '" + id + "'");
    }

    private void assertRows(final Table table, final int lastSeq)
    {
        assertEquals(
            new RowMapper().map(events.subList(0, lastSeq)).stream().filter((row) -> table == row.table()).count(),
            number("SELECT count(*) FROM KS." + table.cqlName()), table.cqlName());
    }

    private void assertVerified(final int lastSeq, final String... settings)
    {
        assertEquals(List.of(), findings(lastSeq, settings));
    }

    private List<String> findings(final int lastSeq, final String... settings)
    {
        final StreamCheck stream = new StreamCheck("stream");
        final EventModel model = new EventModel();
        for (final SettlementEvent event : events.subList(0, lastSeq))
        {
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            model.onEvent(event.buffer(), 0);
        }
        final SettlementConfiguration configuration = store.direct(SecuredStore.BRIDGE, keyspace, settings);
        try (StoreReader reader = new StoreReader(configuration))
        {
            final StoreCheck check = new StoreCheck(stream, model, configuration);
            reader.read(check);
            return check.finish().stream().filter((one) -> !one.isOk()).map(Check::line).toList();
        }
    }

    private static List<String> passes()
    {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName)
            .filter((name) -> name.startsWith("sink-cql-") && !name.endsWith("rewrite")).toList();
    }

    @Test
    @Tag("slow")
    void shouldWriteTradesWhileOtherTablesAreStuckOrPaused() throws Exception
    {
        use("paused_group");
        final CompletableFuture<Void> released = new CompletableFuture<>();
        failPoints = (point) -> (CqlSink.FailPoint.ROWS_DURABLE == point ? released : done()).join();
        try (Bridge bridge = new Bridge("a", 0))
        {
            bridge.receive(500);
            until(() -> 500 == progress("trades"));
            assertRows(Table.SETTLED_TRADES, 500);
            assertEquals(List.of(0L, 0L), List.of(progress("main"), bridge.status().synced().eventSeq()));
            released.complete(null);
            bridge.settle(500);

            bridge.order("cql.orders", Command.PAUSE, "compaction");
            until(() -> State.PAUSED == bridge.group("orders").state());
            bridge.receive(1_000);
            until(() -> 1_000 == progress("trades") && 1_000 == progress("ledger"));
        }
        try (Bridge bridge = new Bridge("a", 1_000))
        {
            assertEquals(1_000, bridge.status().tradesEventSeq(), "trades resume from their own position");
            bridge.receive(1_500);
            until(() -> 1_500 == progress("trades") && 1_500 == progress("statistics"));
            assertEquals(List.of(500L, 500L, 500L, 500L), List.of(progress("main"), progress("synced"),
                bridge.status().position().eventSeq(), bridge.status().synced().eventSeq()));
            assertEquals(State.RUNNING, bridge.status().state());
            assertRows(Table.BALANCE_LEDGER, 1_500);
            assertRows(Table.ORDER_HISTORY, 500);

            bridge.order("cql.orders", Command.RESUME, "");
            bridge.settle(1_500);
            until(() -> List.of("sink-cql-tables").equals(passes()));
            bridge.settle(EVENTS);
            until(() -> EVENTS == bridge.status().synced().eventSeq());
        }
        assertVerified(EVENTS);
    }

    private static CompletableFuture<Void> done()
    {
        return CompletableFuture.completedFuture(null);
    }

    @Test
    @Tag("slow")
    void shouldWriteGroupsThatAreSwitchedOnAtOnceAndFillThemOnRequest() throws Exception
    {
        use("later_group");
        try (Bridge bridge = new Bridge("a", 0, "cql.ranges", "2", "cql.tables.omit", "ledger,history,statistics"))
        {
            bridge.settle(1_000);
        }
        final AtomicInteger batchesLeft = new AtomicInteger(10);
        failPoints = (point) ->
        {
            if (Thread.currentThread().getName().endsWith("fill") && batchesLeft.decrementAndGet() < 0)
            {
                throw new IllegalStateException("the fill is stuck");
            }
        };
        try (Bridge bridge = new Bridge("a", 1_000, "cql.ranges", "2"))
        {
            assertEquals(List.of(), bridge.filling(), "as in release 0.7.0, new rows do not wait for old events");
            bridge.settle(1_200);
            assertCoverage(1_001, 1_200, "main", "audit", "sums", "orders", "ledger");
            assertVerified(1_200);

            for (final String sink : List.of("cql.ledger", "cql.records", "cql-2.ledger", "cql-2.records"))
            {
                bridge.order(sink, Command.RESET, "0");
            }
            until(() -> List.of("ledger", "records", "orders", "ledger", "records", "orders").equals(bridge.filling()));
            bridge.receive(1_500);
            until(() -> 1_500 == progress("main") && batchesLeft.get() < 0);
            assertTrue(bridge.group("ledger").isFilling() && bridge.group("ledger").eventSeq() < 1_000);
            until(() -> Math.max(progress("ledger 1/2"), progress("ledger 2/2")) > 0);
            assertVerified(1_500);
        }
        failPoints = (point) -> {};
        try (Bridge bridge = new Bridge("a", 1_500, "cql.ranges", "2"))
        {
            bridge.receive(1_800);
            until(() -> bridge.filling().isEmpty());
            bridge.settle(1_900);
            assertCoverage(1, 1_900, "main", "audit", "orders", "ledger");
            assertCoverage(1_001, 1_900, "sums");
            assertVerified(1_900);

            // The released way to fill a group.
            List.of("cql", "cql-2").forEach((sink) -> bridge.order(sink, Command.RESET, "0"));
            until(() -> Files.notExists(bridge.folder.resolve("cql.reset")) &&
                Files.notExists(bridge.folder.resolve("cql-2.reset")));
            bridge.settle(EVENTS);
        }
        assertCoverage(1, EVENTS, "main", "audit", "sums", "orders", "ledger");
        assertVerified(EVENTS);
    }

    private void assertCoverage(final long sinceSeq, final long eventSeq, final String... ids)
    {
        for (final String id : ids)
        {
            assertEquals(List.of(sinceSeq, eventSeq), List.of(
                number("SELECT since_seq FROM KS.history_progress WHERE id = '" + id + "'"),
                number("SELECT event_seq FROM KS.history_progress WHERE id = '" + id + "'")), id);
        }
    }

    /** From the fail point on, the bridge records no progress, as if it were dead. */
    @Test
    void shouldResumeAfterAKillAtEachFailPointAndFromAReleasedStore() throws Exception
    {
        use("killed_group");
        int lastSeq = 0;
        for (final CqlSink.FailPoint fatal : CqlSink.FailPoint.values())
        {
            final AtomicInteger hits = new AtomicInteger();
            failPoints = (point) ->
            {
                if ((fatal == point ? hits.incrementAndGet() : hits.get()) > 0)
                {
                    throw new IllegalStateException("killed at " + fatal);
                }
            };
            try (Bridge bridge = new Bridge("a", 0, "cql.statistics.interval.ms", "1000"))
            {
                lastSeq += 400;
                bridge.receive(lastSeq);
                until(() -> hits.get() > 0);
            }
            failPoints = (point) -> {};
            try (Bridge bridge = new Bridge("a", 0, "cql.statistics.interval.ms", "1000"))
            {
                bridge.settle(lastSeq);
            }
            assertVerified(lastSeq);
        }

        // Release 0.7.0 writes only these rows, and its trades may be ahead.
        PagedRowReader.all(store.admin(), SimpleStatement.newInstance("SELECT id FROM " + keyspace +
            ".settlement_progress")).stream().map((row) -> row.getString(0))
            .filter((id) -> !List.of("trades", "main", "synced").contains(id))
            .forEach((id) -> store.run("DELETE FROM " + keyspace + ".settlement_progress WHERE id = '" + id + "'"));
        try (Bridge bridge = new Bridge("a", lastSeq))
        {
            final long mainSeq = lastSeq;
            assertTrue(bridge.status().groups().stream()
                .allMatch((group) -> mainSeq == group.eventSeq() && !group.isFilling()), "nothing is written again");
            bridge.settle(1_500);
            assertSurvivesResetsToDeletedEvents(bridge);
            bridge.settle(EVENTS);

            bridge.order("cql.ledger", Command.PAUSE, "");
            until(() -> State.PAUSED == bridge.group("ledger").state());
            bridge.order("cql", Command.RESET, "700");
            until(() -> 700 == bridge.group("ledger").eventSeq() && EVENTS == bridge.group("orders").eventSeq());
            assertEquals(700, bridge.status().position().eventSeq(), "the reset waits for a paused group");
            assertTrue(Files.exists(bridge.folder.resolve("cql.reset")));
            bridge.order("cql.ledger", Command.RESUME, "");
            until(() -> Files.notExists(bridge.folder.resolve("cql.reset")));
            until(() -> List.of("sink-cql-tables").equals(passes()));
        }
        assertVerified(EVENTS);
    }

    /** The bridge is at event 1,500, and its journal starts after event 1,200. */
    private void assertSurvivesResetsToDeletedEvents(final Bridge bridge)
    {
        deletedSeq = 1_000;
        bridge.order("cql", Command.RESET, "0");
        until(() -> State.HALTED == bridge.status().state() && Files.notExists(bridge.folder.resolve("cql.reset")));
        assertEquals(-1, progress("ledger phase"), "a reset that cannot begin moves no group");
        bridge.order("cql", Command.RESUME, "");
        bridge.settle(1_600);

        bridge.order("cql.ledger", Command.RESET, "0");
        until(() -> Files.notExists(bridge.folder.resolve("cql.ledger.reset")));
        assertEquals(-1, progress("ledger phase"), "nor does a fill");
        bridge.settle(1_700);

        // The events are deleted after the trades have passed them, and before the ledger has.
        deletedSeq = 0;
        bridge.order("cql.ledger", Command.PAUSE, "");
        until(() -> State.PAUSED == bridge.group("ledger").state());
        bridge.order("cql", Command.RESET, "900");
        until(() -> 900 == bridge.group("ledger").eventSeq() && 1_700 == bridge.group("orders").eventSeq() &&
            1_700 == bridge.status().tradesEventSeq());
        deletedSeq = 1_000;
        bridge.order("cql.ledger", Command.RESUME, "");
        until(() -> State.HALTED == bridge.group("ledger").state());
        assertEquals(1_700, bridge.group("ledger").eventSeq(), "it is back at its position before the reset");
        bridge.order("cql.ledger", Command.RESUME, "");
        bridge.settle(1_800);
        until(() -> Files.notExists(bridge.folder.resolve("cql.reset")));
        deletedSeq = 0;
    }

    @Test
    @Tag("slow")
    void shouldLeaveGroupsToTheBridgeThatOwnsThem() throws Exception
    {
        use("moved_group");
        try (Bridge first = new Bridge("first", 0))
        {
            first.settle(500);
            try (Bridge second = new Bridge("second", 0, "cql.tables.own", "history,ledger"))
            {
                until(() -> "second writes".equals(first.group("orders").error()));
                assertEquals(List.of(State.RUNNING, State.STANDBY, State.STANDBY), List.of(
                    second.group("orders").state(), second.group("statistics").state(), second.status().state()));
                // The second bridge's journal lags.
                second.receive(600);
                first.receive(1_000);
                until(() -> 1_000 == progress("statistics"));
                assertTrue(progress("main") <= 600);
                second.receive(1_000);
                first.settle(1_000);
                assertVerified(1_000);

                first.order("cql", Command.RESET, "0");
                until(() -> Files.notExists(first.folder.resolve("cql.reset")));
                second.receive(1_500);
                first.settle(1_500);
            }
            first.settle(EVENTS);
            assertEquals(State.RUNNING, first.group("orders").state());
        }
        assertVerified(EVENTS);
    }

    @Test
    @Tag("slow")
    void shouldHaltOnlyTheGroupThatRejectsAnEventUntilItIsSkipped() throws Exception
    {
        final EventStreamFixture stream = new EventStreamFixture();
        final AtomicBoolean isDue = new AtomicBoolean(true);
        long badSeq = 0;
        for (final SettlementEvent event : events.subList(0, 600))
        {
            final byte[] bytes = event.bytes().clone();
            if (event.eventSeq() > 300 &&
                OrderAcceptedDecoder.TEMPLATE_ID == new EventView().wrap(event.buffer(), 0).templateId() &&
                isDue.getAndSet(false))
            {
                bytes[MessageHeaderEncoder.ENCODED_LENGTH + OrderAcceptedDecoder.timeInForceEncodingOffset()] = 99;
                badSeq = event.eventSeq();
            }
            stream.append(bytes);
        }
        events = stream.events();
        use("halted_group");
        try (Bridge bridge = new Bridge("a", 0, "cql.tables.keep", "compact"))
        {
            bridge.order("cql.compact", Command.PAUSE, "it meets the event after the skip");
            until(() -> State.PAUSED == bridge.group("compact").state());
            bridge.receive(500);
            until(() -> State.HALTED == bridge.status().state());
            assertEquals(badSeq, bridge.status().haltedEventSeq());
            assertTrue(bridge.status().error().startsWith("tables orders: event " + badSeq), bridge.status().error());
            bridge.receive(600);
            until(() -> 600 == progress("trades") && 600 == progress("ledger"));
            assertEquals(badSeq - 1, bridge.group("orders").eventSeq());

            bridge.order("cql", Command.SKIP, badSeq + " a bad order");
            until(() -> 600 == bridge.group("orders").eventSeq());
            bridge.order("cql.compact", Command.RESUME, "");
            bridge.settle(600);
            assertEquals(badSeq, number("SELECT event_seq FROM KS.skipped_events"));
            assertFalse(Files.exists(bridge.folder.resolve("cql.skip")));
            assertEquals(State.RUNNING, bridge.status().state());
        }
        compactRows(events).forEach((row) -> assertTrue(stored().has(row), row.key().toString()));
        assertRewritesALostPositionOfThePages();
    }

    /** A crash of a store node leaves no tombstone. Nor does a truncation, after which the other rows are put back. */
    private void assertRewritesALostPositionOfThePages() throws Exception
    {
        final String table = keyspace + ".settlement_progress";
        final List<String> rows = store.admin().execute("SELECT JSON * FROM " + table).all().stream()
            .map((row) -> row.getString(0)).filter((json) -> !json.contains("\"pages\"")).toList();
        store.run("TRUNCATE " + table);
        rows.forEach((json) -> store.run("INSERT INTO " + table + " JSON '" + json + "' USING TIMESTAMP 1"));
        try (Bridge bridge = new Bridge("a", 0, "cql.tables.keep", "compact"))
        {
            bridge.settle(600);
            until(() -> 600 == progress("pages"));
        }
    }

    private HistoryAnswers answers(final int lastSeq, final int rounds)
    {
        System.out.println("history queries with -Dlockstep.seed=" + SEED);
        try (CqlHistoryStore history = CqlHistoryStoreTest.open(store.direct(SecuredStore.GATEWAY, keyspace)))
        {
            return new HistoryAnswers(history, events.subList(0, lastSeq), SEED, rounds);
        }
    }

    /** The events are the real core's. The writer restarts twice, and its statements pass the ScyllaDB proxy. */
    @Test
    @Tag("slow")
    void shouldAnswerAlikeFromBothLayouts() throws Exception
    {
        events = HistoryAnswers.spread(OracleStream.of(SEED, 5_000, FeatureLevel.LATEST, false).events(), SEED);
        use("both_wide");
        try (CqlSink sink = new CqlSink(store.direct(SecuredStore.BRIDGE, keyspace), new SinkStatus(), "a"))
        {
            sink.open();
            sink.write(events);
        }
        final HistoryAnswers wide;
        try (CqlHistoryStore history = CqlHistoryStoreTest.open(store.direct(SecuredStore.GATEWAY, keyspace)))
        {
            System.out.println("history queries with -Dlockstep.seed=" + SEED);
            wide = new HistoryAnswers(history, events, SEED, ROUNDS).withAllOrders();
        }

        use("both_compact");
        events = HistoryAnswers.ofBusyAccounts(events);
        final Random random = new Random(SEED);
        final String[] expiring =
            {"cql.layout", "compact", "cql.retention.trading.days", "3000", "cql.retention.money.days", "3500"};
        for (int third = 1; third <= 3; third++)
        {
            try (ScyllaProxy proxy = store.proxy(new ScyllaDialect(ScyllaDialect.Release.V2026_2));
                CqlSink sink = new CqlSink(
                store.through(proxy, SecuredStore.BRIDGE, keyspace, expiring), new SinkStatus(), "a"))
            {
                for (int from = (int)sink.open().eventSeq(); from < events.size() * third / 3;)
                {
                    final int until = Math.min(events.size(), from + 1 + random.nextInt(400));
                    sink.write(events.subList(from, until));
                    from = until;
                }
            }
        }
        assertEquals(0, number("SELECT count(*) FROM KS.orders") + number("SELECT count(*) FROM KS.balance_ledger"));
        for (final CompactTable table : CompactTable.values())
        {
            final int days = PagedRowReader.one(store.admin(), SimpleStatement.newInstance(
                "SELECT TTL(data) FROM " + keyspace + '.' + table.cqlName() + " LIMIT 1")).getInt(0) / 86_400;
            final long ageDays = Duration.between(RowBatch.timeOfLast(events), Instant.now()).toDays();
            assertEquals(CompactTable.EVENT_BLOCKS == table ? 3_500 : 3_000, days + ageDays, 2, table.cqlName());
        }
        try (CqlHistoryStore history = CqlHistoryStoreTest.open(store.direct(SecuredStore.GATEWAY, keyspace)))
        {
            new HistoryAnswers(history, events, SEED, ROUNDS).withAllOrders().assertSameAs(wide, SEED);
        }
        // The proxy is slow, so it gets only the first queries.
        try (ScyllaProxy proxy = store.proxy(new ScyllaDialect(ScyllaDialect.Release.V2026_2));
            CqlHistoryStore history = CqlHistoryStoreTest.open(store.through(proxy, SecuredStore.GATEWAY, keyspace)))
        {
            new HistoryAnswers(history, events, SEED, 1).assertPartOf(wide, SEED);
        }
    }

    private static List<SettlementEvent> spreadTraffic()
    {
        return HistoryAnswers.spread(
            EventStreamFixture.random(SEED, 4_000).events().stream().map(SettlementEvent::bytes).toList(), SEED);
    }

    private static void failIf(final boolean isDue)
    {
        if (isDue)
        {
            throw new IllegalStateException("stopped at a fail point");
        }
    }

    private static void awaitFill(final Bridge bridge)
    {
        until(() -> bridge.status().groups().stream().noneMatch(SinkStatus.Group::isFilling));
    }

    @Test
    @Tag("slow")
    void shouldChangeTheLayoutEitherWayWhileItTrades() throws Exception
    {
        events = spreadTraffic();
        use("changed_layout");
        try (Bridge bridge = new Bridge("a", 0))
        {
            bridge.settle(1_000);
        }
        assertEquals(List.of(0L, -1L, -1L), List.of(
            number("SELECT count(*) FROM system_schema.tables WHERE keyspace_name = 'KS' AND " +
            "table_name = 'event_blocks'"), progress("compact phase"),
            number("SELECT event_seq FROM KS.history_progress WHERE id = 'compact'")));
        final HistoryAnswers before = answers(1_000, 1);
        store.run("CREATE TABLE " + keyspace + ".transfers (id int PRIMARY KEY)");
        assertHalts("has a table transfers", COMPACT);
        store.run("DROP TABLE " + keyspace + ".transfers");
        assertHalts("set cql.layout=wide", "defaults", "0.8");
        deletedSeq = 500;
        assertHalts("event 1, which is not available", COMPACT);
        deletedSeq = 0;

        final String[] both = {"cql.layout", "compact", "cql.tables.keep", "orders,ledger"};
        failPoints = (point) ->
            failIf(Thread.currentThread().getName().endsWith("compact") && progress("pages") >= 200);
        try (Bridge bridge = new Bridge("a", 1_000, both))
        {
            bridge.settle(1_000);
            until(() -> progress("pages") >= 200);
            answers(1_000, 1).assertPartOf(before, SEED);
            bridge.settle(1_500);
            assertVerified(1_500, both);
        }
        failPoints = (point) -> {};
        try (Bridge bridge = new Bridge("a", 1_500, both))
        {
            bridge.receive(2_000);
            awaitFill(bridge);
            bridge.settle(2_200);
        }
        assertVerified(2_200, both);
        try (Bridge bridge = new Bridge("a", 2_200, COMPACT))
        {
            bridge.settle(3_000);
        }
        assertRows(Table.ORDER_HISTORY, 2_200);
        assertVerified(3_000, COMPACT);
        final HistoryAnswers compact = answers(3_000, ROUNDS / 4);

        try (Bridge bridge = new Bridge("a", 3_000))
        {
            awaitFill(bridge);
            bridge.settle(3_000);
            assertEquals(3_000, progress("pages"));
            store.run("DELETE FROM " + keyspace + ".settlement_progress WHERE id = 'pages'");
            compact.assertPartOf(answers(3_000, ROUNDS / 4), SEED);
            bridge.settle(4_000);
        }
        assertVerified(4_000);
        assertEquals(3_000 / CompactLayout.BLOCK_EVENTS + 1, number("SELECT count(*) FROM KS.event_blocks"));
        assertRejectsTransfersWithoutEitherLayout(3_000);

        // A rebuild by release 0.7.0 drops the positions, and leaves the blocks.
        store.run("TRUNCATE " + keyspace + ".settlement_progress");
        store.run("TRUNCATE " + keyspace + ".history_progress");
        assertHalts("before a rebuild", COMPACT);
    }

    /** The ledger is being filled, and the compact tables were emptied after the change back. */
    private void assertRejectsTransfersWithoutEitherLayout(final int compactSeq)
    {
        final long chainId = events.get(0).chainId();
        store.run("UPDATE " + keyspace + ".settlement_progress SET chain_id = '" + Long.toUnsignedString(chainId) +
            "', event_seq = " + compactSeq + " WHERE id = 'pages'");
        store.run("UPDATE " + keyspace + ".history_progress SET event_seq = 1 WHERE id = 'ledger'");
        compactRows(events.subList(0, compactSeq)).stream()
            .filter((row) -> CompactKey.ofBlock(CompactLayout.blockOf(compactSeq)).equals(row.key()))
            .forEach(stored()::lose);
        try (CqlHistoryStore history = CqlHistoryStoreTest.open(store.direct(SecuredStore.GATEWAY, keyspace)))
        {
            assertTrue(history.isThere());
            assertEquals(503, assertThrows(ApiException.class, () -> history.internalMovements(
                1, 0, HistoryQuery.newest(0, 10), (any) -> true, new Dropped(chainId, 1_000, 0))).httpStatus());
        }
    }

    private void assertHalts(final String reason, final String... settings) throws Exception
    {
        try (EventJournal journal = EventJournal.open(Files.createTempDirectory(directory, "journal"));
            CqlSink sink = new CqlSink(store.direct(SecuredStore.BRIDGE, keyspace, settings), new SinkStatus(), "a"))
        {
            sink.rereadFrom(new EventFeed(journal, new Nodes(), (damage) -> {}));
            assertTrue(assertThrows(SinkHaltedException.class, sink::open).getMessage().contains(reason), reason);
        }
    }

    private StoredCompactRows stored()
    {
        return new StoredCompactRows(store, keyspace);
    }

    @Test
    @Tag("slow")
    void shouldCompletePagesAfterAKillAndFindDamagedOnes() throws Exception
    {
        events = spreadTraffic();
        use("killed_compact");
        int lastSeq = 0;
        for (final boolean areBlocksFirst : new boolean[]{true, false})
        {
            lastSeq += 1_000;
            try (Bridge bridge = new Bridge("a", 0, COMPACT))
            {
                bridge.settle(lastSeq);
            }
            // The next batch dies with only its blocks stored, or only its pages.
            stored().write(
                events.subList(lastSeq, lastSeq + 500), (table) -> areBlocksFirst == (Table.EVENT_BLOCKS == table));
        }
        final AtomicInteger hits = new AtomicInteger();
        failPoints = (point) -> failIf(CqlSink.FailPoint.ROWS_DURABLE == point && hits.incrementAndGet() > 3);
        try (Bridge bridge = new Bridge("a", 0, COMPACT))
        {
            bridge.receive(3_000);
            until(() -> hits.get() > 3 && 3_000 == progress("settled_trades"));
            assertTrue(progress("trades") < 3_000, "it would vouch for balances that are held back");
        }
        failPoints = (point) -> {};
        try (Bridge bridge = new Bridge("a", 0, COMPACT))
        {
            bridge.settle(4_000);
        }
        assertVerified(4_000, COMPACT);
        // One table is restored from an old backup.
        store.run("TRUNCATE " + keyspace + ".order_pages");
        stored().write(events.subList(0, 777), Table.ORDER_PAGES::equals);
        assertFalse(findings(4_000, COMPACT).isEmpty());
        try (Bridge bridge = new Bridge("a", 0, COMPACT))
        {
            bridge.settle(4_000);
            bridge.order("cql", Command.RESET, "777");
            until(() -> Files.notExists(bridge.folder.resolve("cql.reset")));
        }
        assertVerified(4_000, COMPACT);
        assertFindsDamage(compactRows(events.subList(0, 4_000)));
    }

    private void assertFindsDamage(final List<CompactRow> rows)
    {
        final Function<CompactTable, List<CompactRow>> of =
            (table) -> rows.stream().filter((row) -> table == row.key().table()).toList();
        final CompactRow damaged = of.apply(CompactTable.ORDER_PAGES).get(0);
        final byte[] data = damaged.data().clone();
        data[data.length / 2]++;
        stored().put(damaged.key(), data);
        final CompactRow missing = of.apply(CompactTable.ACCOUNT_PAGES).get(0);
        stored().lose(missing);
        // Without some events, a page begins at another trade, and has a sound checksum.
        final Set<CompactKey> keys = rows.stream().map(CompactRow::key).collect(Collectors.toSet());
        final CompactRow surplus =
            compactRows(events.stream().filter((event) -> 0 != event.eventSeq() % 3).toList()).stream()
            .filter((row) -> CompactTable.MARKET_PAGES == row.key().table() && !keys.contains(row.key()))
            .findFirst().orElseThrow();
        stored().put(surplus.key(), surplus.data());

        assertEquals(
            List.of(missing.key() + " is missing", surplus.key() + " matches no event",
            damaged.key() + " fails its checksum"),
            findings(4_000, COMPACT).stream().map((line) -> line.replaceFirst(".*: ", "")).toList());
        try (CqlHistoryStore history = CqlHistoryStoreTest.open(store.direct(SecuredStore.GATEWAY, keyspace)))
        {
            assertTrue(history.isThere());
            final long orderId = damaged.key().values()[0] * 64 + 1;
            assertEquals(503, assertThrows(
                ApiException.class, () -> history.closedOrder(orderId, events.get(0).chainId())).httpStatus());
        }
        stored().lose(of.apply(CompactTable.EVENT_BLOCKS).get(2));
        assertTrue(findings(4_000, COMPACT).get(0).endsWith("event 256, as the nodes recorded it, is missing"));
    }
}
