package io.lockstep.deploy.command.operate;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.instance.PortLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three stub nodes, of which node 0 leads. They act on a request file when they are asked for their status. */
class MoveLeaderCommandTest
{
    private final List<HttpServer> nodes = new ArrayList<>();
    private volatile IntUnaryOperator election = (target) -> target;
    private volatile int lagging = -1;
    private volatile int deposed = -1;
    private int leader;
    private int termId;

    @TempDir
    private Path dir;

    @BeforeEach
    void start() throws IOException
    {
        final StringJoiner members = new StringJoiner(",");
        for (int i = 0; i < 3; i++)
        {
            final int id = i;
            final HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            serve(node, "/status", () -> status(id));
            serve(node, "/readyz", () -> "ready");
            serve(node, "/leader-request", () -> "");
            node.start();
            nodes.add(node);
            members.add("127.0.0.1:" + (node.getAddress().getPort() - PortLayout.HTTP_OFFSET));
        }
        Files.writeString(dir.resolve("node.properties"),
            "cluster.members=" + members + "\ndata.dir=" + Files.createDirectory(dir.resolve("data")));
    }

    @AfterEach
    void stop()
    {
        nodes.forEach((node) -> node.stop(0));
    }

    @Test
    void shouldMoveToTheChosenNodeOrToOneThatIsUpToDate() throws IOException
    {
        assertRun(0, "node 0 (127.0.0.1) is already the leader", "--to=0");
        assertRun(0, "from node 0 (127.0.0.1) to node 2 (127.0.0.1)", "--to=2");
        lagging = 0;
        assertRun(0, "from node 2 (127.0.0.1) to node 1 (127.0.0.1)");
    }

    @Test
    void shouldRejectWithTheReason() throws IOException
    {
        assertRun(2, "there is no node 3", "--to=3");
        lagging = 1;
        assertRun(1, "node 1 (127.0.0.1) lags by 64 bytes", "--to=1");
        nodes.get(2).removeContext("/leader-request");
        assertRun(1, "node 2 (127.0.0.1) runs an older release");
        nodes.get(1).stop(0);
        assertRun(1, "node 1 (127.0.0.1) is down", "--to=1");
    }

    @Test
    void shouldNotReportSuccessUnlessTheChosenNodeLeads() throws IOException
    {
        election = (target) -> 1;
        assertRun(3, "to node 1 (127.0.0.1), because node 2", "--to=2");
        election = null;
        assertRun(1, "no node took the file", "--timeout=1");
    }

    @Test
    void shouldNotTakeADeposedNodeForTheLeader() throws IOException
    {
        assertRun(0, "to node 2", "--to=2");
        deposed = 0;
        lagging = 0;

        assertRun(1, "node 0 (127.0.0.1) lags", "--to=0");
        assertRun(0, "node 2 (127.0.0.1) is already the leader", "--to=2");
    }

    private void assertRun(final int exitCode, final String text, final String... options) throws IOException
    {
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output, true);
        final int code = new CommandLine(new MoveLeaderCommand()).setOut(writer).setErr(writer).execute(Stream.concat(
            Stream.of("--config=" + dir.resolve("node.properties")), Stream.of(options)).toArray(String[]::new));
        assertEquals(exitCode, code, output.toString());
        assertTrue(output.toString().contains(text), output.toString());
        try (Stream<Path> files = Files.list(dir.resolve("data")))
        {
            assertEquals(List.of(), files.toList());
        }
    }

    private synchronized String status(final int id)
    {
        for (int target = 0; target < nodes.size(); target++)
        {
            if (null != election && dir.resolve("data/move-leader-to-" + target).toFile().delete())
            {
                leader = election.applyAsInt(target);
                termId++;
            }
        }
        return "{\"ready\":true,\"role\":\"" + (id == leader || id == deposed ? "LEADER" : "FOLLOWER") +
            "\",\"leadershipTermId\":" + (id == deposed ? termId - 1 : termId) +
            ",\"eventSeq\":1,\"commitPosition\":" + (id == lagging ? 64 : 128) + "}";
    }

    private static void serve(final HttpServer node, final String path, final Supplier<String> page)
    {
        node.createContext(path, (exchange) ->
        {
            try (exchange)
            {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(page.get().getBytes(StandardCharsets.UTF_8));
            }
        });
    }
}
