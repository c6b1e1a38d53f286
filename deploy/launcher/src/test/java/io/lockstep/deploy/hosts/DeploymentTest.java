package io.lockstep.deploy.hosts;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lockstep.deploy.Lockstep;
import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.deploy.command.HostRouter;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.ServerIdentity;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.net.StatusServer;
import io.lockstep.tools.ApiKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What an operating command finds on each machine of a cluster. Nothing is sent to another address than loopback. */
class DeploymentTest
{
    @TempDir
    private Path dir;
    private Instance exchange;

    @BeforeEach
    void describeCluster()
    {
        exchange = new Instance(dir.resolve("exchange"));
        TestClusters.directory(exchange.dir())
            .init(TestClusters.full().hosts(Role.BRIDGE, List.of("b=192.0.2.30", "b2=192.0.2.31")));
    }

    @Test
    void shouldGiveAHostOnlyWhatItsRolesHave() throws IOException
    {
        final HostDeployment node = host("n1", "192.0.2.11");
        final HostDeployment gateway = host("g1", "192.0.2.20");
        final HostDeployment bridge = host("b", "192.0.2.30");
        final HostDeployment feed = host("f", "192.0.2.40");

        assertEquals(Files.readString(exchange.clusterKeyFile("admin")), Files.readString(node.adminKeyFile()));
        assertEquals(Files.readString(exchange.clusterKeyFile("admin")), Files.readString(bridge.adminKeyFile()));
        assertEquals(ApiKey.read(exchange.apiKeyFile("CASHIER")), gateway.apiKey("CASHIER"));
        assertEquals(List.of(1), node.snapshots().askable());
        assertEquals("node1", node.reachable("node", "").name());
        assertEquals(bridge.settingsFile(Role.BRIDGE), bridge.bridgeSettings());
        assertFalse(feed.hasAdminKey() || feed.hasApiKeys() || gateway.hasAdminKey() || node.hasApiKeys());
        assertFails("run this command on a bridge's host (b, b2), because", node::bridgeSettings);
        assertFails("run this command on a node's host (n0, n1, n2), because", feed::snapshots);
        assertFails("run this command on n2, because it is there", () -> node.reachable("node2", "it is there"));
    }

    @Test
    void shouldNotChooseAmongTheKeysOfSeveralAdministrators() throws IOException
    {
        Files.writeString(exchange.apiKeysFile(), Files.readString(exchange.apiKeysFile()) +
            "key.anna.secret=0123456789abcdef0123\nkey.anna.account=0\nkey.anna.permissions=ADMIN\n");
        TestClusters.directory(exchange.dir()).init(TestClusters.full());

        assertFails("--key-file", () -> host("g1", "192.0.2.20").apiKey("ADMIN"));
    }

    @Test
    void shouldGiveTheToolsOnTheOperatorsMachineItsOwnKeysAndAddress() throws IOException
    {
        moveToLoopback("set.bridge.events.archive.dir=" + dir.resolve("unmounted") + "\nset.bridge.kafka.prefix=a.\n");

        final Map<String, String> settings = HostFiles.properties(Deployment.of(exchange).bridgeSettings());

        assertEquals(exchange.clusterKeyFile("bridge").toString(), settings.get("cluster.key.file"));
        assertEquals("127.0.0.1", settings.get("cluster.egress.host"));
        assertFalse(settings.containsKey("events.archive.dir"));
        assertEquals("a.engine.outputs", Deployment.of(exchange).stores().topic("engine.outputs"));
    }

    @ParameterizedTest
    @CsvSource({"own, 0, fenced", "other, 1, is not the one in"})
    void shouldTrustTheGatewaysOwnCertificateAtItsPrivateAddress(
        final String served, final int exitCode, final String output) throws Exception
    {
        final List<String> names = List.of("exchange.example.com");
        Files.writeString(exchange.principalsFile().resolveSibling("chain.pem"),
            ServerIdentity.readOrIssue(dir.resolve("own"), names).serverPem());
        final HttpsServer gateway = HttpsServer.create(new InetSocketAddress("127.0.0.20", 0), 0);
        gateway.setHttpsConfigurator(
            new HttpsConfigurator(ServerIdentity.readOrIssue(dir.resolve(served), names).tlsContext()));
        gateway.createContext("/", (request) ->
        {
            request.sendResponseHeaders(200, 0);
            request.getResponseBody().write("{\"fenced\":true}".getBytes(StandardCharsets.US_ASCII));
            request.close();
        });
        moveToLoopback("set.gateway.http.port=" + gateway.getAddress().getPort() + "\n" +
            "set.gateway.http.tls.certificate.file=/etc/lockstep/chain.pem\n" +
            "set.gateway.http.tls.key.file=/etc/lockstep/chain.pem\n");
        final StringWriter text = new StringWriter();
        gateway.start();
        try
        {
            assertEquals(exitCode, Lockstep.commandLine("admin").setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text)).execute("admin", "site", "--dir", exchange.dir().toString()), "" + text);
            assertTrue(text.toString().contains(output), text::toString);

            // The command smoke reads the status pages with another client.
            final GatewayAddress address = Deployment.of(exchange).gateway();
            assertEquals(0 == exitCode ? 200 : 0, StatusPageClient.get(address.uri(), "/", address::secure).code());
        }
        finally
        {
            gateway.stop(0);
        }
    }

    /** The first bridge writes to Kafka, and has halted in the second shard. The second writes the first shard. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        settlement pause cql --dir DIR --reason a;b | 30 31 | lockstep settlement pause cql --reason 'a;b'
        settlement rebuild-db --dir=DIR --yes       | 31    | lockstep settlement rebuild-db --yes
        settlement rebuild-topic --dir DIR          | 30    | lockstep settlement rebuild-topic
        settlement reset CQL --to-seq 1 --dir DIR   | 30 31 | lockstep settlement reset CQL --to-seq 1
        settlement reset cql --to-seq 1 --shard 1 --dir DIR | 31 | lockstep settlement reset cql --to-seq 1 --shard 1
        settlement skip cql --seq 1 --reason r --dir DIR    | 30 | lockstep settlement skip cql --seq 1 --reason r
        loss status --dir DIR                       | 30    | lockstep loss status
        open --dir DIR --no-wait                    | 30    | lockstep open --no-wait
        promote --dir DIR                           | 50    | lockstep promote
        """)
    void shouldRepeatACommandOnTheHostThatHasItsFiles(final String command, final String hosts, final String repeated)
        throws IOException
    {
        // With addresses for names, no name is looked up.
        exchange = new Instance(dir.resolve("numbered"));
        TestClusters.directory(exchange.dir()).init(TestClusters.full()
            .hosts(Role.BRIDGE, List.of("192.0.2.30", "192.0.2.31")).hosts(Role.STANDBY, List.of("192.0.2.50")));
        final List<List<String>> ran = new ArrayList<>();
        try (StatusServer first = bridge("127.0.0.30", 0, "RUNNING", "STANDBY", "HALTED");
            StatusServer second = bridge("127.0.0.31", first.port(), "STANDBY", "RUNNING", "STANDBY"))
        {
            moveToLoopback("set.bridge.http.port=" + second.port() + "\n");
            final HostRouter router = new HostRouter((line) -> ran.add(line) ? 3 : 0);

            assertEquals(3, Lockstep.commandLine(command.split(" ")[0]).setExecutionStrategy(router)
                .setErr(new PrintWriter(new StringWriter())).execute(Arrays.stream(command.split(" "))
                .map((word) -> word.replace("DIR", exchange.dir().toString())).toArray(String[]::new)));
        }

        assertEquals(List.of(hosts.split(" ")),
            ran.stream().map((line) -> line.get(line.size() - 2).replace("127.0.0.", "")).toList());
        final String sent = ran.get(0).get(ran.get(0).size() - 1);
        assertTrue(sent.replace("'\\''", "'").contains(repeated) && !sent.contains("--dir"), sent);
    }

    private static StatusServer bridge(final String address, final int port, final Object... states)
    {
        return new StatusServer(address, port, StatusServer.TEXT, () -> null).page("/status", StatusServer.JSON,
            () -> "{\"kafka\":{\"state\":\"%s\"},\"cql\":{\"state\":\"%s\"},\"cql-2\":{\"state\":\"%s\"}}"
            .formatted(states)).start();
    }

    private void moveToLoopback(final String moreLines) throws IOException
    {
        final Path description = exchange.dir().resolve(Instance.CLUSTER_FILE);
        Files.writeString(description, Files.readString(description).replace("192.0.2.", "127.0.0.") + moreLines);
    }

    private HostDeployment host(final String name, final String address)
    {
        final FakeHost host = new FakeHost(dir.resolve(name), address);
        host.join(Bundle.read(TestClusters.directory(exchange.dir()).bundle(name)));
        return new HostDeployment(new Instance(dir.resolve("none")), host.root());
    }

    private static void assertFails(final String text, final Executable action)
    {
        final String message = assertThrows(CommandFailure.class, action).getMessage();
        assertTrue(message.contains(text), message);
    }
}
