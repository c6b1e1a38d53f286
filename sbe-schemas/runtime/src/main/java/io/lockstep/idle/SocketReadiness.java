package io.lockstep.idle;

import java.nio.channels.CancelledKeyException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;

/**
 * Tracks whether the last select found a socket readable. Aeron reads every socket in every duty cycle, and this flag
 * avoids the system call for idle ones. A datagram waits in its socket until the next select. Used by the
 * driver's thread.
 */
final class SocketReadiness
{
    /** Null when the driver does not use a selector. */
    private SelectionKey key;
    private boolean isReadable;

    void watch(final SocketSleeper driver, final DatagramChannel socket)
    {
        key = driver.register(socket, () -> isReadable = true);
    }

    boolean take()
    {
        final boolean mayRead = isReadable || null == key;
        isReadable = false;
        return mayRead;
    }

    /**
     * Leaves datagrams in the socket's buffer until {@link #resume}. Returns false when the socket cannot be paused.
     */
    boolean pause()
    {
        return select(0);
    }

    void resume()
    {
        select(SelectionKey.OP_READ);
    }

    private boolean select(final int operations)
    {
        try
        {
            return null != key && null != key.interestOps(operations);
        }
        catch (final CancelledKeyException ex)
        {
            // The subscription was closed.
            return false;
        }
    }
}
