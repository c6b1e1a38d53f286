package io.lockstep.idle;

import java.nio.channels.DatagramChannel;

/**
 * Aeron reads every socket in every duty cycle. This flag spares the system call unless the last select has found the
 * socket readable. The driver selects between any two cycles. Used by the driver's thread.
 */
final class Readiness
{
    private boolean isWatched;
    private boolean isReadable;

    void watch(final SocketSleeper driver, final DatagramChannel socket)
    {
        isWatched = driver.register(socket, () -> isReadable = true);
    }

    boolean take()
    {
        final boolean mayRead = isReadable || !isWatched;
        isReadable = false;
        return mayRead;
    }
}
