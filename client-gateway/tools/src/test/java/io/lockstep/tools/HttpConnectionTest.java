package io.lockstep.tools;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Timeout(60)
class HttpConnectionTest
{
    private static final byte[] REQUEST =
        "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** A request on a connection that the server is about to close would be lost. */
    @ParameterizedTest
    @CsvSource({"timeout=0, 2", "'timeout=0, max=5', 2", "timeout=60, 1", "max=5, 1"})
    void shouldNotUseAConnectionForLongerThanTheServerSays(final String keepAlive, final int count) throws IOException
    {
        final Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", (exchange) ->
        {
            clients.add(exchange.getRemoteAddress());
            exchange.getResponseHeaders().set("Keep-Alive", keepAlive);
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("ok".getBytes(StandardCharsets.US_ASCII));
            exchange.close();
        });
        server.start();
        try (HttpConnection connection = new HttpConnection(server.getAddress(), false, null))
        {
            for (int i = 0; i < 2; i++)
            {
                connection.send(REQUEST);
                while (!connection.poll())
                {
                    Thread.onSpinWait();
                }
                assertEquals(200, connection.response().status());
            }
        }
        finally
        {
            server.stop(0);
        }
        assertEquals(count, clients.size());
    }

    @Test
    void shouldFailARequestThatIsCutInFlightAndNotSendItAgain() throws Exception
    {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            HttpConnection connection =
                new HttpConnection((InetSocketAddress)server.getLocalSocketAddress(), false, null))
        {
            connection.send(REQUEST);
            final FutureTask<HttpResponseReader> response = new FutureTask<>(() -> connection.await(0));
            new Thread(response).start();
            try (Socket first = server.accept())
            {
                assertArrayEquals(REQUEST, first.getInputStream().readNBytes(REQUEST.length));
                connection.cut();
                assertInstanceOf(IOException.class, assertThrows(ExecutionException.class, response::get).getCause());
                assertEquals(-1, first.getInputStream().read());
            }

            final byte[] next = "GET /next HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            connection.send(next);
            assertThrows(SocketTimeoutException.class, () -> connection.await(1));
            try (Socket second = server.accept())
            {
                assertArrayEquals(next, second.getInputStream().readAllBytes());
            }
        }
    }
}
