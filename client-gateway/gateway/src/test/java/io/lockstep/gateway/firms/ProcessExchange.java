package io.lockstep.gateway.firms;

import io.lockstep.client.ExchangeClient;
import io.lockstep.gateway.websocket.KeyGateway;
import io.lockstep.testing.Await;
import io.lockstep.testing.NodeProcesses;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import io.lockstep.tools.roles.JvmDescription;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.RoleDescription;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three node processes with the JVM options and settings of an installation, one gateway, and firms that each have an
 * account and a key.
 */
final class ProcessExchange implements AutoCloseable
{
    static final int NODES = 3;
    static final long FIRST_FIRM = 2_000;
    private static final String DEFAULTS = System.getProperty("firms.defaults", "0.8");
    private static final Pattern SNAPSHOT_POSITION = Pattern.compile("\"snapshotLogPosition\":(\\d+)");

    final TestCluster cluster = TestCluster.prepare(NODES);
    final NodeProcesses nodes;
    private final Path directory;
    private KeyGateway gateway;

    ProcessExchange(final Path directory)
    {
        this.directory = directory;
        final JvmDescription jvm = JvmDescription.of(ProcessRole.NODE);
        nodes = new NodeProcesses(directory).jvmOptions(Stream.of(
            JvmDescription.BASICS, JvmDescription.access(), JvmDescription.PROPERTIES, jvm.options(),
            List.of("-Xmx" + jvm.maxHeap())).flatMap(List::stream).toList());
    }

    void start(final int firmCount) throws IOException
    {
        final Map<String, String> settings = RoleDescription.tuning(ProcessRole.NODE);
        settings.putAll(Map.of("defaults", DEFAULTS, "start.creates.cluster", "true",
            "sessions.max", "" + Math.max(100, firmCount + 30)));
        cluster.configure(settings);
        for (long firm = FIRST_FIRM; firm < FIRST_FIRM + firmCount; firm++)
        {
            addKey(firm);
        }
        for (int nodeId = 0; nodeId < NODES; nodeId++)
        {
            startNode(nodeId);
        }
        IntStream.range(0, NODES).forEach(nodes::awaitReady);
        try (TestClient client = cluster.connect(TestPrincipals.GATEWAY))
        {
            final TestTrading staff = new TestTrading(client);
            staff.setUp();
            for (long firm = FIRST_FIRM; firm < FIRST_FIRM + firmCount; firm++)
            {
                staff.createAccount(firm);
                staff.deposit(firm, TestTrading.BTC, 1_000 * TestTrading.ONE, "btc-" + firm);
                staff.deposit(firm, TestTrading.USDT, 10_000_000 * TestTrading.ONE, "usdt-" + firm);
            }
        }
        gateway = new KeyGateway(cluster, directory.resolve("api.keys"), "", Map.of("defaults", DEFAULTS))
            .awaitReady();
    }

    private void addKey(final long firm) throws IOException
    {
        final String name = "firm" + firm;
        final String secret = Base64.getEncoder().encodeToString(TestPrincipals.secret(name));
        Files.writeString(Path.of(cluster.properties(0).getProperty("principals.file")),
            "principal.%1$s.roles=TRADER\nprincipal.%1$s.accounts=%2$d\nprincipal.%1$s.secret=%3$s\n"
            .formatted(name, firm, secret), StandardOpenOption.APPEND);
        Files.setPosixFilePermissions(Files.writeString(directory.resolve(name), name + ':' + secret),
            PosixFilePermissions.fromString("rw-------"));
    }

    ExchangeClient.Context contextOf(final long firm)
    {
        return new ExchangeClient.Context().ingressEndpoints(cluster.ingressEndpoints())
            .keyFile(directory.resolve("firm" + firm));
    }

    void startNode(final int nodeId) throws IOException
    {
        nodes.start(cluster, nodeId, System.getProperty("java.class.path"));
    }

    void takeSnapshot()
    {
        try (TestClient admin = cluster.connect(TestPrincipals.ADMIN))
        {
            final long before = snapshotPosition();
            Await.until("a snapshot is accepted", admin::requestSnapshot);
            Await.until("a snapshot on every node", () -> snapshotPosition() > before);
        }
    }

    private long snapshotPosition()
    {
        return IntStream.range(0, NODES).mapToObj((nodeId) -> SNAPSHOT_POSITION.matcher(nodes.read(nodeId, "/status")))
            .mapToLong((match) -> match.find() ? Long.parseLong(match.group(1)) : -1).min().orElseThrow();
    }

    int awaitLeader()
    {
        final int[] leaderId = new int[1];
        Await.until("a leader", () ->
        {
            final OptionalInt found = IntStream.range(0, NODES)
                .filter((nodeId) -> nodes.read(nodeId, "/status").contains("\"role\":\"LEADER\"")).findAny();
            leaderId[0] = found.orElse(-1);
            return found.isPresent();
        });
        return leaderId[0];
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(gateway, nodes, cluster);
    }
}
