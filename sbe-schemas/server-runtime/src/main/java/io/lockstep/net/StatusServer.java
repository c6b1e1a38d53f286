package io.lockstep.net;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.util.Threads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

/** Serves a process's {@code /livez}, {@code /readyz} and further pages. One handler runs at a time. */
public final class StatusServer implements AutoCloseable
{
    public static final String TEXT = "text/plain";
    public static final String JSON = "application/json";
    /** The JDK reads requests on these threads, so each client that stalls while sending its headers blocks one. */
    public static final int THREADS = 8;

    private static final long CLOSE_TIMEOUT_S = 5;

    private final ExecutorService executor =
        Executors.newFixedThreadPool(THREADS, (task) -> Threads.daemon("status-server", task));
    private final Object handlerLock = new Object();
    private final HttpServer server;

    /** The source of a page's body. */
    public interface Page
    {
        /** Returns null for an empty response with status 503. */
        String body() throws IOException;
    }

    /**
     * Binds the port. No request is answered before {@link #start}.
     *
     * @param probeType of {@code /livez} and {@code /readyz}: {@link #TEXT} or {@link #JSON}.
     * @param notReadyReason returns null while the process is ready.
     */
    public StatusServer(
        final String host, final int port, final String probeType, final Supplier<String> notReadyReason)
    {
        try
        {
            server = HttpServer.create(new InetSocketAddress(host, port), 0);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("http.port: cannot listen on " + host + ":" + port, ex);
        }
        server.setExecutor(executor);
        final boolean isJson = JSON.equals(probeType);
        page("/livez", probeType, () -> isJson ? "{\"alive\":true}" : "alive\n");
        handle("/readyz", (exchange) ->
        {
            final String reason = notReadyReason.get();
            respond(exchange, null == reason ? HTTP_OK : HTTP_UNAVAILABLE, probeType,
                isJson ? readinessJson(reason) : (null == reason ? "ready" : reason) + "\n");
        });
    }

    /** Adds a page, before or after the start. */
    public StatusServer page(final String path, final String type, final Page page)
    {
        return handle(path, (exchange) ->
        {
            final String body = page.body();
            respond(exchange, null == body ? HTTP_UNAVAILABLE : HTTP_OK, type, null == body ? "" : body);
        });
    }

    /** Adds a path whose handler reads the request, or responds later. */
    public StatusServer handle(final String path, final HttpHandler handler)
    {
        server.createContext(path, (exchange) ->
        {
            synchronized (handlerLock)
            {
                handler.handle(exchange);
            }
        });
        return this;
    }

    public StatusServer start()
    {
        server.start();
        return this;
    }

    public int port()
    {
        return server.getAddress().getPort();
    }

    /** Sends a whole response, and closes the exchange. */
    public static void respond(final HttpExchange exchange, final int code, final String type, final String text)
        throws IOException
    {
        try (exchange)
        {
            final byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(code, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Escapes JSON by hand, because a JSON library here would become a dependency of every user of the client. */
    private static String readinessJson(final String reason)
    {
        return null == reason ? "{\"ready\":true}" : reason.codePoints()
            .mapToObj((c) -> c < ' ' || '"' == c || '\\' == c ? String.format("\\u%04x", c) : Character.toString(c))
            .collect(Collectors.joining("", "{\"ready\":false,\"reason\":\"", "\"}"));
    }

    /** Waits for a running handler, which may read counters that the caller unmaps next. */
    @Override
    public void close()
    {
        server.stop(0);
        executor.shutdownNow();
        Threads.awaitTermination(executor, CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
    }
}
