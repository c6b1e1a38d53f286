package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.client.Checkpoint;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.store.CqlHistoryStore;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.ListedEvents;
import io.lockstep.settlement.OwnServers;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.cql.NodeWatcher.Nodes;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.Check;
import io.lockstep.settlement.verify.EventModel;
import io.lockstep.settlement.verify.StoreCheck;
import io.lockstep.settlement.verify.StoreReader;
import io.lockstep.settlement.verify.StreamCheck;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Against a real Cassandra; skipped, with the reason, where none can be started.
 */
@Tag("system")
@Timeout(180)
class CqlSinkTest
{
    @TempDir
    private static Path directory;
    private static CassandraProcess cassandra;

    private final List<SettlementEvent> events = EventStreamFixture.random(5, 4_000).events();
    private final SinkStatus status = new SinkStatus();

    @BeforeAll
    static void startStore() throws Exception
    {
        final String reason = CassandraProcess.unavailable();
        Assumptions.assumeTrue(null == reason, reason);
        cassandra = CassandraProcess.orUsers(directory);
        cassandra.start();
    }

    @AfterAll
    static void stopStore()
    {
        if (null != cassandra)
        {
            cassandra.close();
        }
    }

    private static SettlementConfiguration configuration(final String keyspace)
    {
        return TestConfiguration.with(
            "cql.contact", cassandra.contact(), "cql.keyspace", keyspace, "cql.sync.ms", "0");
    }

    private static long count(final SettlementConfiguration configuration, final String table)
    {
        try (CqlSession session = CqlSessions.open(configuration))
        {
            return session.execute(
                "SELECT count(*) FROM " + configuration.cqlKeyspace() + "." + table).one().getLong(0);
        }
    }

    private void write(final CqlSink sink, final int from, final int until) throws InterruptedException
    {
        for (int i = from; i < until; i += 500)
        {
            sink.write(events.subList(i, Math.min(i + 500, until)));
        }
    }

    /** The sink creates the keyspace, reads its sums back and is verified across ScyllaDB's empty pages. */
    @Test
    void shouldWriteAllRowsAndResumeFromItsProgress() throws Exception
    {
        Assumptions.assumeTrue(null == OwnServers.CQL, "the proxy needs the tests' own store");
        try (ScyllaProxy proxy = new ScyllaProxy(cassandra, new ScyllaDialect(ScyllaDialect.Release.V2026_2)))
        {
            writeAndResume(
                TestConfiguration.with("cql.contact", proxy.contact(), "cql.keyspace", "resume", "cql.sync.ms", "0"));
        }
    }

    private void writeAndResume(final SettlementConfiguration configuration) throws Exception
    {
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            assertEquals(SinkPosition.EMPTY, sink.open());
            write(sink, 0, 2_000);
            assertEquals(SinkPosition.after(events.get(1_999)), sink.check());
        }
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            assertEquals(SinkPosition.after(events.get(1_999)), sink.open());
            write(sink, 1_500, events.size());
        }
        assertEquals(List.of(), broken(configuration));
        final List<Row> rows = List.copyOf(new RowMapper().map(events));
        for (final Table table : List.of(Table.CANDLES, Table.TRADE_DAYS, Table.ACCOUNT_STATISTICS,
            Table.DEPOSITS_AND_WITHDRAWALS, Table.SETTLED_TRADES, Table.USER_TRADES, Table.BALANCE_LEDGER,
            Table.BALANCES, Table.ORDER_HISTORY, Table.ORDERS, Table.ASSETS, Table.INSTRUMENTS, Table.ACCOUNTS,
            Table.FEES, Table.ORDER_LISTS, Table.TRAILING_STOPS, Table.ORDER_DECREMENTS))
        {
            assertEquals(rows.stream().filter((row) -> row.table() == table).count(),
                count(configuration("resume"), table.cqlName()), table.cqlName());
        }
    }

    @Test
    @Tag("slow")
    void shouldWarmUpWithoutLeavingOrChangingData() throws Exception
    {
        Assumptions.assumeTrue(null == OwnServers.CQL, "the warm-up's keyspace has a fixed name");
        final SettlementConfiguration configuration = configuration("warm");
        try (CqlSink sink = new CqlSink(configuration, status, "test");
            CqlSession session = CqlSessions.open(configuration))
        {
            sink.open();
            write(sink, 0, events.size());

            assertEquals(2_400, new StoreWarmer(session, configuration).run(2_000));

            assertNull(PagedRowReader.one(session, SimpleStatement.newInstance(
                "SELECT * FROM system_schema.keyspaces WHERE keyspace_name = ?", StoreWarmer.KEYSPACE)));
            assertThrows(IllegalArgumentException.class,
                () -> new StoreWarmer(session, configuration(StoreWarmer.KEYSPACE)).run(1));
        }
        assertEquals(List.of(), broken(configuration));
    }

    private long expectedRows(final Table table)
    {
        return new RowMapper().map(events).stream().filter((row) -> row.table() == table).count();
    }

    @Test
    @Tag("slow")
    void shouldOmitGroupsOfTablesAndFillThemByAReset() throws Exception
    {
        final SettlementConfiguration lean = TestConfiguration.with("cql.contact", cassandra.contact(),
            "cql.keyspace", "lean", "cql.sync.ms", "0", "cql.tables.omit", "ledger, history,statistics");
        final SettlementConfiguration whole = configuration("lean");
        try (CqlSink sink = new CqlSink(lean, status, "test"))
        {
            sink.open();
            write(sink, 0, 2_000);
        }
        try (CqlHistoryStore history = new CqlHistoryStore(
                () -> List.of(whole.cqlContacts()), whole.cqlDatacenter(), lean.cqlKeyspace(), whole.cqlAccess(),
                SystemNanoClock.INSTANCE);
            CqlSession session = CqlSessions.open(lean))
        {
            assertTrue(history.isThere());
            final Executable query = () -> history.trades(
                1001, HistoryQuery.newest(HistoryQuery.EVERYWHERE, 1), new Dropped(events.get(0).chainId(), 1, 0));
            for (final Table table : Table.inSchemaOf(lean))
            {
                final boolean isEmpty = null == PagedRowReader.one(session, SimpleStatement.newInstance(
                    "SELECT * FROM " + lean.cqlKeyspace() + "." + table.cqlName() + " LIMIT 1"));
                // The stream skips trade ids only in its second half.
                assertEquals(
                    lean.cqlOmittedGroups().contains(table.group()) || Table.TRADE_ID_GAPS == table, isEmpty,
                    table.cqlName());
            }
            assertEquals(-1127, assertThrows(ApiException.class, query).code());
            try (CqlSink all = new CqlSink(whole, status, "test"))
            {
                all.open();
                write(all, 2_000, events.size());
                assertEquals(-1127, assertThrows(ApiException.class, query).code(), "the older rows are missing");
                write(all, 0, events.size());
            }
            assertDoesNotThrow(query);
        }
        assertEquals(expectedRows(Table.BALANCE_LEDGER), count(whole, "balance_ledger"));
    }

    @Test
    void shouldKnowWhoseRowsAStoreHoldsWhenTheFirstBatchWasCutShort() throws Exception
    {
        final SettlementConfiguration configuration = configuration("cut_short");
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            sink.open();
            assertThrows(NullPointerException.class, () -> sink.write(Arrays.asList(events.get(0), null)));
        }
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            assertEquals(new SinkPosition(events.get(0).chainId(), Checkpoint.START), sink.open());
        }
    }

    @Test
    void shouldFillRequestsUpToWhatTheStoreTakes() throws Exception
    {
        final SettlementConfiguration configuration = TestConfiguration.with("cql.contact", cassandra.contact(),
            "cql.keyspace", "full_requests", "cql.sync.ms", "0", "cql.batch.partitions", "100");
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            sink.open();
            sink.write(events);
        }
        assertEquals(new RowMapper().map(events).stream().filter((row) -> row.table() == Table.ORDERS).count(),
            count(configuration, "orders"));
        assertTokensAreTheStores(configuration);
    }

    /** Rows are batched by the replicas of these tokens. */
    private void assertTokensAreTheStores(final SettlementConfiguration configuration)
    {
        final Map<Table, Row> samples = new EnumMap<>(Table.class);
        new RowMapper().map(events).forEach((row) -> samples.put(row.table(), row));
        try (CqlSession session = CqlSessions.open(configuration))
        {
            samples.forEach((table, row) ->
            {
                final List<String> key = table.columns().subList(0, table.partitionKeyColumns());
                final String query = "SELECT token(" + String.join(", ", key) + ") FROM " +
                    configuration.cqlKeyspace() + "." + table.cqlName() + " WHERE " +
                    String.join(" = ? AND ", key) + " = ? LIMIT 1";
                assertEquals(session.execute(query, Arrays.copyOf(row.values(), key.size())).one().getToken(0),
                    ReplicaLocator.tokenOf(row, session.getMetadata().getTokenMap().orElseThrow()), query);
            });
        }
    }

    @Test
    void shouldNotTakeWhatWasAcknowledgedForSynced() throws Exception
    {
        final SettlementConfiguration configuration = TestConfiguration.with(
            "cql.contact", cassandra.contact(), "cql.keyspace", "unsynced", "cql.sync.ms", "60000");
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            sink.open();
            write(sink, 0, 1_000);
            assertEquals(0, sink.check().eventSeq());
        }
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            assertEquals(1_000, sink.open().eventSeq(), "no node was down, so nothing is lost");
            assertEquals(0, sink.check().eventSeq());
        }
    }

    /** A sink for a store whose replicas change when the test says so, and which syncs nothing meanwhile. */
    private final class ReplicatedStore implements NodeWatcher, AutoCloseable
    {
        private final SettlementConfiguration configuration;
        private final EventJournal journal;
        private final CqlSink sink;
        private volatile long changeCount;

        private ReplicatedStore(final String keyspace, final List<SettlementEvent> journaled)
        {
            configuration = TestConfiguration.with(
                "cql.contact", cassandra.contact(), "cql.keyspace", keyspace, "cql.sync.ms", "600000");
            journal = EventJournal.open(directory.resolve(keyspace));
            journaled.forEach((event) -> journal.append(event.buffer(), 0, event.bytes().length, event.eventSeq(),
                event.position(), event.chainHash(), event.chainId()));
            sink = new CqlSink(configuration, status, "test", KeyRange.ALL, (point) -> {}, (session) -> this);
            sink.rereadFrom(new EventFeed(journal, new ListedEvents(events), (reason) -> {}));
            sink.open();
        }

        @Override
        public Nodes current()
        {
            return new Nodes("nodes", changeCount, System.nanoTime());
        }

        @Override
        public Nodes poll()
        {
            return current();
        }

        private long reopen()
        {
            sink.close();
            changeCount = 0;
            return sink.open().eventSeq();
        }

        private void crashAReplica()
        {
            try (CqlSession session = CqlSessions.open(configuration))
            {
                Stream.of(Table.SETTLED_TRADES, Table.BALANCES, Table.ORDERS, Table.CANDLES, Table.ACCOUNT_STATISTICS,
                    Table.WITHDRAWAL_HOLDS).forEach((table) -> session.execute(SimpleStatement.newInstance(
                    "TRUNCATE " + configuration.cqlKeyspace() + '.' + table.cqlName())
                    .setTimeout(CqlSessions.DDL_TIMEOUT)));
            }
            changeCount++;
        }

        private void awaitRewrite()
        {
            try (CqlSession session = CqlSessions.open(configuration))
            {
                await().atMost(120, TimeUnit.SECONDS).pollInSameThread().until(() -> 0 == sink.check().eventSeq() &&
                    "nodes".equals(PagedRowReader.one(session, SimpleStatement.newInstance("SELECT nodes FROM " +
                    configuration.cqlKeyspace() + ".settlement_progress WHERE id = 'main'")).getString(0)));
            }
        }

        @Override
        public void close()
        {
            sink.close();
            journal.close();
        }
    }

    /** The aggregates of the first 1,000 events come from an earlier writer, so the sink must read them. */
    @Test
    void shouldRewriteWhatAReplicaLostWithoutReopening() throws Exception
    {
        try (ReplicatedStore store = new ReplicatedStore("replica_lost", events))
        {
            write(store.sink, 0, 1_000);
            assertEquals(1_000, store.reopen());
            store.crashAReplica();
            store.sink.check();
            write(store.sink, 1_000, 2_000);
            store.crashAReplica();
            store.sink.check();
            write(store.sink, 2_000, events.size());
            store.awaitRewrite();
            assertEquals(List.of(), broken(store.configuration));
            assertEquals(events.size(), store.reopen(), "nothing is left to rewrite");
        }
    }

    @Test
    void shouldResumeFromTheSyncedPositionWhenTheJournalHasAnotherHistory() throws Exception
    {
        try (ReplicatedStore store = new ReplicatedStore("replica_fork", EventStreamFixture.random(6, 1_000).events()))
        {
            store.sink.append(events.subList(0, 500), null);
            store.changeCount++;
            store.sink.append(events.subList(500, 600), null);
            await().atMost(60, TimeUnit.SECONDS).pollInSameThread().untilAsserted(() -> assertEquals(
                "the latest events cannot be rewritten: the journal lacks events from 1 to 600",
                assertThrows(IllegalStateException.class, store.sink::check).getMessage()));
            assertEquals(0, store.reopen());
        }
    }

    @Test
    @Tag("slow")
    void shouldFillAKeyspaceAgainThatWasDropped() throws Exception
    {
        final SettlementConfiguration configuration = configuration("dropped");
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            sink.open();
            write(sink, 0, 1_000);
            sink.wipe("");
            final IllegalStateException gone =
                assertThrows(IllegalStateException.class, () -> write(sink, 1_000, 2_000));
            assertEquals("the keyspace was dropped; it will be rebuilt", gone.getMessage());
        }
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            assertEquals(SinkPosition.EMPTY, sink.open());
        }
    }

    @Test
    @Tag("slow")
    void shouldFillEveryPartAgainWhenTheWriterOfOneHasDroppedAll() throws Exception
    {
        final SettlementConfiguration configuration = TestConfiguration.with("cql.contact", cassandra.contact(),
            "cql.keyspace", "dropped_parts", "cql.sync.ms", "0", "cql.ranges", "2");
        try (CqlSink second = part(2, configuration))
        {
            try (CqlSink first = part(1, configuration))
            {
                first.open();
                write(first, 0, 1_000);
                second.open();
                write(second, 0, 1_000);
                first.wipe("");
            }
            try (CqlSink first = part(1, configuration))
            {
                assertEquals(SinkPosition.EMPTY, first.open(), "it makes the tables again");
            }
            assertThrows(IllegalStateException.class, () -> write(second, 1_000, 1_001));
        }
        try (CqlSink second = part(2, configuration))
        {
            assertEquals(SinkPosition.EMPTY, second.open());
        }
    }

    /** Its rows are written to the new tables, but what came before them is missing there. */
    @Test
    @Tag("slow")
    void shouldNotSayOfAStoreThatWasEmptiedMeanwhileThatItHasEverything() throws Exception
    {
        final SettlementConfiguration configuration = TestConfiguration.with("cql.contact", cassandra.contact(),
            "cql.keyspace", "emptied", "cql.sync.ms", "0", "cql.ranges", "2");
        final AtomicBoolean isNext = new AtomicBoolean();
        try (CqlSink second = part(2, configuration, (point) ->
        {
            if (isNext.getAndSet(false))
            {
                try (CqlSink first = part(1, configuration))
                {
                    first.wipe("");
                    first.open();
                }
            }
        }))
        {
            second.open();
            write(second, 0, 1_000);
            isNext.set(true);
            assertThrows(IllegalStateException.class, () -> write(second, 1_000, 1_001));
        }
        try (CqlSink second = part(2, configuration))
        {
            assertEquals(0, second.open().eventSeq());
        }
    }

    private CqlSink part(final int number, final SettlementConfiguration configuration)
    {
        return part(number, configuration, (point) ->
        {
        });
    }

    private CqlSink part(
        final int number, final SettlementConfiguration configuration, final Consumer<CqlSink.FailPoint> failPoints)
    {
        return new CqlSink(configuration, status, "test", new KeyRange(number, 2), failPoints);
    }

    private List<String> broken(final SettlementConfiguration configuration)
    {
        final StreamCheck stream = new StreamCheck("stream");
        final EventModel model = new EventModel();
        for (final SettlementEvent event : events)
        {
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            model.onEvent(event.buffer(), 0);
        }
        try (StoreReader reader = new StoreReader(configuration))
        {
            final StoreCheck check = new StoreCheck(stream, model);
            reader.read(check);
            return check.finish().stream().filter((one) -> !one.isOk()).map(Check::line).toList();
        }
    }

    /** One keyspace meets each loss, because creating the tables takes seconds. Rewriting all events repairs it. */
    @Test
    @Tag("slow")
    void shouldHaltWhenATableHasLostItsRows() throws Exception
    {
        final SettlementConfiguration configuration = configuration("lost");
        final CqlSink sink = new CqlSink(configuration, status, "test");
        try (CqlSession session = CqlSessions.open(configuration))
        {
            final Consumer<String> run = (statement) ->
                session.execute(SimpleStatement.newInstance(statement).setTimeout(CqlSessions.DDL_TIMEOUT));
            sink.open();
            write(sink, 0, 500);
            run.accept("TRUNCATE lost.settled_trades");
            write(sink, 500, 1_000);
            awaitFailure(sink);
            assertHalts(sink, "settled_trades");

            refill(sink, run);
            sink.close();
            run.accept("DROP TABLE lost.market_trades");
            assertHalts(sink, "market_trades");
            assertHalts(sink, "market_trades");

            refill(sink, run);
            run.accept("DROP TABLE lost.schema_version");
            awaitFailure(sink);
            sink.close();
            assertEquals(1_000, sink.open().eventSeq(), "no row of an event is lost");

            run.accept("TRUNCATE lost.history_progress");
            awaitFailure(sink);
            assertHalts(sink, "history_progress");

            refill(sink, run);
            sink.close();
            ReleasedStore.forgetWitnesses(session, "lost");
            run.accept("DROP TABLE lost.balances");
            assertHalts(sink, "balances");

            sink.wipe("");
            assertEquals(0, sink.open().eventSeq());
        }
        finally
        {
            sink.close();
        }
    }

    private void refill(final CqlSink sink, final Consumer<String> run) throws InterruptedException
    {
        run.accept("TRUNCATE lost.settlement_progress");
        assertEquals(0, sink.open().eventSeq());
        write(sink, 0, 1_000);
    }

    private static void awaitFailure(final CqlSink sink)
    {
        await().atMost(30, TimeUnit.SECONDS).pollInSameThread()
            .untilAsserted(() -> assertThrows(IllegalStateException.class, sink::check));
    }

    private static void assertHalts(final CqlSink sink, final String table)
    {
        sink.close();
        final String reason = assertThrows(SinkHaltedException.class, sink::open).getMessage();
        assertTrue(reason.startsWith("table " + table + " has lost") && reason.endsWith("rebuild-db"), reason);
        sink.close();
    }

    /** The first half was written by a release that did not know these tables. */
    @Test
    @Tag("slow")
    void shouldFillNewTablesOfAnOldStore() throws Exception
    {
        final SettlementConfiguration configuration = configuration("upgraded");
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            sink.open();
            write(sink, 0, 2_000);
        }
        try (CqlSession session = CqlSessions.open(configuration))
        {
            for (final String table : List.of("candles", "trade_days", "account_statistics",
                "deposits_and_withdrawals", "withdrawal_holds"))
            {
                session.execute(SimpleStatement.newInstance("DROP TABLE " + configuration.cqlKeyspace() + "." + table)
                    .setTimeout(CqlSessions.DDL_TIMEOUT));
            }
            ReleasedStore.forgetWitnesses(session, configuration.cqlKeyspace());
            session.execute("DELETE FROM " + configuration.cqlKeyspace() + ".history_progress USING TIMESTAMP " +
                (RowMapper.MUTABLE_BASE_MICROS + 2_001) + " WHERE id = 'sums'");
        }
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            assertEquals(2_000, sink.open().eventSeq());
            write(sink, 2_000, events.size());
            assertEquals(List.of(), broken(configuration));
            assertEquals(0, count(configuration, "candles"), "none began after the upgrade");
        }
        // What an operator's reset does.
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            assertEquals(events.size(), sink.open().eventSeq());
            write(sink, 0, events.size());
        }
        assertEquals(List.of(), broken(configuration));
        assertEquals(new RowMapper().map(events).stream().filter((row) -> Table.CANDLES == row.table()).count(),
            count(configuration, "candles"));
    }

    /** The trades of the fixture are older than they are kept, its money is not. */
    @Test
    @Tag("slow")
    void shouldKeepRowsForAsLongAsTheOperatorSays() throws Exception
    {
        final long ageDays = Duration.between(
            new RowMapper().map(events).stream().filter((row) -> Table.SETTLED_TRADES == row.table())
            .map((row) -> (Instant)row.get("settled_at")).findFirst().orElseThrow(), Instant.now()).toDays();
        final SettlementConfiguration configuration = TestConfiguration.with(
            "cql.contact", cassandra.contact(), "cql.keyspace", "expiring", "cql.sync.ms", "0",
            "cql.retention.trading.days", Long.toString(ageDays),
            "cql.retention.money.days", Long.toString(ageDays + 100));
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            sink.open();
            write(sink, 0, events.size());
        }
        for (final Table table : List.of(Table.SETTLED_TRADES, Table.USER_TRADES, Table.ORDERS))
        {
            assertEquals(0, count(configuration, table.cqlName()), table.cqlName());
        }
        try (CqlSession session = CqlSessions.open(configuration))
        {
            session.execute("USE " + configuration.cqlKeyspace());
            final int seconds =
                session.execute("SELECT TTL(avail) FROM balance_ledger LIMIT 1").one().getInt(0);
            assertTrue(seconds > TimeUnit.DAYS.toSeconds(98) && seconds <= TimeUnit.DAYS.toSeconds(100),
                "seconds: " + seconds);
            assertTrue(session.execute("SELECT TTL(avail) FROM balances LIMIT 1").one().isNull(0));
            assertTrue(session.execute("SELECT TTL(open) FROM candles LIMIT 1").one().isNull(0));
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepARecordOfASkippedEvent() throws Exception
    {
        final SettlementConfiguration configuration = configuration("skipped");
        try (CqlSink sink = new CqlSink(configuration, status, "test"))
        {
            sink.open();
            write(sink, 0, 100);
            sink.skip(events.get(100), "it's broken");
        }
        try (CqlSink sink = new CqlSink(configuration, status, "test");
            CqlSession session = CqlSessions.open(configuration))
        {
            assertEquals(SinkPosition.after(events.get(100)), sink.open());
            assertEquals("it's broken", session.execute("SELECT reason FROM " + configuration.cqlKeyspace() +
                ".skipped_events WHERE id = 'main' AND event_seq = 101").one().getString(0));
        }
    }

    @Test
    void shouldLetOneOfTwoBridgesWriteUntilItStops() throws Exception
    {
        final SettlementConfiguration configuration = configuration("one_writer");
        final CqlSink first = new CqlSink(configuration, status, "first");
        try (CqlSink second = new CqlSink(configuration, status, "second"))
        {
            first.open();
            write(first, 0, 100);
            assertEquals(100, second.open().eventSeq(), "a bridge that waits knows how far the other is");
            assertEquals("first", second.otherWriter());
            first.close();
            second.tryAcquireLease();
            assertNull(second.otherWriter(), "at once after a clean stop");
            first.open();
            assertEquals("second", first.otherWriter());
            first.close();
        }
    }

    @Test
    @Tag("slow")
    void shouldTakeOverFromABridgeThatFellSilentAndFenceIt() throws Exception
    {
        final SettlementConfiguration configuration = configuration("fenced");
        try (CqlSink first = new CqlSink(configuration, status, "first");
            CqlSink second = new CqlSink(configuration, status, "second"))
        {
            first.open();
            write(first, 0, 100);
            second.open();
            final long silentNs = System.nanoTime();
            await().atMost(60, TimeUnit.SECONDS).until(() ->
            {
                second.tryAcquireLease();
                return null == second.otherWriter();
            });
            System.out.println("cql: taken over after " +
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - silentNs) + " ms of silence");
            assertThrows(IllegalStateException.class, first::check);
            first.tryAcquireLease();
            assertEquals("second", first.otherWriter(), "it does not take the store back");
        }
    }
}
