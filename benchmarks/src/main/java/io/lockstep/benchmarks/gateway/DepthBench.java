package io.lockstep.benchmarks.gateway;

import io.lockstep.benchmarks.load.LoadInstrument;
import io.lockstep.tools.HttpConnection;
import io.lockstep.tools.ToolException;
import org.agrona.CloseHelper;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Compares the gateway's throughput on {@code GET depth} with that of a bare Netty server that returns the same bytes.
 * Both get the same client: keep-alive connections with one request in flight on each. Single-threaded.
 */
final class DepthBench implements AutoCloseable
{
    private static final String PATH =
        "/api/v3/depth?symbol=" + LoadInstrument.HTTP_SYMBOL + "&limit=" + LoadInstrument.BOOK_LEVELS;
    private static final int TIMEOUT_MS = 30_000;
    private static final int OK = 200;

    private final int connections;
    private final InetSocketAddress gateway;
    private final InetSocketAddress bare;
    private final Process server;
    private final Path body;

    /**
     * Fetches one depth response from the gateway, and starts the bare server with it.
     *
     * @param connections to each server.
     * @param eventLoops of the bare server.
     */
    DepthBench(final URI url, final int connections, final int eventLoops) throws IOException
    {
        this.connections = connections;
        gateway = new InetSocketAddress(url.getHost(), url.getPort());
        body = Files.createTempFile("lockstep-depth-", ".json");
        Files.write(body, ask());
        final List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), BaselineHttpServer.class.getName(),
            body.toString(), Integer.toString(eventLoops)));
        server = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final BufferedReader output =
            new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.US_ASCII));
        final String port = output.readLine();
        if (null == port)
        {
            close();
            throw new ToolException("the bare server failed to start");
        }
        bare = new InetSocketAddress(gateway.getAddress(), Integer.parseInt(port));
    }

    private byte[] ask() throws IOException
    {
        try (HttpConnection connection = new HttpConnection(gateway, false, null))
        {
            connection.send(request(gateway));
            connection.await(TIMEOUT_MS);
            requireOk(connection);
            return connection.response().body();
        }
    }

    private static byte[] request(final InetSocketAddress server)
    {
        return ("GET " + PATH + " HTTP/1.1\r\nHost: " + server.getHostString() + ':' + server.getPort() + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
    }

    private static void requireOk(final HttpConnection connection) throws IOException
    {
        if (OK != connection.response().status())
        {
            throw new IOException("GET " + PATH + ": " + connection.response().status() + ' ' +
                new String(connection.response().body(), StandardCharsets.UTF_8));
        }
    }

    /** Returns the gateway's responses per second. */
    double gateway(final long durationNs) throws IOException
    {
        return measure(gateway, durationNs);
    }

    /** Returns the bare server's responses per second. */
    double bare(final long durationNs) throws IOException
    {
        return measure(bare, durationNs);
    }

    /** The length of the response body that both servers return. */
    long bodyBytes() throws IOException
    {
        return Files.size(body);
    }

    private double measure(final InetSocketAddress target, final long durationNs) throws IOException
    {
        final byte[] request = request(target);
        final List<HttpConnection> open = new ArrayList<>();
        try (Selector selector = Selector.open())
        {
            for (int i = 0; i < connections; i++)
            {
                final HttpConnection connection = new HttpConnection(target, false, selector);
                open.add(connection);
                connection.send(request);
            }
            final long beginNs = System.nanoTime();
            long answers = 0;
            while (System.nanoTime() - beginNs < durationNs)
            {
                boolean isIdle = true;
                for (final HttpConnection connection : open)
                {
                    if (connection.isReady())
                    {
                        isIdle = false;
                        if (connection.poll())
                        {
                            requireOk(connection);
                            answers++;
                            connection.send(request);
                        }
                    }
                }
                if (isIdle)
                {
                    selector.select(DepthBench::readable, 1);
                }
                else
                {
                    selector.selectNow(DepthBench::readable);
                }
            }
            return answers * (double)TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - beginNs);
        }
        finally
        {
            CloseHelper.quietCloseAll(open);
        }
    }

    private static void readable(final SelectionKey key)
    {
        ((HttpConnection)key.attachment()).onReadable();
    }

    @Override
    public void close() throws IOException
    {
        server.destroyForcibly();
        Files.deleteIfExists(body);
    }
}
