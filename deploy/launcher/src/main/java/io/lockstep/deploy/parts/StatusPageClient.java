package io.lockstep.deploy.parts;

import io.lockstep.json.Json;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;

/**
 * HTTP client for the pages that every Lockstep process serves, such as /livez, /readyz and /status. An unreachable
 * process yields status code 0, not an exception. Stateless.
 */
public final class StatusPageClient
{
    private static final int TIMEOUT_MS = 1_500;

    /**
     * An HTTP response.
     *
     * @param code HTTP status; 0 if the request failed.
     * @param body the response body, or the error message.
     */
    public record Answer(int code, String body)
    {
        /** The fields of a status page; empty unless the response is a 200 with a JSON object. */
        public Map<String, Object> fields()
        {
            try
            {
                return 200 == code ? Json.asObject(Json.parse(body)) : Map.of();
            }
            catch (final IllegalArgumentException ex)
            {
                return Map.of();
            }
        }
    }

    private StatusPageClient()
    {
    }

    /** Reads a page from a process on 127.0.0.1. */
    public static Answer get(final int port, final String path)
    {
        return get("127.0.0.1", port, path);
    }

    public static Answer get(final String host, final int port, final String path)
    {
        return get(URI.create("http://" + host + ":" + port), path);
    }

    public static Answer get(final URI process, final String path)
    {
        return get(process, path, (connection) -> {});
    }

    /** @param setUp configures the connection before it opens. */
    public static Answer get(final URI process, final String path, final Consumer<HttpURLConnection> setUp)
    {
        try
        {
            final HttpURLConnection connection = (HttpURLConnection)process.resolve(path).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            setUp.accept(connection);
            final int code = connection.getResponseCode();
            try (InputStream in = 400 <= code ? connection.getErrorStream() : connection.getInputStream())
            {
                final byte[] body = null == in ? new byte[0] : in.readAllBytes();
                return new Answer(code, new String(body, StandardCharsets.UTF_8));
            }
        }
        catch (final IOException ex)
        {
            return new Answer(0, String.valueOf(ex.getMessage()));
        }
    }
}
