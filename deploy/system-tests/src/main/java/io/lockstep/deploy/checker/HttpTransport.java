package io.lockstep.deploy.checker;

import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.HttpConnection;
import io.lockstep.tools.RequestSigner;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Sends each request on a thread and a connection of its own. Idle connections are reused. */
final class HttpTransport implements Transport, AutoCloseable
{
    private final InetSocketAddress address;
    private final Function<Request, ApiKey> keys;
    private final ClientHistory history;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<HttpConnection> idle = new ConcurrentLinkedQueue<>();
    private final Queue<HttpConnection> connections = new ConcurrentLinkedQueue<>();

    HttpTransport(final InetSocketAddress address, final Function<Request, ApiKey> keys, final ClientHistory history)
    {
        this.address = address;
        this.keys = keys;
        this.history = history;
    }

    @Override
    public void send(final Request request, final AnswerHandler handler)
    {
        threads.execute(history.guarded(() -> exchange(request, handler)));
    }

    private void exchange(final Request request, final AnswerHandler handler)
    {
        final ApiKey key = keys.apply(request);
        final GatewayCall call = GatewayCall.of(request);
        final String query = call.query((value) -> URLEncoder.encode(value, StandardCharsets.UTF_8));
        final RequestSigner signer = new RequestSigner(key);
        // The cashier's key of an installed exchange takes no plain signature.
        final String signed = !call.path().startsWith("/api/v1/") ? signer.sign(query) :
            query + "&routeSignature=" + signer.routeSignature(call.httpMethod(), call.path(), query, "");
        final String text = call.httpMethod() + ' ' + call.path() + '?' + signed +
            " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 0\r\nX-MBX-APIKEY: " + key.name() + "\r\n\r\n";
        final HttpConnection connection = Objects.requireNonNullElseGet(idle.poll(), this::newConnection);
        ActionResult.Outcome outcomeOfFailure = ActionResult.Outcome.NOT_SENT;
        try
        {
            connection.send(text.getBytes(StandardCharsets.US_ASCII));
            outcomeOfFailure = ActionResult.Outcome.UNKNOWN;
            final int status = connection.await(TIMEOUT_MS).status();
            final String body = new String(connection.response().body(), StandardCharsets.UTF_8);
            history.read(
                request, body, () -> GatewayResponseParser.verdicts(request, status, Json.parse(body)), handler);
        }
        catch (final IOException ex)
        {
            if (ex instanceof ProtocolException)
            {
                history.fail("malformed response to " + request + ": " + ex.getMessage());
            }
            handler.onAnswer(ActionResult.onAll(request, outcomeOfFailure, "no answer"), ex.toString());
        }
        idle.add(connection);
    }

    private HttpConnection newConnection()
    {
        final HttpConnection connection = new HttpConnection(address, false, null);
        connections.add(connection);
        return connection;
    }

    /** Closes every connection, including those with a request in flight. */
    void cut()
    {
        connections.forEach(HttpConnection::cut);
    }

    @Override
    public void close()
    {
        cut();
        threads.shutdown();
    }
}
