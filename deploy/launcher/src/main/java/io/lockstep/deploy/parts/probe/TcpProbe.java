package io.lockstep.deploy.parts.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Checks whether a TCP port accepts connections. Stateless. */
public final class TcpProbe
{
    public static final int REMOTE_TIMEOUT_MS = 5_000;

    private static final int TIMEOUT_MS = 500;

    private TcpProbe()
    {
    }

    public static boolean accepts(final String host, final int port)
    {
        return accepts(host, port, TIMEOUT_MS);
    }

    public static boolean accepts(final String host, final int port, final int timeoutMs)
    {
        try (Socket socket = new Socket())
        {
            socket.connect(new InetSocketAddress(host, port), timeoutMs);
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
