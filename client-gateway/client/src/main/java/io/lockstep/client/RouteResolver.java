package io.lockstep.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;

/** Finds the local address at which a peer can reach this process. It sends nothing. Stateless. */
final class RouteResolver
{
    private static final String LOOPBACK = "127.0.0.1";
    private static final int ANY_PORT = 9;

    private RouteResolver()
    {
    }

    /**
     * Returns the source address of the route to the first endpoint that has one, or else the loopback address.
     *
     * @param endpoints {@code host:port} or {@code id=host:port}, separated by commas.
     */
    static String localHost(final String endpoints)
    {
        for (final String endpoint : endpoints.split(","))
        {
            final InetAddress local = source(endpoint.replaceAll("^\\d+=|:\\d+$", ""));
            if (null != local && !local.isAnyLocalAddress())
            {
                return local.isLoopbackAddress() ? LOOPBACK : text(local);
            }
        }
        return LOOPBACK;
    }

    private static String text(final InetAddress address)
    {
        return address instanceof Inet6Address ? '[' + address.getHostAddress() + ']' : address.getHostAddress();
    }

    /** Returns null if the host has no address or no route now. The later connect then fails, and reports the cause. */
    private static InetAddress source(final String host)
    {
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.connect(InetAddress.getByName(host), ANY_PORT);
            return socket.getLocalAddress();
        }
        catch (final IOException | UncheckedIOException ex)
        {
            return null;
        }
    }
}
