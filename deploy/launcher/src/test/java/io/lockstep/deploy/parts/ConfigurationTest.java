package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.ScyllaLink;
import io.lockstep.deploy.instance.StoreLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ConfigurationTest
{
    private final Instance instance = new Instance(Path.of("/srv/exchange"));
    private final InstanceSettings settings =
        InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.DURABLE);

    @Test
    void shouldRenderEveryKeyOfANode() throws IOException
    {
        final Properties node = load(ExchangeParts.renderNode(instance, settings, 2, NodeTuning.of(false, true, 2)));
        assertEquals(Set.of("node.id", "cluster.members", "data.dir", "aeron.dir", "profile", "idle", "group.commit.ms",
            "datagram.bytes", "http.host", "http.port", "principals.file", "start.requires.peers"),
            node.stringPropertyNames());
        assertEquals("2", node.getProperty("node.id"));
        assertEquals("127.0.0.1:20000,127.0.0.1:20100,127.0.0.1:20200", node.getProperty("cluster.members"));
        assertEquals("/srv/exchange/data/node2", node.getProperty("data.dir"));
        assertTrue(node.getProperty("aeron.dir").matches("/dev/shm/lockstep-[0-9a-f]{10}-node2"));
        assertEquals("durable", node.getProperty("profile"));
        assertEquals("auto", node.getProperty("group.commit.ms"));
        assertEquals("20206", node.getProperty("http.port"));
        assertEquals("2", node.getProperty("start.requires.peers"));
        assertEquals("/srv/exchange/keys/principals.properties", node.getProperty("principals.file"));
    }

    @Test
    void shouldGiveTheGatewayTheSeedOfAMarket() throws IOException
    {
        assertEquals(
            "7", load(ExchangeParts.renderGateway(instance, settings.withMarket(7), 1)).get("candles.synthetic.seed"));
    }

    @Test
    void shouldRenderEveryKeyOfTheGateway() throws IOException
    {
        final Properties gateway = load(ExchangeParts.renderGateway(instance, settings, 1));
        assertEquals(Set.of("http.host", "http.port", "cluster.ingress", "cluster.archives",
            "cluster.egress.host", "cluster.key.file",
            "aeron.dir", "api.keys.file", "cql.contact", "http.max.connections", "websocket.max.connections",
            "operations.processes", "operations.processes.file", "model.file"),
            gateway.stringPropertyNames());
        assertEquals("127.0.0.1:9042", gateway.getProperty("cql.contact"));
        assertEquals("3001", gateway.getProperty("http.port"));
        assertEquals("127.0.0.1:20006,127.0.0.1:20106,127.0.0.1:20206", gateway.getProperty("operations.processes"));
        assertEquals("/srv/exchange/keys/gateway.key", gateway.getProperty("cluster.key.file"));
        assertEquals("/srv/exchange/keys/api-keys.properties", gateway.getProperty("api.keys.file"));
        assertEquals(
            "0=127.0.0.1:20002,1=127.0.0.1:20102,2=127.0.0.1:20202", gateway.getProperty("cluster.ingress"));
    }

    @Test
    void shouldRenderEveryKeyOfTheBridge() throws IOException
    {
        final Properties bridge = load(ExchangeParts.renderBridge(instance, settings));
        assertEquals(Set.of("http.host", "http.port", "cluster.ingress", "cluster.archives",
            "cluster.egress.host", "cluster.key.file",
            "aeron.dir", "journal.dir", "operations.key.file", "kafka.bootstrap", "kafka.replication",
            "kafka.batch.interval.ms",
            "cql.contact", "cql.datacenter", "cql.keyspace", "cql.keyspace.replication", "cql.keyspace.options",
            "cql.batch.partitions", "cql.batch.interval.ms", "cql.trades.interval.ms", "cql.max.in.flight",
            "cql.batch.bytes", "batch.max.events", "cql.sync.ms"),
            bridge.stringPropertyNames());
        assertEquals("127.0.0.1:9093", bridge.getProperty("kafka.bootstrap"));
        assertEquals("127.0.0.1:9042", bridge.getProperty("cql.contact"));
        assertEquals(
            "{'class':'SimpleStrategy','replication_factor':1}", bridge.getProperty("cql.keyspace.replication"));
    }

    @Test
    void shouldSendLargeBatchesOnlyToTheEmbeddedCassandra(@TempDir final Path directory) throws IOException
    {
        final Instance embedded = new Instance(directory.resolve("embedded"));
        final Instance scylla = new Instance(directory.resolve("scylla"));
        new ScyllaLink(scylla).update(Map.of(ScyllaLink.VARIABLE, "/bin/sh"));
        final Instance redirected = new Instance(directory.resolve("redirected"));
        Files.createDirectories(redirected.ownSettings(Instance.BRIDGE).getParent());
        Files.writeString(redirected.ownSettings(Instance.BRIDGE), "cql.contact=127.0.0.2:9042\n");
        final Instance own = new Instance(Files.createDirectory(directory.resolve("own")));
        new OwnStores(Map.of("cql.contact", "127.0.0.2:9042")).saveIn(own);

        assertEquals("500", load(ExchangeParts.renderBridge(embedded, settings)).get("cql.batch.partitions"));
        for (final Instance other : List.of(scylla, redirected, own))
        {
            final Properties bridge = load(ExchangeParts.renderBridge(other, settings));
            assertEquals("50", bridge.get("cql.batch.partitions"));
            assertNull(bridge.get("cql.batch.bytes"));
        }
    }

    @Test
    void shouldKeepInstancesApartInSharedMemory()
    {
        final Instance other = new Instance(Path.of("/srv/exchange2"));
        assertTrue(!instance.aeronDir("node0").equals(other.aeronDir("node0")));
        assertEquals(instance.aeronDir("node0"), new Instance(Path.of("/srv/x/../exchange")).aeronDir("node0"));
    }

    @Test
    void shouldLetKafkaCreateNoTopicByItself() throws IOException
    {
        final Properties kafka = load(KafkaSpecFactory.render(settings, 1, Path.of("/srv/exchange/data/kafka")));
        assertEquals("false", kafka.getProperty("auto.create.topics.enable"));
        assertEquals("PLAINTEXT://127.0.0.1:9093,CONTROLLER://127.0.0.1:9094", kafka.getProperty("listeners"));
        assertEquals("/srv/exchange/data/kafka", kafka.getProperty("log.dirs"));
    }

    @Test
    void shouldGiveEachReplicaALoopbackAddressOfItsOwn() throws IOException
    {
        final InstanceSettings three = settings.withStores(new StoreLayout(3, 3));
        assertEquals(List.of("cassandra", "cassandra2", "cassandra3", "kafka", "kafka2", "kafka3"),
            three.stores().processes());

        final Properties kafka =
            load(KafkaSpecFactory.render(three, StoreLayout.replicaOf("kafka2"), Path.of("/srv/k")));
        assertEquals("SASL_PLAINTEXT://127.0.0.2:9093,CONTROLLER://127.0.0.2:9094", kafka.getProperty("listeners"));
        assertEquals(
            "1@127.0.0.1:9094,2@127.0.0.2:9094,3@127.0.0.3:9094", kafka.getProperty("controller.quorum.voters"));
        assertEquals("3", kafka.getProperty("transaction.state.log.replication.factor"));

        final Map<String, Object> yaml = new Yaml().load(CassandraSpecFactory.renderYaml(three, 3));
        assertEquals("127.0.0.3", yaml.get("listen_address"));
        assertEquals("127.0.0.3", yaml.get("rpc_address"));
        assertEquals("CassandraAuthorizer", yaml.get("authorizer"));
    }

    @Test
    void shouldOpenWhatTheTestsAndTheContainersOpen() throws IOException
    {
        final Path root = SourceTree.find().defaultInstanceDir().resolve("../../..").normalize();
        final String opens = String.join(" ", ExchangeParts.OPENS);
        assertTrue(Files.readString(root.resolve("pom.xml")).contains("<jvm.opens>" + opens + "</jvm.opens>"), opens);
        final String script =
            Files.readString(root.resolve("deploy/package/src/dist/bin/run")).replaceAll("\\s*\\\\\\s+", " ");
        assertTrue(script.contains(opens), script);
    }

    private static Properties load(final String text) throws IOException
    {
        final Properties properties = new Properties();
        properties.load(new StringReader(text));
        return properties;
    }
}
