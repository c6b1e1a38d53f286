package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.cql.ScyllaDialect.Release;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import static io.lockstep.settlement.cql.SecuredStore.BRIDGE;
import static io.lockstep.settlement.cql.SecuredStore.CREATOR;
import static io.lockstep.settlement.cql.SecuredStore.GATEWAY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Creating, checking and dropping the schema on a real Cassandra, as users with the documented permissions. */
@Tag("system")
@Timeout(300)
class CqlSchemaTest
{
    private static final String DDL = "(?s)(CREATE|ALTER|DROP) .*";
    private static SecuredStore store;

    @BeforeAll
    static void startStore() throws Exception
    {
        store = SecuredStore.get();
    }

    private static long open(final SettlementConfiguration configuration)
    {
        try (CqlSink sink = new CqlSink(configuration, new SinkStatus(), "test"))
        {
            return sink.open().eventSeq();
        }
    }

    private static void assertContains(final String expected, final Throwable failure)
    {
        assertTrue(failure.getMessage().contains(expected), failure.getMessage());
    }

    private static long ddlCount(final ScyllaDialect dialect)
    {
        return dialect.queries().stream().filter((query) -> query.matches(DDL)).count();
    }

    /** One keyspace goes through its whole life, because creating the tables takes seconds. */
    @Test
    @Tag("slow")
    void shouldCreateReopenAndRebuildWithPermissionsOnTheKeyspaceAlone() throws Exception
    {
        final List<SettlementEvent> events = EventStreamFixture.random(3, 200).events();
        final ScyllaDialect dialect = new ScyllaDialect(Release.V2026_2);
        store.createKeyspace("granted");
        store.run("CREATE TABLE granted.operators_own (id int PRIMARY KEY)");
        store.run("INSERT INTO granted.operators_own (id) VALUES (7)");
        try (ScyllaProxy proxy = store.proxy(dialect))
        {
            final SettlementConfiguration configuration = store.through(proxy, BRIDGE, "granted");
            try (CqlSink sink = new CqlSink(configuration, new SinkStatus(), "test"))
            {
                sink.open();
                sink.write(events);
            }
            final int tables = CqlSchema.tables(configuration).size();
            assertEquals(tables, ddlCount(dialect));
            assertEquals(events.size(), open(configuration));
            assertEquals(tables, ddlCount(dialect), "a complete schema needs no DDL");

            dialect.failAfterRunning("DROP TABLE .*accounts", ErrorCode.SERVER_ERROR, "interrupted");
            try (CqlSink sink = new CqlSink(configuration, new SinkStatus(), "test"))
            {
                assertThrows(RuntimeException.class, () -> sink.wipe(""));
                assertContains("a rebuild", assertThrows(IllegalStateException.class, () -> open(configuration)));
                dialect.clearFaults();
                sink.wipe("");
            }
            try (DdlRunner changes = new DdlRunner(store.admin()))
            {
                assertEquals(
                    List.of("operators_own"),
                    List.copyOf(changes.columns(changes.liveNodes().get(0), "granted").keySet()));
            }
            // Both users still have their permissions.
            createVersionTable(configuration);
            try (CqlSession gateway = CqlSessions.open(store.direct(GATEWAY, "granted")))
            {
                assertNull(
                    PagedRowReader.one(gateway, SimpleStatement.newInstance("SELECT * FROM granted.schema_version")));
            }
        }
        assertAgreementAfterEachChange(dialect.queries());
    }

    /** 58eeb5a has the same schema. {@link CqlHistoryStoreTest} migrates the later ones. */
    @Test
    void shouldMigrateTheFirstReleasedSchema() throws Exception
    {
        final String keyspace = "first_release";
        final List<SettlementEvent> events = EventStreamFixture.random(3, 200).events();
        store.createKeyspace(keyspace);
        ReleasedStore.fill(store, "2e72cd1", keyspace, events.subList(0, 100));
        final String orders = "SELECT JSON order_id, status, cum_quantity FROM " + keyspace + ".orders";
        final List<String> before = store.admin().execute(orders).map((row) -> row.getString(0)).all();
        assertFalse(before.isEmpty());

        try (CqlSink sink = new CqlSink(store.direct(BRIDGE, keyspace), new SinkStatus(), "test"))
        {
            sink.open();
            assertEquals(before, store.admin().execute(orders).map((row) -> row.getString(0)).all());
            assertTrue(CqlSchema.addedColumns(store.admin(), keyspace).contains("orders.created_at_ns"));
            sink.write(events);
        }
        final List<Row> rows = List.copyOf(new RowMapper().map(events));
        for (final Table table : List.of(Table.ORDERS, Table.SETTLED_TRADES, Table.MARKET_TRADES))
        {
            assertEquals(rows.stream().filter((row) -> table == row.table()).count(),
                store.admin().execute("SELECT count(*) FROM " + keyspace + "." + table.cqlName()).one().getLong(0));
        }
    }

    /** After a change of the replication, Paxos can replay a release of the lease on replicas that lack the row. */
    @Test
    void shouldTakeALeaseWhoseRowIsMissingOrHasNoEpoch()
    {
        store.createKeyspace("leased");
        store.run("CREATE TABLE leased.settlement_writer (id text PRIMARY KEY, epoch bigint, owner text)");
        store.run("UPDATE leased.settlement_writer USING TIMESTAMP 1 SET owner = '' WHERE id = 'partial'");
        final LeaseTable leases = new CqlLeaseTable(store.admin(), "leased");
        for (final String id : List.of("missing", "partial"))
        {
            final LeaseTable.Writer before = leases.read(id);
            assertTrue(leases.renew(id, before, new LeaseTable.Writer(1, "first")), id);
            assertFalse(leases.renew(id, before, new LeaseTable.Writer(1, "second")), id);
            assertEquals(new LeaseTable.Writer(1, "first"), leases.read(id));
        }
    }

    private static void assertAgreementAfterEachChange(final List<String> queries)
    {
        String unchecked = null;
        for (final String query : queries)
        {
            if (query.matches(DDL))
            {
                assertNull(unchecked, "no check of schema agreement before " + query);
                // The test makes the first drop of this table fail.
                unchecked = query.matches("DROP .*accounts") ? null : query;
            }
            else if (query.startsWith("SELECT schema_version FROM system.local"))
            {
                unchecked = null;
            }
        }
        assertNull(unchecked);
    }

    private static void createVersionTable(final SettlementConfiguration configuration)
    {
        try (CqlSession session = CqlSessions.open(configuration); DdlRunner changes = new DdlRunner(session))
        {
            CqlSchema.createVersionTable(session, changes, configuration);
        }
    }

    @Test
    void shouldNameTheGrantWhenTheKeyspaceIsMissing()
    {
        assertContains("GRANT ALL PERMISSIONS ON KEYSPACE missing",
            assertThrows(IllegalStateException.class, () -> open(store.direct(BRIDGE, "missing"))));
    }

    @Test
    void shouldHaltWhenTheKeyspaceIsLessDurableThanConfigured()
    {
        store.createKeyspace("thin");
        assertContains("factor 1 in datacenter1, but cql.keyspace.replication needs 3", assertThrows(
            SinkHaltedException.class, () -> open(store.direct(BRIDGE, "thin",
            "cql.keyspace.replication", "{'class':'SimpleStrategy','replication_factor':3}"))));
        assertContains("factor 0 in far", assertThrows(
            SinkHaltedException.class, () -> open(store.direct(BRIDGE, "thin",
            "cql.keyspace.replication", "{'class':'NetworkTopologyStrategy','datacenter1':'1','far':2}"))));
        store.run("ALTER KEYSPACE thin WITH durable_writes = false");
        assertContains(
            "durable_writes", assertThrows(SinkHaltedException.class, () -> open(store.direct(BRIDGE, "thin"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "{'class':'SimpleStrategy','replication_factor':3}|3",
        "{ 'class' : 'NetworkTopologyStrategy', 'dc' : '2', 'other' : 5 }|2",
        "{'class':'NetworkTopologyStrategy','replication_factor':3,'dc':1}|1",
        "{'class':'NetworkTopologyStrategy','dc':'3/1'}|2",
        "{'class':'NetworkTopologyStrategy','dc':['a', 'b', 'c'],'other':['d']}|3",
        "{'class':'NetworkTopologyStrategy','other':3}|0"})
    void shouldCountTheReplicasOfADatacenter(final String map, final int replicas)
    {
        assertEquals(replicas, Replication.parse(map).replicasIn("dc"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "V2026_2|SimpleStrategy|false|NetworkTopologyStrategy|false",
        "V2026_2|SimpleStrategy|true|SimpleStrategy|true",
        "V2026_2_ENFORCED|SimpleStrategy|true|NetworkTopologyStrategy|false",
        "V2025_3|NetworkTopologyStrategy|false|NetworkTopologyStrategy|true"})
    void shouldCreateAKeyspaceThatScyllaAccepts(
        final Release release,
        final String strategy,
        final boolean disablesTablets,
        final String expectedStrategy,
        final boolean expectsDisabledTablets) throws Exception
    {
        final String keyspace = (release + "_" + disablesTablets).toLowerCase(Locale.ROOT);
        final ScyllaDialect dialect = new ScyllaDialect(release);
        try (ScyllaProxy proxy = store.proxy(dialect))
        {
            createVersionTable(store.through(proxy, CREATOR, keyspace,
                "cql.keyspace.replication", "{'class':'" + strategy + "','replication_factor':1}",
                "cql.keyspace.options", disablesTablets ? "AND tablets={'enabled':false}" : ""));
        }
        final String accepted = dialect.queries().stream().filter((query) -> query.startsWith("CREATE KEYSPACE"))
            .reduce((earlier, later) -> later).orElseThrow();
        assertTrue(accepted.contains(expectedStrategy), accepted);
        assertEquals(expectsDisabledTablets, accepted.contains("tablets"), accepted);
    }

    @Test
    void shouldHaltOnTabletsWithoutLightweightTransactionsUntilTheKeyspaceIsTheManuals() throws Exception
    {
        try (ScyllaProxy proxy = store.proxy(new ScyllaDialect(Release.V2025_3));
            CqlSession session = CqlSessions.open(store.through(proxy, CREATOR, "none")))
        {
            session.execute(SecuredStore.manualsKeyspace("with_tablets", false));
            assertContains("create it with AND tablets={'enabled':false}",
                assertThrows(SinkHaltedException.class, () -> open(store.through(proxy, CREATOR, "with_tablets"))));

            session.execute(SecuredStore.manualsKeyspace("cured", true));
            assertEquals(0, open(store.through(proxy, CREATOR, "cured")));
        }
    }

    @Test
    void shouldReportTabletsAgainstTheOptionsAndPurgeExpiredRowsWithoutARepair() throws Exception
    {
        final ScyllaDialect dialect = new ScyllaDialect(Release.V2026_2);
        final ByteBuffer repair = TypeCodecs.mapOf(TypeCodecs.TEXT, TypeCodecs.TEXT)
            .encode(Map.of("tombstone_gc", "mode repair"), ProtocolVersion.DEFAULT);
        dialect.replaceFirstCell("SELECT extensions", repair.array());
        try (ScyllaProxy proxy = store.proxy(dialect);
            CqlSession session = CqlSessions.open(store.through(proxy, CREATOR, "none"));
            DdlRunner changes = new DdlRunner(session))
        {
            final SettlementConfiguration configuration = store.through(proxy, CREATOR, "expiring",
                "cql.keyspace.options", "AND tablets={'enabled':false}", "cql.retention.statistics.days", "1");
            session.execute(SecuredStore.manualsKeyspace("expiring", false));
            assertEquals(Optional.of("keyspace expiring has tablets, although cql.keyspace.options disables them"),
                new KeyspaceProvisioner(session, changes, configuration).requireLightweightTransactions("expiring"));
            open(configuration);
        }
        assertEquals(List.of("expiring.candles", "expiring.account_statistics"), dialect.queries().stream()
            .filter((query) -> query.contains("'timeout'")).map((query) -> query.split(" ")[2]).toList());
    }

    @Test
    void shouldHaltOnOptionsThatTheStoreRejects()
    {
        assertContains("correct cql.keyspace.replication or cql.keyspace.options", assertThrows(
            SinkHaltedException.class, () -> open(store.direct(CREATOR, "odd", "cql.keyspace.options", "AND a = 1"))));
    }

    /** The packaged configurations disable tablets. */
    @Test
    void shouldLeaveOutTheTabletsOptionOnCassandra()
    {
        createVersionTable(
            store.direct(CREATOR, "no_tablets", "cql.keyspace.options", "AND tablets={'enabled':false}"));
        assertNull(
            PagedRowReader.one(store.admin(), SimpleStatement.newInstance("SELECT * FROM no_tablets.schema_version")));
    }

    @Test
    void shouldRejectARetentionPastTheLastExpiryOfCassandraOnly() throws Exception
    {
        store.createKeyspace("retained");
        if (ScyllaCommand.isSet())
        {
            store.createKeyspace("retained_long");
            assertEquals(0, open(store.direct(BRIDGE, "retained_long", "cql.retention.money.days", "7300")));
        }
        else
        {
            assertRejectsTwentyYears("retained");
        }
        final ScyllaDialect dialect = new ScyllaDialect(Release.V2026_2);
        try (ScyllaProxy proxy = store.proxy(dialect))
        {
            RetentionValidator.requireAtStart(
                store.through(proxy, BRIDGE, "retained", "cql.retention.money.days", "7300"));
        }
        assertTrue(dialect.queries().stream().anyMatch((query) -> query.contains("USING TTL 630720000")));
        assertNull(
            PagedRowReader.one(store.admin(), SimpleStatement.newInstance("SELECT * FROM retained.schema_version")));
    }

    private static void assertRejectsTwentyYears(final String keyspace)
    {
        for (final String kind : List.of("trading", "money", "statistics"))
        {
            final String key = "cql.retention." + kind + ".days";
            final ConfigurationException rejection = assertThrows(ConfigurationException.class,
                () -> RetentionValidator.requireAtStart(store.direct(BRIDGE, keyspace, key, "7300")));
            assertTrue(rejection.getMessage().matches(key + ": must be 0 or at most \\d+ days, not 7300, .*"),
                rejection.getMessage());
        }
        assertContains("not 7300", assertThrows(SinkHaltedException.class,
            () -> open(store.direct(BRIDGE, keyspace, "cql.retention.money.days", "7300"))));
    }

    @Test
    void shouldNotTakeAFailedReadOfPermissionsForAMissingKeyspace() throws Exception
    {
        final ScyllaDialect dialect = new ScyllaDialect(Release.V2026_2);
        try (ScyllaProxy proxy = store.proxy(dialect))
        {
            final SettlementConfiguration configuration = store.through(proxy, BRIDGE, "absent");
            try (CqlSession session = CqlSessions.open(configuration))
            {
                assertFalse(CqlSchema.exists(session, configuration));
                dialect.failAfterRunning(
                    "absent", ErrorCode.UNAUTHORIZED, "Unable to perform authorization of permissions: timeout");
                assertFalse(CqlSessions.isPermanent(
                    assertThrows(RuntimeException.class, () -> CqlSchema.exists(session, configuration))));
            }
        }
    }
}
