package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.SignedPayload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A route signature is valid for one method, path, query and body, and in its own scheme only. */
class RouteSignatureTest
{
    private static final String KEYS = "/api/v1/admin/api-keys";
    private static final String FORM = "application/x-www-form-urlencoded";

    @TempDir
    private Path directory;
    private HttpFixture http;
    private final String time = HttpFixture.withTime("recvWindow=60000");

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

    private static String text(final String method, final String path, final String query, final String body)
    {
        return "lockstep-route\n" + method + '\n' + path + '\n' + query + '\n' + body;
    }

    private String signed(final String method, final String path, final String query, final String body)
    {
        return '?' + query + "&routeSignature=" + HttpFixture.sign(text(method, path, query, body), http.admin);
    }

    private HttpResponse<String> send(final String method, final String target)
    {
        return http.send(method, target, "admin", null, null);
    }

    @Test
    void shouldBeRejectedOnEveryOtherSignedRoute()
    {
        final String query = signed("GET", KEYS, time, "");
        final List<String> routes = http.gate.routes().stream()
            .filter((route) -> route.contains(" /api/v1/") && !route.equals("GET " + KEYS)).toList();
        assertTrue(routes.containsAll(List.of("POST /api/v1/admin/trading-halt", "DELETE " + KEYS)), routes::toString);
        for (final String route : routes)
        {
            final String[] parts = route.split(" ");
            final boolean isOpen = 401 != http.send(parts[0], parts[1], null, null, null).statusCode();
            assertTrue(isOpen || send(parts[0], parts[1] + query).body().contains("-1022"), route);
        }
        assertEquals(List.of(), http.cluster.commands);
        assertEquals(200, send("GET", KEYS + query).statusCode());
    }

    @Test
    void shouldCoverAFormOrJsonBody()
    {
        final String form = "accountId=0&permissions=CASHIER&" + time;
        final String signature = "&routeSignature=" + HttpFixture.sign(text("POST", KEYS, "", form), http.admin);
        assertEquals(200, http.send("POST", KEYS, "admin", FORM, form + signature).statusCode());
        assertError(400, -1022, http.send("POST", KEYS, "admin", FORM, form.replace("CASHIER", "ADMIN") + signature));
        assertError(400, -1022, send("POST", KEYS + '?' + form + signature));

        final String json = "{\"accountId\":0,\"permissions\":[\"CASHIER\"]}";
        final String target = KEYS + signed("POST", KEYS, time, json);
        assertEquals(200, http.send("POST", target, "admin", "application/json", json).statusCode());
        assertError(400, -1022, http.send("POST", target, "admin", "application/json", json + ' '));
    }

    @Test
    void shouldNotBeConfusedWithBinancesSignature()
    {
        final String plain = HttpFixture.sign(time, http.admin);
        assertError(400, -1022, send("GET", KEYS + '?' + time + "&routeSignature=" + plain));
        assertError(400, -1022, send("GET", KEYS + signed("GET", KEYS, time, "").replace("routeS", "s")));
        assertError(400, -1106, send("GET", KEYS + signed("GET", KEYS, time, "") + "&signature=" + plain));

        // The signed text itself, sent as the query and body of Binance's scheme.
        final String text = text("GET", KEYS, time, "");
        final String signature = "signature=" + HttpFixture.sign(text, http.admin);
        assertError(400, -1022, http.send("POST", "/api/v1/admin/trading-halt?" + signature, "admin", FORM, text));
        assertError(400, -1022, http.send(
            "POST", "/api/v1/admin/trading-halt?lock&" + signature, "admin", FORM, text.substring("lock".length())));
    }

    @Test
    void shouldBeTheOnlySignatureOfAKeyThatRequiresIt() throws IOException
    {
        assertEquals(200, http.signed("PUT", KEYS, "apiKey=admin&requireRouteSignature=true", http.admin).statusCode());
        assertError(400, -1022, http.signed("GET", KEYS, "", http.admin));
        assertError(400, -1022, http.signed("POST", "/api/v1/admin/trading-halt", "", http.admin));
        final SignedPayload overWebSocket = new SignedPayload(
            time.getBytes(StandardCharsets.UTF_8), new byte[0], HttpFixture.sign(time, http.admin));
        assertEquals(
            -1022, assertThrows(ApiException.class, () -> http.gate.prove("admin", overWebSocket, null)).code());

        final String other = "apiKey=admin&addresses=ANY&" + time;
        assertEquals(200, send("PUT", KEYS + signed("PUT", KEYS, other, "")).statusCode());
        assertTrue(ApiKeyFile.load(directory.resolve("api.keys")).find("admin").requiresRouteSignature());

        final String off = "apiKey=admin&requireRouteSignature=false&" + time;
        assertEquals(200, send("PUT", KEYS + signed("PUT", KEYS, off, "")).statusCode());
        assertEquals(200, http.signed("GET", KEYS, "", http.admin).statusCode());
    }
}
