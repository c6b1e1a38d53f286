package io.lockstep.deploy.parts.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stubs the status pages of three nodes, the second of which is the leader. A stub completes a requested snapshot when
 * its status is polled.
 */
@Tag("system")
class SnapshotRequesterTest
{
    private static final int NODES = 3;
    private static final int LEADER = 1;
    private static final long TIMEOUT_MS = 60_000;
    /** A third of it is lost on the leader. */
    private static final long SHORT_TIMEOUT_MS = 9_000;

    private final List<HttpServer> servers = new ArrayList<>();
    private final long[] positions = {700, 500, 600};
    private final List<Integer> taken = new ArrayList<>();
    @TempDir
    private Path dir;
    private Instance instance;
    private int mostWishes;
    private boolean takesAllAtOnce;
    private int broken = -1;

    @BeforeEach
    void startNodes() throws IOException
    {
        instance = new Instance(dir);
        instance.save(InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST));
        final PortLayout ports = instance.settings().ports();
        for (int i = 0; i < NODES; i++)
        {
            final int node = i;
            Files.createDirectories(instance.data(Instance.node(node)));
            final HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.nodeHttp(node)), 0);
            server.createContext("/status", (exchange) -> answer(node, exchange));
            server.start();
            servers.add(server);
        }
    }

    @AfterEach
    void stopNodes()
    {
        servers.forEach((server) -> server.stop(0));
    }

    private Path wish(final int node)
    {
        return instance.data(Instance.node(node)).resolve("take-snapshot");
    }

    private synchronized void answer(final int node, final HttpExchange exchange) throws IOException
    {
        int wishes = 0;
        for (int i = 0; i < NODES; i++)
        {
            wishes += Files.exists(wish(i)) ? 1 : 0;
        }
        mostWishes = Math.max(mostWishes, wishes);
        if (broken != node && Files.deleteIfExists(wish(node)))
        {
            taken.add(node);
            for (int i = 0; i < NODES; i++)
            {
                positions[i] += i == node || takesAllAtOnce ? 1_000 : 0;
            }
        }
        final byte[] page = "{\"role\":\"%s\",\"snapshotLogPosition\":%d}"
            .formatted(LEADER == node ? "LEADER" : "FOLLOWER", positions[node]).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, page.length);
        exchange.getResponseBody().write(page);
        exchange.close();
    }

    @Test
    void shouldAskOneNodeAfterTheOther()
    {
        assertEquals(1_500, new SnapshotRequester(instance).take(TIMEOUT_MS));
        assertEquals(List.of(1, 2, 0), taken);
        assertEquals(1, mostWishes, "wishes at a time");
    }

    @Test
    void shouldWaitOnlyForTheNodeOfThisHost()
    {
        final List<SnapshotRequester.Node> nodes = IntStream.range(0, NODES).mapToObj((id) ->
            new SnapshotRequester.Node(new Endpoint("127.0.0.1", servers.get(id).getAddress().getPort()),
            0 == id ? () -> TextFile.write(wish(id), "") : null)).toList();

        assertEquals(positions[0] + 1_000, new SnapshotRequester(nodes, "status").take(TIMEOUT_MS));
        assertEquals(List.of(0), taken);
    }

    @Test
    void shouldAskTheLeaderAloneWhereAllNodesTakeTheirsAtOnce()
    {
        takesAllAtOnce = true;
        assertEquals(1_500, new SnapshotRequester(instance).take(TIMEOUT_MS));
        assertEquals(List.of(LEADER), taken);
    }

    @Test
    void shouldAskTheOthersWhenANodeTakesNone()
    {
        broken = LEADER;
        final String message =
            assertThrows(CommandFailure.class, () -> new SnapshotRequester(instance).take(SHORT_TIMEOUT_MS))
                .getMessage();
        assertTrue(message.contains("no new snapshot on node1;"), message);
        assertEquals(List.of(2, 0), taken);
    }
}
