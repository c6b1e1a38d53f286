package io.lockstep.net;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;

import static io.lockstep.net.StatusServer.JSON;
import static io.lockstep.net.StatusServer.TEXT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class StatusServerTest
{
    private static final String HOST = "127.0.0.1";

    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicReference<String> reason = new AtomicReference<>();

    @Test
    void shouldAnswerProbesAndPagesInText() throws Exception
    {
        try (StatusServer server = new StatusServer(HOST, 0, TEXT, reason::get).start())
        {
            server.page("/late", "text/csv", reason::get);
            assertEquals("200 text/plain alive\n", get(server, "/livez"));
            assertEquals("200 text/plain ready\n", get(server, "/readyz"));
            assertEquals("503 text/csv ", get(server, "/late"));
            reason.set("stopping");
            assertEquals("503 text/plain stopping\n", get(server, "/readyz"));
            assertEquals("200 text/csv stopping", get(server, "/late"));
        }
    }

    @Test
    void shouldAnswerProbesInJson() throws Exception
    {
        try (StatusServer server = new StatusServer(HOST, 0, JSON, reason::get).start())
        {
            assertEquals("200 application/json {\"alive\":true}", get(server, "/livez"));
            assertEquals("200 application/json {\"ready\":true}", get(server, "/readyz"));
            reason.set("\"é\\\n");
            assertEquals("503 application/json {\"ready\":false,\"reason\":\"\\u0022é\\u005c\\u000a\"}",
                get(server, "/readyz"));
        }
    }

    @Test
    void shouldNameAPortThatIsTaken()
    {
        try (StatusServer server = new StatusServer(HOST, 0, TEXT, reason::get).start())
        {
            assertEquals("http.port: cannot listen on 127.0.0.1:" + server.port(), assertThrows(
                UncheckedIOException.class, () -> new StatusServer(HOST, server.port(), TEXT, null)).getMessage());
        }
    }

    private String get(final StatusServer server, final String path) throws Exception
    {
        final HttpResponse<String> response = http.send(
            HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + server.port() + path)).build(),
            HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.headers().firstValue("Content-Type").orElse("") + " " +
            response.body();
    }

    @Test
    void shouldAnswerBesideHalfARequest() throws IOException
    {
        try (StatusServer own = new StatusServer("127.0.0.1", 0, StatusServer.TEXT, () -> null).start();
            Socket stalled = new Socket("127.0.0.1", own.port()))
        {
            stalled.getOutputStream().write("GET /li".getBytes(StandardCharsets.US_ASCII));
            for (int i = 0; i < 3; i++)
            {
                final URLConnection probe =
                    URI.create("http://127.0.0.1:" + own.port() + "/livez").toURL().openConnection();
                probe.setReadTimeout(60_000);
                assertEquals("alive\n", new String(probe.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
            }
        }
    }
}
