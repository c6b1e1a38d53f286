package io.lockstep.settlement.kafka;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A TCP proxy on loopback that delays the requests of chosen Kafka clients, as a congested network does. Delayed bytes
 * are still delivered after their sender has closed the connection.
 */
final class HoldingProxy implements AutoCloseable
{
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private final int targetPort;
    private volatile String heldClient;
    /** Guarded by this. */
    private int heldCount;

    private static final class Connection
    {
        private final Socket client;
        private final Socket target;
        /** Has the client id, which is in the header of every request. */
        private volatile String firstRequest;
        private volatile boolean isHeld;

        private Connection(final Socket client, final Socket target) throws IOException
        {
            this.client = client;
            this.target = target;
            client.setTcpNoDelay(true);
            target.setTcpNoDelay(true);
        }

        private boolean isOf(final String clientId)
        {
            return null != clientId && null != firstRequest && firstRequest.contains(clientId);
        }
    }

    HoldingProxy(final int targetPort) throws IOException
    {
        this.targetPort = targetPort;
        start(this::accept);
    }

    int port()
    {
        return server.getLocalPort();
    }

    /** Delay all requests of a client, on new connections too. */
    void hold(final String clientId)
    {
        heldClient = clientId;
    }

    /** Delay the requests on the connections that a client has now. */
    void holdOpenConnections(final String clientId)
    {
        connections.forEach((connection) -> connection.isHeld |= connection.isOf(clientId));
    }

    synchronized boolean hasDelayedRequest()
    {
        return heldCount > 0;
    }

    synchronized void release()
    {
        heldClient = null;
        connections.forEach((connection) -> connection.isHeld = false);
        notifyAll();
    }

    private static void start(final Runnable task)
    {
        final Thread thread = new Thread(task, "holding-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept()
    {
        while (!server.isClosed())
        {
            Socket client = null;
            try
            {
                client = server.accept();
                final Connection connection = new Connection(client, new Socket(server.getInetAddress(), targetPort));
                connections.add(connection);
                start(() -> forwardRequests(connection));
                start(() -> forwardResponses(connection));
            }
            catch (final IOException ex)
            {
                CloseHelper.quietClose(client);
            }
        }
    }

    private void forwardRequests(final Connection connection)
    {
        final byte[] buffer = new byte[64 * 1024];
        try
        {
            for (int length; (length = connection.client.getInputStream().read(buffer)) > 0;)
            {
                if (null == connection.firstRequest)
                {
                    connection.firstRequest = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
                }
                awaitRelease(connection);
                connection.target.getOutputStream().write(buffer, 0, length);
            }
            connection.target.shutdownOutput();
        }
        catch (final IOException | InterruptedException ex)
        {
            close(connection);
        }
    }

    private synchronized void awaitRelease(final Connection connection) throws InterruptedException
    {
        heldCount++;
        while (connection.isHeld || connection.isOf(heldClient))
        {
            wait();
        }
        heldCount--;
    }

    private void forwardResponses(final Connection connection)
    {
        try
        {
            connection.target.getInputStream().transferTo(connection.client.getOutputStream());
            close(connection);
        }
        catch (final IOException ex)
        {
            // The connection to the broker stays open for delayed requests.
            CloseHelper.quietClose(connection.client);
        }
    }

    private void close(final Connection connection)
    {
        CloseHelper.quietCloseAll(connection.client, connection.target);
        connections.remove(connection);
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(server);
        connections.forEach(this::close);
        release();
    }
}
