package io.lockstep.deploy.parts.probe;

import io.lockstep.status.NodeStatus;
import io.lockstep.status.StatusPageParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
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
    public record Answer(int code, String body, Contact contact)
    {
        public Answer(final int code, final String body)
        {
            this(code, body, 0 == code ? Contact.NONE : Contact.ANSWERED);
        }

        /** The fields of a status page; empty unless the response is a 200 with a JSON object. */
        public Map<String, Object> fields()
        {
            return 200 == code ? StatusPageParser.fields(body) : Map.of();
        }
    }

    /** How far a request has come. */
    public enum Contact
    {
        ANSWERED,
        /** The port has accepted the connection, so the process may only be slow. */
        TIMED_OUT,
        /** Nothing listens, or the host is unreachable. */
        NONE
    }

    private StatusPageClient()
    {
    }

    /** Reads a node's status. */
    public static NodeStatus node(final String host, final int port)
    {
        return new NodeStatus(get(host, port, "/status").fields());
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
        boolean isConnected = false;
        try
        {
            final HttpURLConnection connection = (HttpURLConnection)process.resolve(path).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            setUp.accept(connection);
            connection.connect();
            isConnected = true;
            final int code = connection.getResponseCode();
            try (InputStream in = 400 <= code ? connection.getErrorStream() : connection.getInputStream())
            {
                final byte[] body = null == in ? new byte[0] : in.readAllBytes();
                return new Answer(code, new String(body, StandardCharsets.UTF_8));
            }
        }
        catch (final SocketTimeoutException ex)
        {
            // With TLS, connecting includes the handshake, which a slow process does not finish.
            final boolean isAccepted = isConnected ||
                "https".equals(process.getScheme()) && process.getPort() > 0 &&
                TcpProbe.accepts(process.getHost(), process.getPort());
            return new Answer(0, String.valueOf(ex.getMessage()), isAccepted ? Contact.TIMED_OUT : Contact.NONE);
        }
        catch (final IOException ex)
        {
            return new Answer(0, String.valueOf(ex.getMessage()));
        }
    }
}
