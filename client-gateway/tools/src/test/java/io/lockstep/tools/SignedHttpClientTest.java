package io.lockstep.tools;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.tools.SignedHttpClient.Resend;
import io.lockstep.tools.SignedHttpClient.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks the bytes that the client sends to a stub server, and its handling of errors and broken connections. */
class SignedHttpClientTest
{
    private static final ApiKey KEY = new ApiKey("name", "secret");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final List<Received> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private volatile int connectionsToBreak;

    private record Received(String method, String query, String key, String contentType, String body)
    {
    }

    @BeforeEach
    void start() throws IOException
    {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void stop()
    {
        server.stop(0);
    }

    private void respond(final HttpExchange exchange) throws IOException
    {
        requests.add(new Received(
            exchange.getRequestMethod(), exchange.getRequestURI().getRawQuery(),
            exchange.getRequestHeaders().getFirst("X-MBX-APIKEY"),
            exchange.getRequestHeaders().getFirst("Content-Type"),
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
        if (requests.size() <= connectionsToBreak)
        {
            throw new IOException("the server closes the connection without a response");
        }
        final byte[] body = "{\"code\":-2015,\"data\":{\"detail\":\"why\"}}".getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(401, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private SignedHttpClient client(final Resend resend)
    {
        return new SignedHttpClient(
            URI.create("http://127.0.0.1:" + server.getAddress().getPort()), TIMEOUT, TIMEOUT, resend);
    }

    @Test
    void shouldReproduceTheSignatureOfBinancesExample()
    {
        final RequestSigner signer = new RequestSigner(
            new ApiKey("k", "NhqPtmdSJYdKjVHjA7PZj4Mge3R5YNiP1e3UZjInClVN65XAbvqqM6A7H5fATj0j"));
        final String params = "symbol=LTCBTC&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=0.1&recvWindow=5000" +
            "&timestamp=1499827319559";

        assertEquals(
            params + "&signature=c8db56825ae71d6d79447849e617115f4a920fa2acdcab2b053c4b2838bd6b71",
            signer.sign(params));
    }

    @Test
    void shouldSignTheQueryOfABinanceRoute() throws IOException
    {
        client(Resend.NEVER).send(KEY, "DELETE", "/api/v3/order", "origClientOrderId=a%2Fb", "");

        final Received request = requests.get(0);
        assertEquals("DELETE name", request.method() + " " + request.key());
        assertTrue(request.query().startsWith("origClientOrderId=a%2Fb&timestamp="), request.query());
        assertSigned(request.query(), "&signature=", "", "");
    }

    @Test
    void shouldSignMethodPathQueryAndBodyOfALockstepRoute() throws IOException
    {
        client(Resend.NEVER).send(KEY, "POST", "/api/v1/transfer_in", "", "{\"amount\":1}");

        final Received request = requests.get(0);
        assertEquals("application/json {\"amount\":1}", request.contentType() + " " + request.body());
        assertTrue(request.query().startsWith("timestamp="), request.query());
        assertSigned(
            request.query(), "&routeSignature=", "lockstep-route\nPOST\n/api/v1/transfer_in\n", "\n{\"amount\":1}");
    }

    @Test
    void shouldPutTheRouteSignatureOfAFormInItsBody() throws IOException
    {
        client(Resend.NEVER).postForm(KEY, "/api/v3/order", "side=BUY");

        final Received request = requests.get(0);
        assertNull(request.query());
        assertEquals("application/x-www-form-urlencoded name", request.contentType() + " " + request.key());
        assertSigned(request.body(), "&routeSignature=", "lockstep-route\nPOST\n/api/v3/order\n\n", "");
    }

    private static void assertSigned(final String sent, final String name, final String prefix, final String suffix)
    {
        final String[] parts = sent.split(name);
        assertEquals(new RequestSigner(KEY).signature(prefix + parts[0] + suffix), parts[1]);
    }

    @Test
    void shouldReturnAnErrorWithItsFields() throws IOException
    {
        final Response response = client(Resend.NEVER).get("/api/v3/account", "");

        assertNull(requests.get(0).key());
        assertFalse(response.isOk());
        assertEquals(401, response.status());
        assertEquals(Map.of("code", "-2015", "detail", "why"), response.fields());
    }

    @Test
    void shouldThrowACheckedExceptionIfTheBodyIsNotJson()
    {
        assertThrows(IOException.class, new Response(502, "<html>")::fields);
    }

    @Test
    void shouldNotResendAWriteUnlessAskedTo()
    {
        connectionsToBreak = 1;

        assertThrows(IOException.class, () -> client(Resend.NEVER).postForm(KEY, "/api/v3/order", "side=BUY"));
        assertEquals(1, requests.size());
    }

    @Test
    void shouldResendTheSameBytesAfterABrokenConnection() throws IOException
    {
        connectionsToBreak = 1;

        assertEquals(401, client(Resend.ONCE).send(KEY, "POST", "/api/v3/order", "side=BUY", "").status());
        assertEquals(List.of(requests.get(0), requests.get(0)), requests);
    }

    @Test
    void shouldResendOnlyOnce()
    {
        connectionsToBreak = 2;

        assertThrows(IOException.class, () -> client(Resend.ONCE).send(KEY, "POST", "/api/v3/order", "side=BUY", ""));
        assertEquals(2, requests.size());
    }
}
