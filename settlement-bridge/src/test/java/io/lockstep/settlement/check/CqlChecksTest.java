package io.lockstep.settlement.check;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.ScyllaDialect;
import io.lockstep.settlement.cql.ScyllaProxy;
import io.lockstep.settlement.cql.SecuredStore;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static io.lockstep.settlement.cql.SecuredStore.ADMIN;
import static io.lockstep.settlement.cql.SecuredStore.BRIDGE;
import static io.lockstep.settlement.cql.SecuredStore.CREATOR;
import static io.lockstep.settlement.cql.SecuredStore.GATEWAY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
@Tag("slow")
@Timeout(300)
class CqlChecksTest
{
    private static final String KEYSPACE = "checked";
    private static SecuredStore store;

    private final List<String> lines = new ArrayList<>();
    private final CheckReport report = new CheckReport(lines::add);
    private final ScyllaDialect scylla = new ScyllaDialect(ScyllaDialect.Release.V2026_2_ENFORCED);

    @BeforeAll
    static void startStore() throws Exception
    {
        store = SecuredStore.get();
        store.createKeyspace(KEYSPACE);
        store.run("CREATE TABLE " + KEYSPACE + ".schema_version (id text PRIMARY KEY, version int)");
    }

    @AfterEach
    void assertNothingIsLeft()
    {
        for (final String names : List.of(
            "keyspace_name FROM system_schema.keyspaces", "table_name FROM system_schema.tables"))
        {
            assertEquals(List.of(), PagedRowReader.all(store.admin(), SimpleStatement.newInstance("SELECT " + names))
                .stream().map((row) -> row.getString(0)).filter((name) -> name.contains("lockstep_check")).toList());
        }
    }

    private void assertRun(final SettlementConfiguration configuration, final int exitCode, final String... failed)
    {
        new CqlChecks(configuration, "0123abcd", report).run();
        assertEquals(List.of(failed), report.failed(), () -> String.join("\n", lines));
        assertEquals(exitCode, report.finish(), () -> String.join("\n", lines));
    }

    private void assertLine(final String regex)
    {
        assertTrue(lines.stream().anyMatch((line) -> line.matches(regex)), () -> String.join("\n", lines));
    }

    @Test
    void shouldPassOnScyllaWithPermissionsOnTheKeyspaceAlone() throws Exception
    {
        try (ScyllaProxy proxy = store.proxy(scylla))
        {
            assertRun(store.through(proxy, BRIDGE, KEYSPACE), 0);
        }
        assertLine("ok +cql scratch keyspace: .* checked.lockstep_check_0123abcd_\\*");
        assertLine("ok +all: 19 passed, 1 skipped");
    }

    @Test
    void shouldNameEveryFeatureThatAStoreGetsWrong() throws Exception
    {
        scylla.replaceFirstCell("gossip_generation", new byte[Integer.BYTES]);
        scylla.replaceFirstCell("SELECT .*\\.candles", new byte[Integer.BYTES]);
        scylla.replaceFirstCell("WRITETIME", "older".getBytes());
        scylla.failAfterRunning("BATCH .*accounts", ErrorCode.INVALID, "Batch too large");
        scylla.replaceFirstCell(" IF epoch", (byte)1);
        scylla.replaceFirstCell("SELECT TTL", new byte[]{0, 0, 0, 60});
        scylla.loseRows("account_seq IN");
        scylla.loseRows("trade_id DESC");
        scylla.failAfterRunning("ALTER TABLE", ErrorCode.UNAUTHORIZED, "no ALTER permission");
        scylla.failAfterRunning("DROP KEYSPACE", ErrorCode.UNAUTHORIZED, "no DROP permission");
        try (ScyllaProxy proxy = store.proxy(scylla))
        {
            assertRun(store.through(proxy, CREATOR, KEYSPACE), 1, "cql restart detection", "cql permissions",
                "cql columns", "cql timestamps", "cql batches", "cql lightweight transactions", "cql retention",
                "cql IN lists", "cql paging", "cql migration", "cql cleanup");
        }
        assertLine("FAIL +cql cleanup: .*left to do: DROP KEYSPACE IF EXISTS lockstep_check_0123abcd");
    }

    @Test
    void shouldJudgeTheBridgesKeyspaceAlsoForAUserThatMayCreateOthers() throws Exception
    {
        try (ScyllaProxy proxy = store.proxy(new ScyllaDialect(ScyllaDialect.Release.V2025_3));
            CqlSession session = CqlSessions.open(store.through(proxy, CREATOR, "checked_tablets")))
        {
            session.execute(SecuredStore.manualsKeyspace("checked_tablets", false));
            assertRun(store.through(proxy, CREATOR, "checked_tablets"), 1, "cql tablets");
        }
    }

    @Test
    void shouldFailForAUserThatMayOnlyRead()
    {
        assertRun(store.direct(GATEWAY, KEYSPACE, "cql.sync.ms", "1000",
            "cql.keyspace.replication", "{'class':'SimpleStrategy','replication_factor':3}"),
            1, "cql replication", "cql permissions", "cql tables");
        assertLine("FAIL +cql tables: User gateway has no CREATE permission.*");
    }

    @Test
    void shouldFailWhenTheKeyspaceIsMissingAndCannotBeCreated()
    {
        assertRun(store.direct(BRIDGE, "missing", "cql.sync.ms", "1000"), 1, "cql scratch keyspace");
    }

    @Test
    void shouldCompareTheSyncPeriodWhereTheUserMayReadIt()
    {
        assertRun(
            store.direct(ADMIN, KEYSPACE, "cql.sync.ms", "999", "cql.keyspace.options", "AND nonsense = 1"),
            1, "cql commit log", "cql scratch keyspace");
        assertLine("FAIL +cql commit log: cql.sync.ms: must be at least 1000, .*, not 999");
        assertEquals(0, CqlChecks.syncPeriodMs(Map.of("commitlog_sync", "batch", "commitlog_sync_period", "10s")));
        assertEquals(
            10_000, CqlChecks.syncPeriodMs(Map.of("commitlog_sync", "periodic", "commitlog_sync_period", "10s")));
    }

    @Test
    void shouldNameTheDatacenters()
    {
        assertRun(store.direct(BRIDGE, KEYSPACE, "cql.datacenter", "elsewhere"), 1, "cql data centre");
        assertLine("FAIL .*must be one of \\[datacenter1], not elsewhere");
    }

    @Test
    void shouldExitWithTwoWhenNoNodeAnswers() throws Exception
    {
        final SettlementConfiguration configuration;
        try (ScyllaProxy proxy = store.proxy(scylla))
        {
            configuration = store.through(proxy, BRIDGE, KEYSPACE);
        }
        assertRun(configuration, 2);
        assertLine("ERROR all: 0 passed, 0 skipped; not checked: cql connection");
    }
}
