package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.ScyllaLink;
import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.jvm.JvmCommandBuilder;
import io.lockstep.deploy.process.ProcessSpec;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.roles.JvmDescription;
import io.lockstep.tools.roles.NodeEndpoints;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.RoleDescription;
import io.lockstep.tools.roles.StoreEndpoints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.tools.roles.ProcessRole.BRIDGE;
import static io.lockstep.tools.roles.ProcessRole.GATEWAY;
import static io.lockstep.tools.roles.ProcessRole.NODE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ConfigurationTest
{
    private final Instance instance = new Instance(Path.of("/srv/exchange"));
    private final InstanceSettings settings =
        InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.DURABLE);

    private Map<String, String> values(final Instance of, final ProcessRole role, final int index)
    {
        return new LocalSettings(settings, new SmallMachineOverlay(of, true, 2)).values(role, index);
    }

    @Test
    void shouldPlaceANodeOnLoopback()
    {
        final Map<String, String> node = values(instance, NODE, 2);
        assertEquals("2", node.get("node.id"));
        assertEquals("127.0.0.1:20000,127.0.0.1:20100,127.0.0.1:20200", node.get("cluster.members"));
        assertEquals("/srv/exchange/data/node2", node.get("data.dir"));
        assertTrue(node.get("aeron.dir").matches("/dev/shm/lockstep-[0-9a-f]{10}-node2"));
        assertEquals("durable", node.get("profile"));
        assertEquals("127.0.0.1:20206", node.get("http.host") + ":" + node.get("http.port"));
        assertEquals("2", node.get("start.requires.peers"));
        assertEquals("/srv/exchange/keys/principals.properties", node.get("principals.file"));
    }

    @Test
    void shouldPlaceTheGatewayAndTheBridgeOnLoopback()
    {
        final Map<String, String> gateway = values(instance, GATEWAY, 0);
        assertEquals("127.0.0.1:9042", gateway.get("cql.contact"));
        assertEquals("3001", gateway.get("http.port"));
        assertEquals("127.0.0.1:20006,127.0.0.1:20106,127.0.0.1:20206", gateway.get("operations.processes"));
        assertEquals("/srv/exchange/keys/gateway.key", gateway.get("cluster.key.file"));
        assertEquals("/srv/exchange/keys/api-keys.properties", gateway.get("api.keys.file"));
        assertEquals("0=127.0.0.1:20002,1=127.0.0.1:20102,2=127.0.0.1:20202", gateway.get("cluster.ingress"));
        assertNull(gateway.get("api.keys.import"));
        assertEquals("false", values(instance, GATEWAY, 1).get("api.keys.import"));
        assertEquals("7", new LocalSettings(settings.withMarket(7), new SmallMachineOverlay(instance, true))
            .values(GATEWAY, 0).get("candles.synthetic.seed"));

        final Map<String, String> bridge = values(instance, BRIDGE, 0);
        assertEquals("127.0.0.1:9093", bridge.get("kafka.bootstrap"));
        assertEquals("127.0.0.1:9042", bridge.get("cql.contact"));
        assertEquals("/srv/exchange/data/journal", bridge.get("journal.dir"));
    }

    @Test
    void shouldGiveAGatewayTheDefaultsOfFixOnlyWithFix(@TempDir final Path directory)
    {
        final Instance saved = new Instance(directory);
        saved.save(settings);
        saved.setFix(true);
        assertEquals("true", values(saved, GATEWAY, 0).get("fix.replace.keeps.order.id"));
        saved.setFix(false);
        assertEquals(
            List.of(), values(saved, GATEWAY, 0).keySet().stream().filter((key) -> key.startsWith("fix.")).toList());
    }

    @Test
    void shouldKeepANamedReleaseFromFollowingChainsWithoutFix()
    {
        final SetUpDefaults named = new SetUpDefaults(Defaults.V0_8, Map.of(), false);

        assertEquals(Map.of("defaults", "0.8"), named.settingsOf("gateway", true));
        assertEquals(
            Map.of("defaults", "0.8", "fix.replace.keeps.order.id", "false"), named.settingsOf("gateway", false));
        assertEquals(Map.of("defaults", "0.8"), named.settingsOf("node", false));
    }

    /** Whatever is no address, path or count of replicas must be equal, or printed. */
    @ParameterizedTest
    @EnumSource(ProcessRole.class)
    void shouldDifferFromAnInstallationOnlyInThePrintedOverlay(final ProcessRole role, @TempDir final Path directory)
    {
        final Instance saved = new Instance(directory);
        saved.save(settings);
        final Placement hosts = new Placement()
        {
            public NodeEndpoints nodes()
            {
                return NodeEndpoints.of(List.of("a", "b", "c"));
            }

            public StoreEndpoints stores()
            {
                return new LocalPlacement(saved, settings).stores();
            }
        };
        final Map<String, String> installed = RoleDescription.settings(hosts, role, 0);
        final Set<String> placed = new HashSet<>(
            RoleDescription.placed(new LocalPlacement(saved, settings), role, 0).keySet());
        placed.add("operations.processes.file");
        installed.putAll(saved.defaults().settingsOf(role.word(), saved.hasFix()));

        for (final boolean hasOverlay : List.of(true, false))
        {
            saved.setOverlay(hasOverlay);
            final String differences = new TreeMap<>(values(saved, role, 0)).entrySet().stream()
                .filter((it) -> !placed.contains(it.getKey()) && !it.getValue().equals(installed.get(it.getKey())))
                .map(String::valueOf).collect(Collectors.joining(" "));
            assertEquals(hasOverlay && (NODE == role || BRIDGE == role), !differences.isEmpty(), differences);
            assertEquals(differences.isEmpty() ? List.of() : List.of(role.word() + ": " + differences),
                new SmallMachineOverlay(saved, true, 2).describe().stream()
                .filter((line) -> line.startsWith(role.word())).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"V0_7, true", "V0_8, false"})
    void shouldCompileEarlyOnlyWithTheNewDefaults(
        final Defaults release, final boolean isLater, @TempDir final Path directory)
    {
        final Instance saved = new Instance(directory);
        saved.save(settings, SetUpDefaults.of(release));
        final ExchangeParts parts = new ExchangeParts(SourceTree.find(), saved);
        for (final ProcessSpec process : List.of(parts.node(1, false), parts.gateway(2, false)))
        {
            assertEquals(isLater && JvmCommandBuilder.hasFewCores(),
                process.command().contains("-XX:Tier4InvocationThreshold=15000"), process.name());
        }
    }

    @Test
    void shouldReportEachOverrideOfAMeasuredProcess(@TempDir final Path directory)
    {
        final Instance saved = new Instance(directory);
        final List<String> processes = List.of(Instance.node(0), Instance.GATEWAY);
        saved.save(settings);
        TextFile.write(saved.ownSettings(Instance.BRIDGE), "cql.ranges=64\n");
        assertEquals(
            List.of("overlay  node: datagram.bytes=8192"), OverrideReporter.ofTemporaryExchange(saved, processes));
        saved.save(settings, SetUpDefaults.of(Defaults.V0_8));
        assertEquals(List.of("overlay  node: datagram.bytes=8192 warm.up.ms=8000"),
            OverrideReporter.ofTemporaryExchange(saved, processes));

        saved.setOverlay(false);
        assertEquals(List.of(), OverrideReporter.ofTemporaryExchange(saved, processes));
        assertEquals(List.of("override  bridge: cql.ranges=64"),
            OverrideReporter.ofTemporaryExchange(saved, List.of(Instance.BRIDGE)));
        assertEquals(List.of("override  bridge: see " + saved.ownSettings(Instance.BRIDGE)),
            OverrideReporter.ofUsersExchange(saved, List.of(Instance.BRIDGE)));

        saved.save(InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.FAST));
        assertEquals(List.of("override  node: profile=fast"), OverrideReporter.ofUsersExchange(saved, processes));
    }

    @ParameterizedTest
    @CsvSource({"true, 4, false, auto", "true, 5, false,", "false, 2, false,", "true, 2, true,"})
    void shouldCommitInGroupsOnlyBesideStoresOnFewCores(
        final boolean hasStores, final int cores, final boolean isLowLatency, final String groupCommit)
    {
        assertEquals(groupCommit, new SmallMachineOverlay(instance, hasStores, cores)
            .settings(NODE, settings.withLowLatency(isLowLatency)).get("group.commit.ms"));
    }

    @Test
    void shouldRelyOnTheEmbeddedStoresOnlyWhereTheyRun(@TempDir final Path directory) throws IOException
    {
        final Instance embedded = new Instance(directory.resolve("embedded"));
        final Instance scylla = new Instance(directory.resolve("scylla"));
        new ScyllaLink(scylla).update(Map.of(ScyllaLink.VARIABLE, "/bin/sh"));
        final Instance redirected = new Instance(directory.resolve("redirected"));
        Files.createDirectories(redirected.ownSettings(Instance.BRIDGE).getParent());
        Files.writeString(redirected.ownSettings(Instance.BRIDGE), "cql.contact=127.0.0.2:9042\n");
        final Instance own = new Instance(Files.createDirectory(directory.resolve("own")));
        new OwnStores(Map.of("cql.contact", "127.0.0.2:9042", "cql.max.in.flight", "3")).saveIn(own);

        assertEquals(List.of("200000 1000", "40000 1000", "40000 10000", "40000 null"),
            Stream.of(embedded, scylla, redirected, own).map((it) -> values(it, BRIDGE, 0))
            .map((it) -> it.get("cql.batch.bytes") + " " + it.get("cql.sync.ms")).toList());
        assertEquals("3", values(own, BRIDGE, 0).get("cql.max.in.flight"));
        assertNull(values(own, BRIDGE, 0).get("cql.keyspace.replication"));
        assertNull(values(redirected, BRIDGE, 0).get("cql.keyspace.replication"));
        assertEquals("127.0.0.1:9093", values(own, BRIDGE, 0).get("kafka.bootstrap"));
        assertEquals("127.0.0.2:9042", values(own, GATEWAY, 0).get("cql.contact"));
        assertNull(values(own, GATEWAY, 0).get("cql.max.in.flight"));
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
    void shouldOpenWhatTheTestsOpen() throws IOException
    {
        final Path root = SourceTree.find().defaultInstanceDir().resolve("../../..").normalize();
        final String opens = String.join(" ", JvmDescription.OPENS);
        assertTrue(Files.readString(root.resolve("pom.xml")).contains("<jvm.opens>" + opens + "</jvm.opens>"), opens);
    }

    private static Properties load(final String text) throws IOException
    {
        final Properties properties = new Properties();
        properties.load(new StringReader(text));
        return properties;
    }
}
