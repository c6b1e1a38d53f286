package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.CoordinatorException;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.cql.ScyllaDialect.Release;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.lockstep.settlement.cql.SecuredStore.CREATOR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Keeps the imitation true. The same assertions run on the proxy, and with LOCKSTEP_SCYLLA on that server without a
 * proxy.
 */
@Tag("system")
@Timeout(300)
class ScyllaDialectTest
{
    private static SecuredStore store;
    private static ScyllaProxy proxy;
    private static CqlSession session;

    @BeforeAll
    static void connect() throws Exception
    {
        store = SecuredStore.get();
        proxy = store.proxy(new ScyllaDialect(Release.V2025_3));
        session = CqlSessions.open(configuration("dialect"));
        for (final String keyspace : new String[]{ "dialect", "dialect_tablets" })
        {
            session.execute(SecuredStore.manualsKeyspace(keyspace, "dialect".equals(keyspace)));
            session.execute("CREATE TABLE " + keyspace + ".t (id int PRIMARY KEY, owner text)");
        }
    }

    @AfterAll
    static void disconnect()
    {
        CloseHelper.quietCloseAll(session, proxy);
    }

    private static SettlementConfiguration configuration(final String keyspace)
    {
        return ScyllaCommand.isSet() ? store.direct(CREATOR, keyspace) : store.through(proxy, CREATOR, keyspace);
    }

    private static ResultSet runPrepared(final String statement, final Object... values)
    {
        return session.execute(session.prepare(statement).bind(values));
    }

    private static void assertRejected(final String error, final String text, final Executable request)
    {
        final CoordinatorException rejection = assertThrows(CoordinatorException.class, request);
        assertEquals(error, rejection.getClass().getSimpleName(), rejection.getMessage());
        assertTrue(rejection.getMessage().contains(text), rejection.getMessage());
    }

    @Test
    void shouldPresentItselfAsAnOldCassandraWithFeatures()
    {
        assertEquals(ProtocolVersion.V4, session.getContext().getProtocolVersion());
        assertEquals("3.0.8",
            session.execute("SELECT * FROM system.local WHERE key = 'local'").one().getString("release_version"));
        try (DdlRunner changes = new DdlRunner(session))
        {
            assertTrue(changes.inspect().product().startsWith("ScyllaDB"));
            assertTrue(changes.inspect().usesTablets("dialect_tablets"));
            assertFalse(changes.inspect().usesTablets("dialect"));
        }
    }

    @Test
    void shouldHaveLightweightTransactionsOnTabletsOnlyIfItListsThem()
    {
        final String insert = "INSERT INTO dialect_tablets.t (id) VALUES (1) IF NOT EXISTS";
        try (DdlRunner changes = new DdlRunner(session);
            CqlSink sink = new CqlSink(configuration("dialect_tablets"), new SinkStatus(), "test"))
        {
            if (changes.inspect().hasTabletsWithoutLwt())
            {
                assertRejected("InvalidQueryException", "not yet supported with tablets", () -> runPrepared(insert));
                assertTrue(assertThrows(SinkHaltedException.class, sink::open).getMessage().contains("has tablets"));
            }
            else
            {
                assertTrue(runPrepared(insert).wasApplied());
                assertEquals(Set.of("t"), changes.columns(changes.liveNodes().get(0), "dialect_tablets").keySet(),
                    "the server's own table for Paxos is not a user's");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "SELECT * FROM system.peers_v2|InvalidQueryException|unconfigured table peers_v2",
        "SELECT * FROM system_views.settings|InvalidQueryException|Keyspace system_views does not exist",
        "ALTER TABLE dialect.t ADD IF NOT EXISTS more int|SyntaxError|line 1",
        "ALTER TABLE dialect.t WITH memtable = 'trie'|SyntaxError|Unknown property 'memtable'",
        "ALTER TABLE dialect.t WITH compaction = {'class':'UnifiedCompactionStrategy'}" +
        "|InvalidConfigurationInQueryException|compaction strategy",
        "ALTER TABLE dialect.t WITH compression = {'class':'LZ4Compressor'}" +
        "|InvalidConfigurationInQueryException|compression"})
    void shouldRejectWhatOnlyCassandraHas(final String statement, final String error, final String text)
    {
        assertRejected(error, text, () -> session.execute(statement));
    }

    @Test
    void shouldTakeAHundredKeysInAList()
    {
        final String select = "SELECT * FROM dialect.t WHERE id IN ?";
        runPrepared("INSERT INTO dialect.t (id) VALUES (199)");
        assertNotNull(
            PagedRowReader.one(session, session.prepare(select).bind(IntStream.range(100, 200).boxed().toList())));
        assertRejected("ServerError", "is greater than maximum 100",
            () -> runPrepared(select, IntStream.range(100, 201).boxed().toList()));
    }

    @Test
    void shouldTakeTimestampsUpToThreeDaysAheadAndExpiryTimesBeyond2038()
    {
        final String insert = "INSERT INTO dialect.t (id) VALUES (2) USING TIMESTAMP ? AND TTL ?";
        final long nowMicros = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
        runPrepared(insert, nowMicros + TimeUnit.HOURS.toMicros(71), (int)TimeUnit.DAYS.toSeconds(7_300));
        assertNotNull(PagedRowReader.one(session, SimpleStatement.newInstance("SELECT * FROM dialect.t WHERE id = 2")));
        assertRejected("InvalidQueryException", "more than 3 days into the future",
            () -> runPrepared(insert, nowMicros + TimeUnit.HOURS.toMicros(73), 0));
    }

    @Test
    void shouldReturnTheOldRowOfAConditionalStatementThatWasApplied()
    {
        final Row row = runPrepared("INSERT INTO dialect.t (id, owner) VALUES (3, 'a') IF NOT EXISTS").one();
        assertTrue(row.getBoolean("[applied]"));
        assertTrue(row.isNull("owner"));
    }
}
