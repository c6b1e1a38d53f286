package io.lockstep.deploy.cluster;

import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.SignedHttpClient;
import io.lockstep.util.UncheckedIo;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Calls the gateway through {@link SignedHttpClient} for scenarios that assert on every response: it parses the JSON,
 * and reports a connection failure as status 0. Parameters are given as alternating names and values.
 */
public final class GatewayJsonClient
{
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);
    private static final String RECV_WINDOW = "recvWindow=60000";

    private final SignedHttpClient http;

    /**
     * A parsed response.
     *
     * @param code the HTTP status; 0 if there was no response.
     * @param body the parsed JSON, or else the text of the body or of the failure.
     */
    public record Reply(int code, Object body)
    {
        /** The body's fields; empty if it is not a JSON object. */
        public Map<String, Object> json()
        {
            return Json.asObject(body);
        }

        /** The body's elements; empty if it is not a JSON array. */
        public List<?> list()
        {
            return body instanceof List<?> items ? items : List.of();
        }

        /** The HTTP status, followed by the cluster's reject code or else the Binance error code. */
        public String rejection()
        {
            return code + " " + json().getOrDefault("reject", json().getOrDefault("code", ""));
        }
    }

    /** Calls the gateway at this port of 127.0.0.1. */
    public GatewayJsonClient(final int port)
    {
        this(URI.create("http://127.0.0.1:" + port));
    }

    public GatewayJsonClient(final URI gateway)
    {
        this(new GatewayAddress(gateway));
    }

    public GatewayJsonClient(final GatewayAddress gateway)
    {
        http = new SignedHttpClient(
            gateway.uri(), CONNECT_TIMEOUT, RESPONSE_TIMEOUT, SignedHttpClient.Resend.ONCE, gateway.tls());
    }

    /** Sends an unsigned GET. */
    public Reply open(final String path, final String... query)
    {
        return reply(() -> http.get(path, encode(query).toString()));
    }

    /** Sends a signed request with its parameters in the query. */
    public Reply signed(final ApiKey key, final String method, final String path, final String... query)
    {
        return reply(() -> http.send(key, method, path, encode(query).add(RECV_WINDOW).toString(), ""));
    }

    /** Sends a signed POST with a JSON body. */
    public Reply postJson(final ApiKey key, final String path, final Map<String, Object> body)
    {
        return reply(() -> http.send(key, "POST", path, RECV_WINDOW, Json.write(body)));
    }

    private static StringJoiner encode(final String... pairs)
    {
        final StringJoiner query = new StringJoiner("&");
        for (int i = 0; i < pairs.length; i += 2)
        {
            query.add(pairs[i] + '=' + URLEncoder.encode(pairs[i + 1], StandardCharsets.UTF_8));
        }
        return query;
    }

    private static Reply reply(final UncheckedIo.Query<SignedHttpClient.Response> call)
    {
        try
        {
            final SignedHttpClient.Response response = call.get();
            return new Reply(response.status(), parse(response.body()));
        }
        catch (final IOException ex)
        {
            return new Reply(0, ex.toString());
        }
    }

    private static Object parse(final String text)
    {
        try
        {
            return Json.parse(text);
        }
        catch (final IllegalArgumentException ex)
        {
            return text;
        }
    }
}
