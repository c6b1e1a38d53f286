package io.lockstep.settlement;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.settlement.cql.CassandraProcess;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.RowMapper;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Kills a real Cassandra so that it loses acknowledged rows. The sink must write them again. */
@Tag("system")
@Tag("slow")
@Timeout(300)
class StoreCrashTest
{
    private static final int HALF = 1_000;

    @TempDir
    private static Path directory;
    private static CassandraProcess store;

    private final List<SettlementEvent> events = EventStreamFixture.random(5, 2 * HALF).events().subList(0, 2 * HALF);
    private final SinkStatus status = new SinkStatus();
    private SettlementConfiguration configuration;
    private EventJournal journal;
    private SinkRunner runner;

    @BeforeAll
    static void startStore() throws Exception
    {
        final String reason = CassandraProcess.unavailable();
        Assumptions.assumeTrue(null == reason, reason);
        store = CassandraProcess.forgetful(directory.resolve("cassandra"));
        store.start();
    }

    @AfterAll
    static void stopStore()
    {
        CloseHelper.quietClose(store);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.quietCloseAll(runner, journal);
    }

    private void open(final String name)
    {
        configuration = TestConfiguration.with("cql.contact", store.contact(), "cql.keyspace", name);
        journal = EventJournal.open(directory.resolve(name));
        runner = new SinkRunner(new CqlSink(configuration, status, "test"), status, journal,
            new ListedEvents(events), new SinkCommands(directory.resolve(name), "cql"), (reason) ->
        {
            throw new AssertionError(reason);
        }, 200);
        runner.start();
    }

    private void append(final int from, final int until)
    {
        for (final SettlementEvent event : events.subList(from, until))
        {
            journal.append(event.buffer(), 0, event.bytes().length, event.eventSeq(), event.position(),
                event.chainHash(), event.chainId());
        }
    }

    private void awaitHeld(final int eventSeq)
    {
        await().atMost(60, TimeUnit.SECONDS).until(
            () -> null != status.position() && status.position().eventSeq() >= eventSeq);
    }

    /** Rows of the ledger that so many events leave. */
    private long rowsOf(final int eventCount)
    {
        return new RowMapper().map(events.subList(0, eventCount)).stream()
            .filter((row) -> Table.BALANCE_LEDGER == row.table()).count();
    }

    private long rows()
    {
        try (CqlSession session = CqlSessions.open(configuration))
        {
            return session.execute(
                "SELECT count(*) FROM " + configuration.cqlKeyspace() + ".balance_ledger").one().getLong(0);
        }
    }

    @Test
    void shouldWriteAgainWhatAnIdleBridgeHadWrittenAndTheStoreForgot() throws Exception
    {
        open("idle");
        append(0, HALF);
        awaitHeld(HALF);
        assertEquals(rowsOf(HALF), rows());
        store.kill();
        store.start();
        await("no event comes, and yet").atMost(60, TimeUnit.SECONDS).until(() -> rowsOf(HALF) == rows());
        append(HALF, 2 * HALF);
        awaitHeld(2 * HALF);
        assertEquals(rowsOf(2 * HALF), rows());
    }

    @Test
    void shouldWriteAgainWhatWasForgottenWhileMoreIsWritten() throws Exception
    {
        open("busy");
        append(0, HALF);
        awaitHeld(HALF / 2);
        store.kill();
        append(HALF, 2 * HALF);
        await().atMost(30, TimeUnit.SECONDS).until(() -> SinkStatus.State.RETRYING == status.state());
        store.start();
        awaitHeld(2 * HALF);
        await().atMost(60, TimeUnit.SECONDS).until(() -> rowsOf(2 * HALF) == rows());
        assertTrue(SinkStatus.State.HALTED != status.state(), status.error());
    }
}
