package io.lockstep.node.integrity;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.lockstep.net.StatusServer;
import io.lockstep.util.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Serves a node's intact frames to its peers, also while the node waits to start. So nodes that are all damaged at
 * different places repair each other before any of them votes.
 */
public record FrameServer(FrameProtocol protocol, FrameSource source) implements HttpHandler
{
    private static final Logger LOG = LoggerFactory.getLogger(FrameServer.class);
    /** A peer that fetches older events asks fifty times a second, so a thread outlives its request for a while. */
    private static final Executor RESPONDERS = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 5, TimeUnit.SECONDS,
        new SynchronousQueue<>(), (task) -> Threads.daemon("frame-server", task));

    @Override
    public void handle(final HttpExchange exchange) throws IOException
    {
        final String query = exchange.getRequestURI().getRawQuery();
        final FrameSource.Request request = protocol.parse(query);
        if (null == request)
        {
            StatusServer.respond(exchange, HttpURLConnection.HTTP_FORBIDDEN, StatusServer.TEXT,
                "the query must be signed with the secret of the principal node\n");
            return;
        }

        // The status server runs one handler at a time, and a slow disk must not look like a lost host.
        RESPONDERS.execute(() -> respond(exchange, query, request));
    }

    private void respond(final HttpExchange exchange, final String query, final FrameSource.Request request)
    {
        try (exchange)
        {
            final byte[] body = protocol.encode(query, source.read(request));
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
            exchange.getResponseBody().write(body);
        }
        catch (final IOException | RuntimeException ex)
        {
            LOG.warn("cannot send frames to a peer: {}", ex.toString());
        }
    }
}
