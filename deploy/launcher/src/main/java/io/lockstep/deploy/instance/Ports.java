package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.util.Random;
import java.util.stream.IntStream;

/** Finds free loopback ports. Another process may still take a port after the check. Thread-safe. */
public final class Ports
{
    private static final int LOWEST = 20_000;
    /** Below Linux's ephemeral port range. */
    private static final int HIGHEST = 32_000;
    /** Leaves room for the FIX ports between two layouts. */
    private static final int STRIDE = PortLayout.SPAN + PortLayout.FIX_SPAN;
    private static final int MAX_ATTEMPTS = 200;

    private Ports()
    {
    }

    /**
     * Picks a random layout whose ports are all free for TCP and UDP, including those of FIX and of further gateways.
     *
     * @throws CommandFailure if none is found.
     */
    public static PortLayout pickFree()
    {
        return pickFree(new SecureRandom());
    }

    static PortLayout pickFree(final Random random)
    {
        for (int i = 0; i < MAX_ATTEMPTS; i++)
        {
            final int first = LOWEST + random.nextInt((HIGHEST - LOWEST) / STRIDE) * STRIDE;
            if (IntStream.range(first, first + STRIDE).allMatch(Ports::isFree))
            {
                return PortLayout.from(first);
            }
        }
        throw new CommandFailure("no " + STRIDE +
            " consecutive free ports between " + LOWEST + " and " + HIGHEST +
            "; choose a range with --ports-from");
    }

    /** Whether the port can be bound on 127.0.0.1, for both TCP and UDP. */
    public static boolean isFree(final int port)
    {
        return isFree("127.0.0.1", port);
    }

    /** Whether the port can be bound on the given loopback address, for both TCP and UDP. */
    public static boolean isFree(final String host, final int port)
    {
        try (ServerSocket tcp = new ServerSocket(); DatagramSocket udp = new DatagramSocket(null))
        {
            final InetAddress loopback = InetAddress.getByName(host);
            tcp.setReuseAddress(true);
            tcp.bind(new InetSocketAddress(loopback, port));
            udp.bind(new InetSocketAddress(loopback, port));
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
