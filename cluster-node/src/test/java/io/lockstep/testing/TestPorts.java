package io.lockstep.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Blocks of free ports, below the ephemeral range. A port that a test gets by binding port 0 and closing the socket
 * may be handed out again, also to the same test.
 */
public final class TestPorts
{
    private static final int FIRST = 20_000;
    private static final int LAST = 32_000;
    private static final int BLOCK = 10;
    private static final int FORKS = Integer.getInteger("lockstep.forks", 1);
    /** Each test JVM draws from its own blocks, because it cannot see a stopped node of another. */
    private static final int FORK = Integer.getInteger("lockstep.fork", 0);
    private static final Set<Integer> GIVEN_BASES = ConcurrentHashMap.newKeySet();

    private static int nextPort;

    private TestPorts()
    {
    }

    /** One free port. All test JVMs together have only 1,200 blocks. */
    public static synchronized int findPort()
    {
        if (0 == nextPort % BLOCK)
        {
            nextPort = findBase();
        }
        return nextPort++;
    }

    /** First of ten that are free. */
    public static int findBase()
    {
        while (true)
        {
            final int block = ThreadLocalRandom.current().nextInt((LAST - FIRST) / BLOCK / FORKS) * FORKS;
            final int base = FIRST + BLOCK * (block + FORK % FORKS);
            // The nodes of an earlier test may be down for a while, and need theirs again.
            if (isFree(base) && GIVEN_BASES.add(base))
            {
                return base;
            }
        }
    }

    private static boolean isFree(final int base)
    {
        for (int port = base; port < base + BLOCK; port++)
        {
            try (DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress());
                ServerSocket tcp = new ServerSocket())
            {
                tcp.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), udp.getLocalPort()));
            }
            catch (final IOException ex)
            {
                return false;
            }
        }
        return true;
    }
}
