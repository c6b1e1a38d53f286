package io.lockstep.preflight;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The MTU of the path to a host, as far as the kernel knows it. Java has no access to the socket option. */
final class PathMtu
{
    static final int UNKNOWN = Integer.MAX_VALUE;

    private static final Pattern ROUTE_MTU = Pattern.compile("\\bmtu (?:lock )?(\\d{1,9})");
    private static final long ROUTE_TIMEOUT_S = 2;

    private PathMtu()
    {
    }

    /** Call it after sending a long datagram, for which a router with a smaller MTU reports that MTU. */
    static int to(final InetSocketAddress target)
    {
        return Math.min(ofInterface(target), ofRoute(target));
    }

    private static int ofInterface(final InetSocketAddress target)
    {
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.connect(target);
            final NetworkInterface device = NetworkInterface.getByInetAddress(socket.getLocalAddress());
            // Traffic to this host's own address passes through loopback.
            final boolean isOwn = socket.getLocalAddress().equals(target.getAddress());
            return null == device || isOwn || device.getMTU() <= 0 ? UNKNOWN : device.getMTU();
        }
        catch (final IOException ex)
        {
            return UNKNOWN;
        }
    }

    private static int ofRoute(final InetSocketAddress target)
    {
        try
        {
            final Process ip = new ProcessBuilder("ip", "route", "get", target.getAddress().getHostAddress())
                .redirectErrorStream(true).start();
            try
            {
                final Matcher mtu = ROUTE_MTU.matcher(ip.waitFor(ROUTE_TIMEOUT_S, TimeUnit.SECONDS) ?
                    new String(ip.getInputStream().readAllBytes(), StandardCharsets.US_ASCII) : "");
                return mtu.find() ? Integer.parseInt(mtu.group(1)) : UNKNOWN;
            }
            finally
            {
                ip.destroy();
            }
        }
        catch (final IOException ex)
        {
            return UNKNOWN; // Containers often lack the program.
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return UNKNOWN;
        }
    }
}
