package io.lockstep.idle;

import java.nio.channels.CancelledKeyException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;

/**
 * Aeron reads every socket in every duty cycle. This flag spares the system call unless the last select has found the
 * socket readable. The driver selects between any two cycles. Used by the driver's thread.
 */
final class Readiness
{
    /** Null when nothing selects. */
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

    /** Leaves datagrams in the socket's buffer until {@link #resume}. Returns false when that is not possible. */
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
