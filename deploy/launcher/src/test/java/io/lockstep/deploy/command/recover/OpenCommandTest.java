package io.lockstep.deploy.command.recover;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.process.CommandFailure;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three stub nodes. A restore has left out the first, which still claims to lead an open exchange. */
class OpenCommandTest
{
    private final List<HttpServer> nodes = new ArrayList<>();

    @AfterEach
    void stop()
    {
        nodes.forEach((node) -> node.stop(0));
    }

    @ParameterizedTest
    @CsvSource({"LEADER, the changes that restore r1 lost are not recorded", "FOLLOWER, no majority of the nodes"})
    void shouldNotLetAStaleLeaderSkipTheCorrections(final String role, final String reason, @TempDir final Path dir)
        throws IOException
    {
        final String archives = String.join(",",
            serve("LEADER", 9, "", "NONE"), serve(role, 1, "r1", "RESTORE"), serve("FOLLOWER", 1, "r1", "RESTORE"));
        final Path config = Files.writeString(
            dir.resolve("bridge.properties"), "cluster.archives=" + archives + "\njournal.dir=" + dir);
        final OpenCommand open =
            CommandLine.populateCommand(new OpenCommand(), "--config=" + config, "--key-file=" + dir.resolve("key"));

        final String message = assertThrows(CommandFailure.class, open::call).getMessage();

        assertTrue(message.contains(reason), message);
    }

    /** Returns the node's archive endpoint. */
    private String serve(final String role, final long termId, final String restoreId, final String closure)
        throws IOException
    {
        final String page = """
            {"role":"%s","ready":true,"leadershipTermId":%d,"restoreId":"%s","closure":"%s"}"""
            .formatted(role, termId, restoreId, closure);
        final HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/status", (exchange) ->
        {
            try (exchange)
            {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
            }
        });
        node.start();
        nodes.add(node);
        return "127.0.0.1:" + (node.getAddress().getPort() - 5);
    }
}
