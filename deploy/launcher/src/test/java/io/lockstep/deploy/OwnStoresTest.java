package io.lockstep.deploy;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.TopicReader;
import io.lockstep.deploy.process.Progress;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An exchange on running servers, where another program has a table and a topic with the bridge's default names. */
@Tag("system")
@Tag("slow")
@Timeout(900)
class OwnStoresTest
{
    private static final String BYSTANDER_TOPIC = "balance.events";

    @TempDir
    private static Path dir;
    private static LocalExchange servers;
    private static StoreConnector stores;

    @BeforeAll
    static void startServers() throws Exception
    {
        final Instance instance = new Instance(dir.resolve("servers"));
        servers = new LocalExchange(SourceTree.find(), instance, new Progress(System.out), new SbeGenesis());
        servers.setUp(InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST));
        servers.up(Set.copyOf(Instance.STORES));
        stores = new StoreConnector(instance);
        try (CqlSession session = stores.openCql(); Admin admin = Admin.create(stores.kafkaSettings());
            KafkaProducer<String, String> producer =
                new KafkaProducer<>(stores.kafkaSettings(), new StringSerializer(), new StringSerializer()))
        {
            for (final String keyspace : List.of("trading", "granted"))
            {
                session.execute("CREATE KEYSPACE " + keyspace +
                    " WITH replication = {'class':'SimpleStrategy','replication_factor':1}");
            }
            session.execute("CREATE TABLE trading.orders (basket int PRIMARY KEY)");
            session.execute("INSERT INTO trading.orders (basket) VALUES (7)");
            admin.createTopics(List.of(new NewTopic(BYSTANDER_TOPIC, 1, (short)1))).all().get();
            producer.send(new ProducerRecord<>(BYSTANDER_TOPIC, "the bystander's record")).get();
        }
    }

    @AfterAll
    static void stopServers()
    {
        servers.abort();
    }

    /** Every column, keyspace, topic and group, and the bystander's rows, records and settings. */
    private static Set<String> contents() throws Exception
    {
        final Set<String> all = new TreeSet<>();
        try (CqlSession session = stores.openCql(); Admin admin = Admin.create(stores.kafkaSettings());
            TopicReader reader = new TopicReader(stores.kafkaSettings()))
        {
            for (final String query : List.of("* FROM trading.orders", "keyspace_name FROM system_schema.keyspaces",
                "keyspace_name, table_name, column_name FROM system_schema.columns"))
            {
                session.execute("SELECT " + query).forEach((row) -> all.add(row.getFormattedContents()));
            }
            all.addAll(admin.listTopics().names().get());
            admin.listGroups().all().get().stream().map(GroupListing::groupId).forEach(all::add);
            admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, BYSTANDER_TOPIC))).all().get()
                .values().forEach((config) -> config.entries().forEach((it) -> all.add(it.name() + "=" + it.value())));
            reader.read(BYSTANDER_TOPIC, 0, Integer.MAX_VALUE,
                (record) -> all.add(record.offset() + new String(record.value(), StandardCharsets.UTF_8)));
        }
        return all;
    }

    private static String file(final String moreKeys) throws Exception
    {
        return Files.writeString(dir.resolve("stores.properties"), "cql.contact=" + stores.address(Instance.CASSANDRA) +
            "\nkafka.bootstrap=" + stores.address(Instance.KAFKA) + "\n" + moreKeys).toString();
    }

    private static void assertRun(
        final int exitCode, final String output, final String instance, final String... arguments)
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        final int actual = Lockstep.commandLine().setOut(out).setErr(out).execute(Stream.concat(
            Stream.of(arguments), Stream.of("--dir", dir.resolve(instance).toString())).toArray(String[]::new));
        assertEquals(exitCode, actual, text::toString);
        assertTrue(text.toString().contains(output), text::toString);
    }

    private static void assertRefused(final String reason, final String moreKeys) throws Exception
    {
        try
        {
            assertRun(1, reason, "refused", "up", "--free-ports", "--stores", file(moreKeys));
            assertFalse(new Instance(dir.resolve("refused")).hasData(), "no process has started");
        }
        finally
        {
            assertRun(0, "deleted", "refused", "down", "--purge");
        }
    }

    @Test
    void shouldSettleInItsOwnNamesAndLeaveTheServersAsTheyWere() throws Exception
    {
        final Set<String> before = contents();
        try
        {
            assertRun(0, "keyspace venue", "run",
                "up", "--free-ports", "--stores", file("cql.keyspace=venue\nkafka.prefix=venue.\n"));
            assertRun(0, "", "run", "smoke");
            assertRun(0, "", "run", "verify");
            assertRun(0, "topics venue.*", "run", "status");
            assertRun(0, "(1 row)", "run", "cql", "SELECT trade_id FROM venue.settled_trades");
            assertRun(0, "eventSeq=1 ", "run", "topic", "engine.outputs", "--count", "1");
            assertRun(0, "already running: node0", "run", "up");
            assertTrue(contents().contains("lockstep-venue.balance-operations"));

            assertRefused("keyspace venue holds another exchange's rows", "cql.keyspace=venue\nkafka.prefix=b.\n");
            assertRefused("venue.engine.outputs holds another exchange's", "cql.keyspace=b\nkafka.prefix=venue.\n");
            assertRun(0, "", "run", "verify");
            assertNotEquals(before, contents());
        }
        finally
        {
            assertRun(0, "", "run", "down", "--purge");
        }
        assertEquals(before, contents());
    }

    @Test
    void shouldRefuseNamesThatAreTakenAndServersThatAreAway() throws Exception
    {
        final Set<String> before = contents();
        assertRefused("keyspace trading has the tables [orders]", "kafka.prefix=c.\n");
        assertRefused("topic balance.events holds records", "cql.keyspace=c\n");
        assertRefused("kafka.bootstrap: no server accepts connections",
            "kafka.bootstrap=127.0.0.1:" + Ports.pickFree().kafka());
        assertRefused("cql.keyspce", "cql.keyspce=c\n");
        // The tables exist by the time that Kafka refuses. They must go again, and the administrator's keyspace stay.
        assertRefused("lower kafka.replication", "cql.keyspace=granted\nkafka.prefix=c.\nkafka.replication=3\n");
        assertEquals(before, contents());
    }
}
