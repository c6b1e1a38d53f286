package io.lockstep.preflight;

import com.sun.net.httpserver.HttpServer;
import io.aeron.security.NullCredentialsSupplier;
import io.lockstep.net.UdpSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A stub node, whose archive port answers short probes, but no long one and no logon. */
class NodeCheckTest
{
    private static final String HOST = "127.0.0.1";
    private static final int TIMEOUT_MS = 500;

    private final AtomicInteger readyAnswers = new AtomicInteger();
    private HttpServer status;
    private DatagramSocket archive;

    @TempDir
    private Path dir;

    @BeforeEach
    void start() throws IOException
    {
        while (null == archive)
        {
            status = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
            status.start();
            try
            {
                archive = new DatagramSocket(new InetSocketAddress(HOST, status.getAddress().getPort() - 5));
            }
            catch (final BindException ex)
            {
                status.stop(0);
            }
        }
        status.createContext("/status", (exchange) ->
        {
            try (exchange)
            {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(("{\"nodeId\":0,\"ready\":" + (readyAnswers.getAndDecrement() > 0) +
                    "}").getBytes(StandardCharsets.UTF_8));
            }
        });
        // The first request loads classes, which may take longer than a probe waits.
        StatusProbe.ask(node().status(), 30_000);
    }

    @AfterEach
    void stop()
    {
        status.stop(0);
        archive.close();
    }

    /** The node is starting, stops during the check, or stays ready. */
    @ParameterizedTest
    @CsvSource({"0, not checked", "1, not checked", "100, FAILED"})
    void silenceFailsOnlyWhileTheNodeIsReady(final int answers, final String level) throws IOException
    {
        readyAnswers.set(answers);
        new Thread(this::answerShortProbes).start();

        final String findings = check();

        assertTrue(findings.contains(level + ": udp: replies from"), findings);
        assertTrue(findings.contains(level + ": mtu: "), findings);
        assertTrue(findings.contains(level + ": udp: the consensus port"), findings);
    }

    @Test
    void namesAnAddressOnce() throws IOException
    {
        status.removeContext("/status");

        final String findings = check();

        assertTrue(findings.contains("udp: 127.0.0.1 answers on neither"), findings);
    }

    private ProcessPlan.Node node()
    {
        return ProcessPlan.Node.ofMember(HOST, archive.getLocalPort() - 1, false);
    }

    private String check() throws IOException
    {
        final KeyCheck key = KeyCheck.of(new ProcessPlan.KeyFile(
            "key.file", Files.createFile(dir.resolve("key")), (file) -> new NullCredentialsSupplier()));
        final ProcessPlan plan =
            ProcessPlan.ofClient(ProcessPlan.Role.GATEWAY, HOST, List.of(node()), UdpSettings.DEFAULT, null, List.of());
        return NodeCheck.check(plan, node(), List.of(key), TIMEOUT_MS).toString();
    }

    private void answerShortProbes()
    {
        while (!archive.isClosed())
        {
            final DatagramPacket packet = new DatagramPacket(new byte[2_048], 2_048);
            try
            {
                archive.receive(packet);
                if (PortProbe.SHORTEST_BYTES == packet.getLength())
                {
                    archive.send(packet);
                }
            }
            catch (final IOException ex)
            {
                return; // The test has ended.
            }
        }
    }
}
