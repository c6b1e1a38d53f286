package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.settlement.TestCertificate;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Assumptions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;

/**
 * One Cassandra with passwords, permissions and TLS, shared by the test classes of a JVM. Its users have the
 * permissions that docs/operating/stores.md names, and no others.
 */
public final class SecuredStore
{
    /** All permissions on the keyspaces of {@link #createKeyspace}. */
    public static final String BRIDGE = "bridge";
    /** SELECT on the same. */
    public static final String GATEWAY = "gateway";
    /** May create keyspaces, and so owns those. */
    public static final String CREATOR = "creator";
    /** The superuser, for setting up a test. */
    public static final String ADMIN = "cassandra";

    private static SecuredStore instance;

    private final Path directory = Files.createTempDirectory("secured-store");
    private final TestCertificate certificate = TestCertificate.create(directory, "store");
    private final CassandraProcess cassandra = CassandraProcess.secured(directory.resolve("store"), certificate);
    private final CqlSession admin;

    private SecuredStore() throws Exception
    {
        Runtime.getRuntime().addShutdownHook(new Thread(() ->
        {
            cassandra.close();
            IoUtil.delete(directory.toFile(), true);
        }));
        cassandra.start();
        for (final String user : List.of(ADMIN, BRIDGE, GATEWAY, CREATOR))
        {
            Files.writeString(directory.resolve(user + ".key"), user + ':' + user + '\n');
        }
        // The store creates its superuser some time after it accepts connections.
        admin = await().atMost(60, TimeUnit.SECONDS).ignoreExceptions()
            .until(() -> CqlSessions.open(direct(ADMIN, "none")), (session) -> true);
        admin.setSchemaMetadataEnabled(false);
        for (final String user : List.of(BRIDGE, GATEWAY, CREATOR))
        {
            run("CREATE ROLE " + user + " WITH LOGIN = true AND PASSWORD = '" + user + "'");
        }
        run("GRANT CREATE ON ALL KEYSPACES TO " + CREATOR);
    }

    /** Skips the calling test where no Cassandra can run. */
    public static synchronized SecuredStore get() throws Exception
    {
        final String reason = CassandraProcess.unavailable();
        Assumptions.assumeTrue(null == reason, reason);
        if (null == instance)
        {
            instance = new SecuredStore();
        }
        return instance;
    }

    public CqlSession admin()
    {
        return admin;
    }

    public void run(final String statement)
    {
        admin.execute(SimpleStatement.newInstance(statement).setTimeout(CqlSessions.DDL_TIMEOUT));
    }

    /** Runs the manual's statements, as an administrator does before the first start. */
    public void createKeyspace(final String keyspace)
    {
        run(manualsKeyspace(keyspace, ScyllaCommand.isSet()));
        manualsStatements("GRANT ", keyspace).filter((grant) -> ScyllaCommand.isSet() || !grant.contains("system."))
            .forEach(this::run);
    }

    /** The manual's CREATE KEYSPACE for one node. */
    public static String manualsKeyspace(final String keyspace, final boolean isForScylla)
    {
        return manualsStatements("CREATE KEYSPACE ", keyspace).toList().get(isForScylla ? 1 : 0).replace(":3", ":1");
    }

    private static Stream<String> manualsStatements(final String start, final String keyspace)
    {
        return UncheckedIo.get(() -> Files.readAllLines(Path.of("..", "docs", "operating", "stores.md"))).stream()
            .filter((line) -> line.startsWith(start)).map((line) -> line.replace("trading", keyspace).replace(";", ""));
    }

    public ScyllaProxy proxy(final ScyllaDialect dialect) throws IOException
    {
        return new ScyllaProxy(cassandra, dialect);
    }

    /** Over TLS. Later keys replace earlier ones. */
    public SettlementConfiguration direct(final String user, final String keyspace, final String... keysAndValues)
    {
        return configuration(user, keyspace, List.of("cql.contact", cassandra.tlsContact(),
            "cql.tls", "on", "cql.tls.ca.file", certificate.pemFile().toString()), keysAndValues);
    }

    public SettlementConfiguration through(
        final ScyllaProxy proxy, final String user, final String keyspace, final String... keysAndValues)
    {
        return configuration(user, keyspace, List.of("cql.contact", proxy.contact()), keysAndValues);
    }

    private SettlementConfiguration configuration(
        final String user, final String keyspace, final List<String> route, final String... keysAndValues)
    {
        final List<String> all = new ArrayList<>(route);
        all.addAll(List.of(
            "cql.keyspace", keyspace, "cql.sync.ms", "0", "cql.key.file", directory.resolve(user + ".key").toString()));
        all.addAll(List.of(keysAndValues));
        return TestConfiguration.with(all.toArray(String[]::new));
    }
}
