package io.lockstep.deploy.checker;

import io.lockstep.deploy.parts.Json;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.RequestSigner;
import org.agrona.CloseHelper;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Sends HTTP over plain sockets. The JDK's clients retry silently when a connection breaks, which would hide a copy
 * from the history, and their connections cannot be closed from outside.
 */
final class HttpTransport implements Transport, AutoCloseable
{
    private record Connection(Socket socket, InputStream in)
    {
    }

    private final InetSocketAddress address;
    private final Function<Request, ApiKey> keys;
    private final ClientHistory history;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();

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
        final String text = call.httpMethod() + ' ' + call.path() + '?' + new RequestSigner(key).sign(query) +
            " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 0\r\nX-MBX-APIKEY: " + key.name() + "\r\n\r\n";
        Connection connection = idle.poll();
        try
        {
            connection = null == connection ? connect() : connection;
            connection.socket().getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            final int status = Integer.parseInt(line(connection.in()).split(" ")[1]);
            final String body = body(connection.in());
            idle.add(connection);
            history.read(
                request, body, () -> GatewayResponseParser.verdicts(request, status, Json.parse(body)), handler);
        }
        catch (final IOException ex)
        {
            if (null != connection)
            {
                close(connection);
            }
            final ActionResult.Outcome outcome =
                null == connection ? ActionResult.Outcome.NOT_SENT : ActionResult.Outcome.UNKNOWN;
            handler.onAnswer(ActionResult.onAll(request, outcome, "no answer"), ex.toString());
        }
    }

    private Connection connect() throws IOException
    {
        final Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        final Connection connection = new Connection(socket, new BufferedInputStream(socket.getInputStream()));
        open.add(connection);
        return connection;
    }

    private static String body(final InputStream in) throws IOException
    {
        final String name = "content-length:";
        int length = 0;
        for (String header = line(in); !header.isEmpty(); header = line(in))
        {
            if (header.regionMatches(true, 0, name, 0, name.length()))
            {
                length = Integer.parseInt(header.substring(name.length()).strip());
            }
        }
        final byte[] body = in.readNBytes(length);
        if (body.length < length)
        {
            throw new EOFException();
        }
        return new String(body, StandardCharsets.UTF_8);
    }

    private static String line(final InputStream in) throws IOException
    {
        final StringBuilder line = new StringBuilder();
        for (int next = in.read(); '\n' != next; next = in.read())
        {
            if (next < 0)
            {
                throw new EOFException();
            }
            line.append((char)next);
        }
        return line.toString().strip();
    }

    /** Closes every connection, including those with a request in flight. */
    void cut()
    {
        idle.clear();
        open.forEach(this::close);
    }

    private void close(final Connection connection)
    {
        open.remove(connection);
        CloseHelper.quietClose(connection.socket());
    }

    @Override
    public void close()
    {
        cut();
        threads.shutdown();
    }
}
