package io.lockstep.node;

import com.sun.net.httpserver.HttpExchange;
import io.lockstep.net.StatusServer;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;

import static io.lockstep.net.StatusServer.TEXT;

/**
 * Holds HTTP connections from peers open for the life of this process. The operating system closes them when the
 * process exits, even after a crash, so each peer's {@link FailureDetector} detects the exit at once. Thread-safe.
 */
final class FailureDetectorServer
{
    /** Sent when this node has left the cluster but its process is still running. Older releases ignore it. */
    static final int RETIRED = '!';
    static final int ALIVE = '\n';
    private static final int MAX_COUNT = 100;

    private final List<HttpExchange> open = new ArrayList<>();
    private boolean isRetired;

    synchronized void add(final HttpExchange exchange) throws IOException
    {
        open.removeIf((other) -> !canWrite(other, ALIVE));
        if (MAX_COUNT == open.size())
        {
            StatusServer.respond(exchange, HttpURLConnection.HTTP_UNAVAILABLE, TEXT, "too many peers\n");
            return;
        }
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
        if (canWrite(exchange, isRetired ? RETIRED : ALIVE))
        {
            open.add(exchange);
        }
    }

    /** Notifies the peers that this node has left the cluster, ahead of the process's exit. */
    synchronized void retire()
    {
        isRetired = true;
        open.removeIf((other) -> !canWrite(other, RETIRED));
    }

    /** Writes one byte. Returns false if the peer has disconnected. */
    private static boolean canWrite(final HttpExchange exchange, final int value)
    {
        try
        {
            exchange.getResponseBody().write(value);
            exchange.getResponseBody().flush();
            return true;
        }
        catch (final IOException ex)
        {
            exchange.close();
            return false;
        }
    }
}
