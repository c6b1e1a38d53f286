package io.lockstep.preflight;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.net.UdpSettings;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.KeyLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;

import static io.lockstep.preflight.CheckResult.Level.FAILED;
import static io.lockstep.preflight.CheckResult.Level.FATAL;
import static io.lockstep.preflight.CheckResult.Level.OK;
import static io.lockstep.preflight.CheckResult.Level.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The checks that need no node. The module cluster-node tests the others between two hosts. */
class HostChecksTest
{
    @Test
    void loopbackIsFatalOnlyWithANodeElsewhere()
    {
        assertEquals(OK, NameCheck.check(gateway("127.0.0.2", 1)).level());
        // No datagram is sent to this address, which is reserved for documentation.
        assertEquals(FATAL.of("names", "127.0.0.1 is a loopback address, which the nodes cannot reach; put this " +
            "host's address on the nodes' network into cluster.egress.host"),
            NameCheck.check(gateway("192.0.2.77", 1)));
    }

    @Test
    void judgesMemory()
    {
        assertEquals(OK, MemoryCheck.sharedMemory("/dev/shm", 1_024, 900, 1_024).level());
        assertEquals(WARNING, MemoryCheck.sharedMemory("/dev/shm", 64, 64, 1_024).level());
        assertEquals(OK, MemoryCheck.sharedMemory("/dev/shm", 1_024, 256, 1_024).level());
        assertEquals(WARNING, MemoryCheck.sharedMemory("/dev/shm", 1_024, 255, 1_024).level());
        assertEquals(FAILED, MemoryCheck.sharedMemory("/dev/shm", 1_024, 10, 1_024).level());
        assertEquals(OK, MemoryCheck.heap(ProcessPlan.Role.GATEWAY, 1_024, 1_536).level());
        assertEquals(WARNING, MemoryCheck.heap(ProcessPlan.Role.GATEWAY, 1_024, 1_535).level());
        assertEquals(OK, MemoryCheck.heap(ProcessPlan.Role.NODE, 4_096, 2_048).level());
    }

    @Test
    void judgesAKeyFile(@TempDir final Path dir) throws IOException
    {
        final Path file = dir.resolve("key");
        final ProcessPlan.KeyFile key = new ProcessPlan.KeyFile("cluster.key.file", file, (path) ->
        {
            KeyLine.read(path);
            return null;
        });
        assertTrue(KeyCheck.of(key).finding().toString().matches("FAILED: keys: .* does not exist; .*"));
        Files.writeString(file, "no colon");
        assertEquals(FAILED, KeyCheck.of(key).finding().level());
        Files.setPosixFilePermissions(Files.writeString(file, "a:b"), PosixFilePermissions.fromString("rw-r--r--"));
        assertEquals(WARNING, KeyCheck.of(key).finding().level());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertEquals(OK, KeyCheck.of(key).finding().level());
    }

    @ParameterizedTest
    @CsvSource({"0, ok: clock: .*", "3600, FAILED: clock: .* s ahead of .*", "-3600, FAILED: clock: .* s behind .*"})
    void comparesTheClock(final long offsetSeconds, final String expected) throws IOException
    {
        try (ServerSocket status = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1")))
        {
            new Thread(() -> answer(status, offsetSeconds)).start();
            final CheckResult finding = NodeCheck.clock(gateway("127.0.0.1", status.getLocalPort() - 6).nodes().get(0),
                StatusProbe.ask(new Endpoint("127.0.0.1", status.getLocalPort()), 30_000), "127.0.0.1");
            assertTrue(finding.toString().matches(expected), finding.toString());
        }
    }

    @Test
    void findsANodeThatWaitsForItsPeers() throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.start();
        try
        {
            final Endpoint status = new Endpoint("127.0.0.1", server.getAddress().getPort());
            assertNull(StatusProbe.ask(status, 30_000));
            server.createContext("/standing", (exchange) -> exchange.sendResponseHeaders(200, -1));
            assertFalse(StatusProbe.ask(status, 30_000).isReady());
        }
        finally
        {
            server.stop(0);
        }
    }

    private static void answer(final ServerSocket status, final long offsetSeconds)
    {
        try (Socket client = status.accept())
        {
            client.getInputStream().read(new byte[4_096]);
            final String date = DateTimeFormatter.RFC_1123_DATE_TIME
                .format(ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(offsetSeconds));
            client.getOutputStream().write(
                ("HTTP/1.0 200 OK\r\nDate: " + date + "\r\n\r\n{\"nodeId\":0}").getBytes(StandardCharsets.US_ASCII));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static ProcessPlan gateway(final String nodeHost, final int basePort)
    {
        return ProcessPlan.ofClient(ProcessPlan.Role.GATEWAY, "127.0.0.1",
            List.of(ProcessPlan.Node.ofMember(nodeHost, basePort, true)), UdpSettings.DEFAULT, null, List.of());
    }
}
