package io.lockstep.settlement;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.DdlRunner;
import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.util.UncheckedIo;
import org.apache.kafka.clients.admin.Admin;

import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/**
 * The running servers that the file in LOCKSTEP_STORES names, in the format of {@code up --stores}. Every keyspace and
 * topic that a test configures there gets a prefix of this JVM's own.
 */
public final class OwnServers
{
    private static final String FILE = System.getenv().getOrDefault("LOCKSTEP_STORES", "");
    private static final Properties KEYS = FILE.isEmpty() ? new Properties() : UncheckedIo.properties(Path.of(FILE));
    private static final String RUN_ID = UUID.randomUUID().toString().substring(0, 8);
    private static final Set<String> KEYSPACES = ConcurrentHashMap.newKeySet();

    /** Null if the tests start their own. */
    public static final String CQL = KEYS.getProperty("cql.contact");
    /** Null if the tests start their own. */
    public static final String KAFKA = KEYS.getProperty("kafka.bootstrap");

    private OwnServers()
    {
    }

    /** Adds credentials and the run's names to a configuration that names one of these servers. */
    static void adapt(final Properties properties)
    {
        if (null != CQL && CQL.equals(properties.getProperty("cql.contact")))
        {
            final String keyspace = "lockstep_test_" + RUN_ID + "_" + properties.getProperty("cql.keyspace", "trading");
            KEYSPACES.add(keyspace);
            properties.setProperty("cql.keyspace", keyspace);
            addKeys("cql.", properties);
        }
        if (null != KAFKA && KAFKA.equals(properties.getProperty("kafka.bootstrap")))
        {
            properties.setProperty("kafka.prefix", "lockstep-test-" + RUN_ID + ".");
            addKeys("kafka.", properties);
        }
    }

    private static void addKeys(final String store, final Properties properties)
    {
        KEYS.stringPropertyNames().stream().filter((key) -> key.startsWith(store))
            .forEach((key) -> properties.putIfAbsent(key, KEYS.getProperty(key)));
    }

    public static void dropKeyspaces()
    {
        final Set<String> used = Set.copyOf(KEYSPACES);
        try (CqlSession session = CqlSessions.open(TestConfiguration.with("cql.contact", CQL));
            DdlRunner changes = new DdlRunner(session))
        {
            used.stream().filter((keyspace) -> !changes.columns(changes.liveNodes().get(0), keyspace).isEmpty())
                .forEach((keyspace) -> changes.run("DROP KEYSPACE " + keyspace));
        }
    }

    public static void deleteTopics()
    {
        final SettlementConfiguration configuration = TestConfiguration.with("kafka.bootstrap", KAFKA);
        try (Admin admin = KafkaClients.admin(configuration))
        {
            assertDoesNotThrow(() -> admin.deleteTopics(admin.listTopics().names().get().stream()
                .filter((topic) -> topic.startsWith(configuration.kafkaTopic(""))).toList()).all().get());
        }
    }
}
