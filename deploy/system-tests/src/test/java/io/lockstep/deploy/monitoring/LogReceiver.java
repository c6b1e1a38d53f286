package io.lockstep.deploy.monitoring;

import io.lockstep.deploy.process.Await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A stub log server that receives lines over TCP, and keeps its port across restarts. */
final class LogReceiver implements AutoCloseable
{
    private final LinkedBlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private ServerSocket server;
    private volatile Socket client;
    private int port;

    LogReceiver() throws IOException
    {
        open();
    }

    int port()
    {
        return port;
    }

    void open() throws IOException
    {
        server = new ServerSocket();
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        port = server.getLocalPort();
        final ServerSocket accepting = server;
        final Thread thread = new Thread(() -> receive(accepting), "log-receiver");
        thread.setDaemon(true);
        thread.start();
    }

    private void receive(final ServerSocket accepting)
    {
        while (!accepting.isClosed())
        {
            try (Socket socket = accepting.accept())
            {
                client = socket;
                final BufferedReader reader =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
                for (String line = reader.readLine(); null != line; line = reader.readLine())
                {
                    lines.add(line);
                }
            }
            catch (final IOException ex)
            {
                // One of both sides has closed. What is missing then, the test says.
                client = null;
            }
        }
    }

    /** The next lines; fewer if no more come. */
    List<String> take(final int count) throws InterruptedException
    {
        final List<String> taken = new ArrayList<>();
        while (taken.size() < count)
        {
            final String line = lines.poll(Await.TIMEOUT_MS / 10, TimeUnit.MILLISECONDS);
            if (null == line)
            {
                return taken;
            }
            taken.add(line);
        }
        return taken;
    }

    @Override
    public void close()
    {
        try
        {
            server.close();
            final Socket connected = client;
            if (null != connected)
            {
                connected.close();
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
