package io.lockstep.gateway.firms;

import io.lockstep.client.ExchangeClient;
import io.lockstep.gateway.websocket.KeyGateway;
import io.lockstep.testing.Await;
import io.lockstep.testing.NodeProcesses;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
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

/** Three node processes with the defaults of 0.8, one gateway, and firms that each have an account and a key. */
final class ProcessExchange implements AutoCloseable
{
    static final int NODES = 3;
    static final long FIRST_FIRM = 2_000;
    private static final Pattern SNAPSHOT_POSITION = Pattern.compile("\"snapshotLogPosition\":(\\d+)");

    final TestCluster cluster = TestCluster.prepare(NODES);
    final NodeProcesses nodes;
    private final Path directory;
    private KeyGateway gateway;

    ProcessExchange(final Path directory, final String jvmOptions)
    {
        this.directory = directory;
        nodes = new NodeProcesses(directory, List.of("env", "JAVA_TOOL_OPTIONS=" + jvmOptions));
    }

    void start(final int firmCount) throws IOException
    {
        cluster.configure(Map.of("defaults", "0.8", "start.creates.cluster", "true", "profile", "durable",
            "sessions.max", "" + Math.max(100, firmCount + 30)));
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
        gateway = new KeyGateway(cluster, directory.resolve("api.keys"), "", Map.of("defaults", "0.8")).awaitReady();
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
