package io.lockstep.gateway.conformance;

import io.lockstep.gateway.websocket.SocketClient;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Encodes and signs requests as Binance's documents say, over HTTP and one WebSocket connection. A parameter whose
 * value is null is left out, also if the client would add it. Not thread-safe.
 */
final class BinanceClient implements AutoCloseable
{
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String STRING_PARAMETER = "(?i).*(price|qty|quantity|timeZone|clientOrderId)";

    private final int port;
    private final Queue<JsonNode> events = new ArrayDeque<>();
    private SocketClient socket;
    private long lastTimestampMs;
    private int lastRequestId;

    BinanceClient(final int port)
    {
        this.port = port;
    }

    /** A name may start with {@code header:}, {@code body:}, or {@code again:} for a repeated query parameter. */
    Response send(final String method, final String path, final Map<String, String> given, final Signer signer)
    {
        final HttpRequest.Builder request = HttpRequest.newBuilder().timeout(TIMEOUT);
        final StringJoiner query = new StringJoiner("&");
        final StringJoiner body = new StringJoiner("&");
        if (null != signer)
        {
            request.header("X-MBX-APIKEY", signer.apiKey());
        }
        withTimestamp(given, signer).forEach((name, value) ->
        {
            final String plainName = name.substring(name.indexOf(':') + 1);
            if (name.startsWith("header:"))
            {
                request.setHeader(plainName, value);
            }
            else
            {
                (name.startsWith("body:") ? body : query).add(plainName + '=' + encode(value));
            }
        });
        if (null != signer && !given.containsKey("signature"))
        {
            final String signature = signer.signature().apply(query.toString() + body);
            (0 == query.length() ? body : query).add("signature=" + encode(signature));
        }
        if (body.length() > 0 && !given.containsKey("header:Content-Type"))
        {
            request.header("Content-Type", "application/x-www-form-urlencoded");
        }
        final String target =
            (path.startsWith("/") ? "" : "/api/v3/") + path + (0 == query.length() ? "" : "?" + query);
        return exchange(request.uri(URI.create("http://127.0.0.1:" + port + target))
            .method(method, HttpRequest.BodyPublishers.ofString(body.toString())).build());
    }

    /** Calls a method of the WebSocket API, and connects first if need be. Events that overtake the reply are kept. */
    Response call(final String method, final Map<String, String> given, final Signer signer)
    {
        if (null == socket)
        {
            open("/ws-api/v3");
        }
        final Map<String, String> params = new TreeMap<>(withTimestamp(given, signer));
        if (null != signer && !given.containsKey("signature"))
        {
            params.put("apiKey", signer.apiKey());
            params.put("signature", signer.signature().apply(
                params.entrySet().stream().map(Object::toString).collect(Collectors.joining("&"))));
        }
        final ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.put("id", ++lastRequestId).put("method", method);
        params.forEach((name, value) -> request.withObject("/params").set(name, typed(name, value)));
        socket.send(request.toString());
        JsonNode reply = Response.parse(socket.next());
        while (reply.has("event"))
        {
            events.add(reply);
            reply = Response.parse(socket.next());
        }
        return new Response(reply.path("status").asInt(), reply.path(reply.has("error") ? "error" : "result"), reply);
    }

    void open(final String path)
    {
        close();
        socket = new SocketClient(port, path);
    }

    void sendText(final String text)
    {
        socket.send(text);
    }

    JsonNode nextMessage()
    {
        return events.isEmpty() ? Response.parse(socket.next()) : events.remove();
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(socket);
        events.clear();
    }

    /** Timestamps never repeat, because the gateway applies the same signed bytes once. */
    private Map<String, String> withTimestamp(final Map<String, String> given, final Signer signer)
    {
        final Map<String, String> params = new LinkedHashMap<>();
        if (null != signer)
        {
            lastTimestampMs = Math.max(lastTimestampMs + 1, System.currentTimeMillis());
            params.put("recvWindow", "60000");
            params.put("timestamp", Long.toString(lastTimestampMs));
        }
        params.putAll(given);
        params.values().removeIf((value) -> null == value);
        return params;
    }

    private static JsonNode typed(final String name, final String value)
    {
        final boolean isLiteral = value.matches("-?\\d+|true|false|\\[.*]") && !name.matches(STRING_PARAMETER);
        return isLiteral ? Response.parse(value) : StringNode.valueOf(value);
    }

    private static String encode(final String value)
    {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private static Response exchange(final HttpRequest request)
    {
        try
        {
            final HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
            final ObjectNode headers = JsonNodeFactory.instance.objectNode();
            response.headers().map().forEach(
                (name, values) -> headers.set(name.toLowerCase(Locale.ROOT), typed(name, values.get(0))));
            return new Response(response.statusCode(), Response.parse(response.body()), headers);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }
}
