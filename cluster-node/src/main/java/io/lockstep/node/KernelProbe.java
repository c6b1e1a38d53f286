package io.lockstep.node;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Asks whether a host is reachable, by opening TCP connections. The host's kernel accepts or refuses them even while
 * the listening process is paused or starved. Stateless.
 */
final class KernelProbe
{
    /** TCP resends a lost SYN only after a second, so several connections stand in for its retries. */
    private static final int ATTEMPTS = 5;

    private KernelProbe()
    {
    }

    /**
     * Returns at the first answer. Each attempt gets its share of the timeout, so a pause of this process or this
     * machine lengthens the probe instead of failing it.
     *
     * @throws IOException if the probe cannot be sent, which says nothing about the host.
     */
    static boolean isAnswered(final InetSocketAddress address, final long timeoutNs) throws IOException
    {
        final List<SocketChannel> channels = new ArrayList<>();
        try (Selector selector = Selector.open())
        {
            for (int i = 0; i < ATTEMPTS; i++)
            {
                final SocketChannel channel = SocketChannel.open();
                channels.add(channel);
                channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
                if (isAnswered(() -> channel.connect(address)) || awaitAnswer(selector, channels, timeoutNs / ATTEMPTS))
                {
                    return true;
                }
            }
            return false;
        }
        finally
        {
            CloseHelper.quietCloseAll(channels);
        }
    }

    private static boolean awaitAnswer(final Selector selector, final List<SocketChannel> channels, final long waitNs)
        throws IOException
    {
        final long deadlineNs = System.nanoTime() + waitNs;
        long leftNs = waitNs;
        do
        {
            selector.select(TimeUnit.NANOSECONDS.toMillis(leftNs) + 1);
            selector.selectedKeys().clear();
            leftNs = deadlineNs - System.nanoTime();
            for (final SocketChannel channel : channels)
            {
                if (channel.isOpen() && isAnswered(channel::finishConnect))
                {
                    return true;
                }
            }
        }
        while (leftNs > 0);
        return false;
    }

    private static boolean isAnswered(final ConnectStep step) throws IOException
    {
        try
        {
            return step.isConnected();
        }
        catch (final ConnectException ex)
        {
            // The host refused the connection, so it is there.
            return true;
        }
        catch (final NoRouteToHostException ex)
        {
            return false;
        }
    }

    private interface ConnectStep
    {
        boolean isConnected() throws IOException;
    }
}
