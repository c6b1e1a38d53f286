package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginEncoder;
import io.lockstep.settlement.ForkedHistory;
import io.lockstep.settlement.ListedEvents;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.Check;
import io.lockstep.settlement.verify.EventModel;
import io.lockstep.settlement.verify.StoreCheck;
import io.lockstep.settlement.verify.StoreReader;
import io.lockstep.settlement.verify.StreamCheck;
import io.lockstep.testing.Await;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("system")
@Tag("slow")
@Timeout(240)
class CqlUndoTest
{
    private static CassandraProcess store;
    private static int keyspaceCount;

    @TempDir
    private Path directory;
    private EventJournal journal;
    private String keyspace;

    @BeforeAll
    static void startStore(@TempDir final Path folder) throws Exception
    {
        assumeTrue(null == CassandraProcess.unavailable(), CassandraProcess::unavailable);
        store = CassandraProcess.orUsers(folder);
        store.start();
    }

    @AfterAll
    static void stopStore()
    {
        CloseHelper.close(store);
    }

    @BeforeEach
    void openJournal()
    {
        journal = EventJournal.open(directory.resolve("journal"));
    }

    @AfterEach
    void closeJournal()
    {
        journal.close();
    }

    private SettlementConfiguration configuration(final String layout)
    {
        return configuration(layout, 1);
    }

    private SettlementConfiguration configuration(final String layout, final int shards)
    {
        keyspace = "undo_" + ++keyspaceCount;
        return TestConfiguration.with("cql.contact", store.contact(), "cql.layout", layout, "cql.keyspace", keyspace,
            "cql.sync.ms", "0", "cql.balances.interval.ms", "0", "cql.statistics.interval.ms", "0",
            "cql.fill.current.first", "true", "batch.max.events", "20", "journal.dir", directory.toString(),
            "cql.ranges", Integer.toString(shards));
    }

    private static void write(final CqlSink sink, final List<SettlementEvent> events, final int afterSeq)
        throws InterruptedException
    {
        assertEquals(afterSeq, sink.open().eventSeq());
        for (int from = afterSeq; from < events.size(); from += 500)
        {
            sink.write(events.subList(from, Math.min(events.size(), from + 500)));
        }
        sink.check();
        sink.close();
    }

    @Test
    void shouldPassVerificationAfterAnUndoAndMoreTrading() throws Exception
    {
        final ForkedHistory history = ForkedHistory.random(4, 900, 500);
        for (final String layout : List.of("compact", "wide"))
        {
            final SettlementConfiguration configuration = configuration(layout);
            write(sink(configuration), history.lost(), 0);

            for (int run = 0; run < 2; run++)
            {
                sink(configuration, new ListedEvents(history.kept())).undo(history.fork(), history.next());
            }
            write(sink(configuration), history.kept(), history.sharedSeq());

            assertVerified(configuration, history.kept());
        }

        final SettlementConfiguration undone = TestConfiguration.with(
            "cql.contact", store.contact(), "cql.keyspace", keyspace, "journal.dir", directory.toString());
        try (CqlSession session = CqlSessions.open(undone);
            CqlSink sink = sink(undone))
        {
            session.execute("TRUNCATE " + keyspace + ".schema_version");
            final String message = assertThrows(SinkHaltedException.class, sink::open).getMessage();
            assertTrue(message.contains("schema_version has lost its rows"), message);
        }
    }

    @Test
    void shouldUndoShardsThatEndedBeforeAndAfterTheFork() throws Exception
    {
        final ForkedHistory history = ForkedHistory.random(6, 900, 500);
        final SettlementConfiguration configuration = configuration("wide", 3);
        final List<Integer> ends = List.of(history.sharedSeq() + 40, history.sharedSeq() - 300, history.lost().size());
        for (final KeyRange shard : KeyRange.shards(3))
        {
            write(sink(configuration, shard), history.lost().subList(0, ends.get(shard.number() - 1)), 0);
        }

        for (int run = 0; run < 2; run++)
        {
            final CqlSink first = sink(configuration, new KeyRange(1, 3));
            first.rereadFrom(new EventFeed(journal, new ListedEvents(history.kept()), (reason) -> fail(reason)));
            first.undo(history.fork(), history.next());
        }

        // The first shard comes last, because it writes the common position.
        for (int number = 3; number >= 1; number--)
        {
            write(sink(configuration, new KeyRange(number, 3)), history.kept(), history.sharedSeq());
        }
        assertVerified(configuration, history.kept());
    }

    @Test
    void shouldKeepAnotherBridgeOutUntilTheUndoHasEnded() throws Exception
    {
        final ForkedHistory history = ForkedHistory.random(7, 300, 200);
        final SettlementConfiguration configuration = configuration("wide");
        write(sink(configuration), history.lost(), 0);
        final FutureTask<Void> undo = new FutureTask<>(() ->
        {
            sink(configuration, new ListedEvents(history.kept())).undo(history.fork(), history.next());

            return null;
        });

        try (CqlSink other = new CqlSink(configuration, new SinkStatus(), "other");
            CqlSink late = new CqlSink(configuration, new SinkStatus(), "late"))
        {
            assertEquals(history.lost().size(), other.open().eventSeq());
            new Thread(undo).start();
            Await.until("the other bridge to notice the undo", () -> isBarred(other::check));
            assertTrue(isBarred(late::open));
            assertEquals(history.lost().size(), other.furthest().eventSeq(), "the undo waits for the lease");
        }
        undo.get();

        write(new CqlSink(configuration, new SinkStatus(), "other"), history.kept(), history.sharedSeq());
        assertVerified(configuration, history.kept());
    }

    private static boolean isBarred(final Callable<?> step)
    {
        try
        {
            step.call();

            return false;
        }
        catch (final Exception ex)
        {
            assertTrue(ex.getMessage().startsWith("waiting for test, which undoes"), ex::toString);

            return true;
        }
    }

    @Test
    void shouldHaveTheCurrentBalancesAndTradesBeforeAnyHistoryAndEndWithTheSameRows() throws Exception
    {
        final ForkedHistory history = ForkedHistory.random(5, 900, 300);
        final List<SettlementEvent> events = history.kept();
        final SettlementConfiguration configuration = configuration("wide");
        try (CqlSink sink = sink(configuration, withSnapshot(history));
            CqlSession session = CqlSessions.open(configuration))
        {
            assertEquals(0, sink.open().eventSeq());
            Await.until("the current trades",
                () -> events.size() == StoreProgress.furthest(session, keyspace).eventSeq());

            final List<Row> all = new TradeRowBuilder(System::currentTimeMillis, KeyRange.ALL).map(events);
            final RowReader reader = new CqlRowReader(session, keyspace);
            for (final Row row : all)
            {
                final List<Row> stored = reader.read(List.of(row.key()));
                if (Table.BALANCES == row.table())
                {
                    Stream.of("avail", "frozen", "version")
                        .forEach((column) -> assertEquals(row.get(column), stored.get(0).get(column)));
                }
                else
                {
                    assertEquals(UndoPlan.lastSeqOf(row) > history.sharedSeq(), !stored.isEmpty());
                }
            }
            assertEquals(0, sink.furthest().eventSeq(), "the fill must not wait for the journal");
        }
        assertThrows(UndoRejectedException.class,
            () -> sink(configuration, new ListedEvents(events)).undo(history.fork(), history.next()));

        write(sink(configuration), events, 0);
        assertVerified(configuration, events);
    }

    @Test
    void shouldHaltAFillOfAnotherHistoryThanThatOfTheCurrentBalances() throws Exception
    {
        final ForkedHistory history = ForkedHistory.random(5, 900, 300);
        final SettlementConfiguration configuration = configuration("wide");
        final ForkedHistory shorter =
            new ForkedHistory(List.of(), history.lost().subList(0, history.sharedSeq() + 9), history.fork());
        try (CqlSink sink = sink(configuration, withSnapshot(shorter));
            CqlSession session = CqlSessions.open(configuration))
        {
            sink.open();
            Await.until("the lost trades",
                () -> shorter.kept().size() == StoreProgress.furthest(session, keyspace).eventSeq());
        }

        try (CqlSink sink = sink(configuration))
        {
            final String message =
                assertThrows(SinkHaltedException.class, () -> write(sink, history.kept(), 0)).getMessage();
            assertTrue(message.contains("another history"), message);
        }
    }

    /** The nodes have a snapshot at the fork, whose hash is that of the fixture's events. */
    private static EventSource withSnapshot(final ForkedHistory history)
    {
        return new EventSource()
        {
            @Override
            public Tail open(final long chainId, final Checkpoint checkpoint, final EventHandler handler)
            {
                return new ListedEvents(history.kept()).open(chainId, checkpoint, handler);
            }

            @Override
            public boolean readSnapshot(final ObjIntConsumer<DirectBuffer> handler)
            {
                history.fork().state().accept((buffer, offset) ->
                {
                    final int templateId = new MessageHeaderDecoder().wrap(buffer, offset).templateId();
                    if (SnapshotBeginDecoder.TEMPLATE_ID == templateId)
                    {
                        new SnapshotBeginEncoder()
                            .wrap(new UnsafeBuffer(buffer), offset + MessageHeaderDecoder.ENCODED_LENGTH)
                            .chainHash(history.fork().shared().checkpoint().chainHash());
                    }
                    handler.accept(buffer, offset);
                });
                return true;
            }
        };
    }

    private static CqlSink sink(final SettlementConfiguration configuration)
    {
        return new CqlSink(configuration, new SinkStatus(), "test");
    }

    private static CqlSink sink(final SettlementConfiguration configuration, final KeyRange shard)
    {
        return new CqlSink(configuration, new SinkStatus(), "test", shard, (point) ->
        {
        });
    }

    private CqlSink sink(final SettlementConfiguration configuration, final EventSource nodes)
    {
        final CqlSink sink = sink(configuration);
        sink.rereadFrom(new EventFeed(journal, nodes, (reason) -> fail(reason)));
        return sink;
    }

    private static void assertVerified(final SettlementConfiguration configuration, final List<SettlementEvent> events)
    {
        final StreamCheck stream = new StreamCheck("kept");
        final EventModel model = new EventModel();
        for (final SettlementEvent event : events)
        {
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            model.onEvent(event.buffer(), 0);
        }
        try (StoreReader reader = new StoreReader(configuration))
        {
            final StoreCheck check = new StoreCheck(stream, model, configuration);
            reader.read(check);
            assertEquals(List.of(), check.finish().stream().filter((it) -> !it.isOk()).map(Check::line).toList());
        }
    }
}
