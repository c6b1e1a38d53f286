package io.lockstep.net;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Keeps the other Lockstep processes of a host from choosing a UDP port that this one is about to bind. Aeron binds the
 * socket itself, so two processes that only tested the port could both find it free.
 * <p>
 * The lock is a TCP socket that is bound to the same port and never listens. Unlike a lock file, it needs no directory
 * that all users and containers share, and it has the same scope as the port.
 */
public final class PortClaim implements AutoCloseable
{
    private final Socket lock;

    private PortClaim(final Socket lock)
    {
        this.lock = lock;
    }

    /** Returns null if the port is claimed, or in use for UDP or TCP. */
    public static PortClaim tryClaim(final InetAddress address, final int port)
    {
        final Socket lock = new Socket();
        try
        {
            lock.setReuseAddress(false);
            lock.bind(new InetSocketAddress(address, port));
            new DatagramSocket(port, address).close();
            return new PortClaim(lock);
        }
        catch (final IOException ex)
        {
            CloseHelper.quietClose(lock);
            return null;
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(lock);
    }
}
