package io.lockstep.gateway.http;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.api.Router;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import static io.lockstep.gateway.api.Router.sync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** HTTP as monitors, old clients and proxies speak it, byte by byte. */
@Timeout(60)
public class ProtocolTest
{
    private static final int SOCKET_TIMEOUT_MS = 10_000;
    private static final String END = "\r\n\r\n";
    private static final String KEPT = "connection: keep-alive\r\nKeep-Alive: timeout=55\r\n";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    /** What was used so far is more after each request. */
    private static String withoutWeight(final String answers)
    {
        return answers.replaceAll("(?i)x-mbx-used-weight(-1m)?: [0-9]+\r\n", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "/", "/readyz", "/livez", "/status", "/api/v3/ping", "/api/v3/exchangeInfo", "/api/v3/depth?symbol=NONE",
        "/api/v3/account", "/nothing"})
    void shouldGiveToHeadWhatItGivesToGetWithoutTheBody(final String path) throws IOException
    {
        final String get =
            withoutWeight(exchange(http.port(), "GET " + path + " HTTP/1.1\r\nConnection: close" + END));
        final String heads = withoutWeight(exchange(
            http.port(), ("HEAD " + path + " HTTP/1.1" + END).repeat(2) +
            "HEAD " + path + " HTTP/1.1\r\nConnection: close" + END));
        final String head = get.substring(0, get.indexOf(END) + END.length());
        assertTrue(get.length() > head.length(), get);
        assertEquals(head.replace("connection: close\r\n", KEPT).repeat(2) + head, heads);
    }

    @Test
    void shouldTellHeadThatItIsNotReady() throws IOException
    {
        http.cluster.notReady = "no session with the cluster";
        final String answer = exchange(http.port(), "HEAD /readyz HTTP/1.1\r\nConnection: close" + END);
        assertTrue(answer.startsWith("HTTP/1.1 503 ") && answer.endsWith(END), answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "PUT | /api/v3/order | DELETE, GET, HEAD, POST", "POST | /readyz | GET, HEAD",
        "GET | /api/v3/order/test | POST", "HEAD | /api/v3/order/test | POST", "OPTIONS | /api/v3/depth | GET, HEAD"})
    void shouldNameTheMethodsThatAPathTakes(final String method, final String path, final String allowed)
        throws IOException
    {
        final String answer = exchange(http.port(), method + ' ' + path + " HTTP/1.1\r\nConnection: close" + END);
        assertTrue(answer.startsWith("HTTP/1.1 405 "), answer);
        assertTrue(answer.contains("\r\nallow: " + allowed + "\r\n"), answer);
    }

    @Test
    void shouldKeepAnOldConnectionOnlyWhenAsked() throws IOException
    {
        final String closed = exchange(http.port(), "GET /livez HTTP/1.0" + END);
        assertTrue(closed.contains("\r\nconnection: close\r\n") && !closed.contains("Keep-Alive"), closed);

        final String kept = "GET /livez HTTP/1.0\r\nConnection: keep-alive" + END;
        final String answers = exchange(http.port(), kept + kept + "GET /livez HTTP/1.0" + END);
        final String expected = closed.replace("connection: close\r\n", KEPT);
        assertEquals(expected + expected + closed, answers);
    }

    /** A name may lead to more than one address, and a client tries whichever it likes first. */
    @Test
    void shouldListenOnAllAddresses() throws IOException
    {
        final InetAddress ip6 = InetAddress.getByName("::1");
        final boolean hasIp6 = null != NetworkInterface.getByInetAddress(ip6);
        try (HttpServer server = server("127.0.0.1, localhost,127.0.0.2" + (hasIp6 ? ",::1" : ""), 0))
        {
            for (final InetAddress address : InetAddress.getAllByName("localhost"))
            {
                assertAnswers(address, server.port());
            }
            assertAnswers(InetAddress.getByName("127.0.0.1"), server.port());
            assertAnswers(InetAddress.getByName("127.0.0.2"), server.port());
            if (hasIp6)
            {
                assertAnswers(ip6, server.port());
            }
        }
    }

    @Test
    void shouldListenEverywhereOrNowhere() throws IOException
    {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.2")))
        {
            final String message = assertThrows(
                IllegalStateException.class, () -> server("127.0.0.1,127.0.0.2", taken.getLocalPort())).getMessage();
            assertTrue(message.startsWith(
                "http.host, http.port: cannot listen on 127.0.0.2 port " + taken.getLocalPort() + ": "), message);
            // The system closes a socket when its event loop has let go of it.
            Await.until("the first address is free again", () -> isFree("127.0.0.1", taken.getLocalPort()));
        }
        assertThrows(IllegalArgumentException.class, () -> server("[]", 0));
    }

    private static boolean isFree(final String host, final int port)
    {
        try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getByName(host)))
        {
            return probe.isBound();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** Whether an event loop terminates before it closes its connections is a race, so the test repeats. */
    @Test
    void shouldCloseEveryConnectionWithTheServer() throws IOException
    {
        for (int i = 0; i < 300; i++)
        {
            final HttpServer server = server("127.0.0.1", 0);
            try (Socket socket = new Socket("127.0.0.1", server.port()))
            {
                try (server)
                {
                    socket.setSoTimeout(30_000);
                    socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    assertEquals('H', socket.getInputStream().read());
                }
                final byte[] untilClosed = socket.getInputStream().readAllBytes();
                assertTrue(new String(untilClosed, StandardCharsets.US_ASCII).endsWith("here"));
            }
        }
    }

    private static HttpServer server(final String hosts, final int port)
    {
        final Router router = new Router();
        router.open("GET", "/", sync((call) -> call.replyText(200, "here")));
        return new HttpServer(hosts, port, 1, 16, 1_024, new ApiRequestFilter(router, null, () -> 0), null);
    }

    private static void assertAnswers(final InetAddress address, final int port) throws IOException
    {
        assertTrue(exchange(address, port, "GET / HTTP/1.0" + END).endsWith("here"), address.toString());
    }

    /** All that a server says until it closes the connection. */
    public static String exchange(final int port, final String requests) throws IOException
    {
        return exchange(InetAddress.getByName("127.0.0.1"), port, requests);
    }

    private static String exchange(final InetAddress address, final int port, final String requests)
        throws IOException
    {
        try (Socket socket = new Socket(address, port))
        {
            socket.setSoTimeout(SOCKET_TIMEOUT_MS);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            final InputStream input = socket.getInputStream();
            return new String(input.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
