package io.lockstep.preflight;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Tests the path to an Aeron subscription and back, with a datagram of any length. It sends padding of an unknown
 * session, for which the receiver asks for a setup frame. None follows, so the receiver allocates no buffer.
 */
final class PortProbe
{
    static final int SHORTEST_BYTES = DataHeaderFlyweight.HEADER_LENGTH;

    private static final int RESEND_INTERVAL_MS = 200;

    private PortProbe()
    {
    }

    static boolean isAnswered(
        final InetSocketAddress target, final int streamId, final int datagramBytes, final int timeoutMs)
    {
        final byte[] bytes = new byte[datagramBytes];
        final DataHeaderFlyweight padding = new DataHeaderFlyweight(ByteBuffer.wrap(bytes));
        padding.streamId(streamId).version(HeaderFlyweight.CURRENT_VERSION)
            .headerType(HeaderFlyweight.HDR_TYPE_PAD).frameLength(datagramBytes);
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        // Unconnected, so that ICMP errors are ignored: a rejecting firewall and a closed port send the same one.
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.setSoTimeout(RESEND_INTERVAL_MS);
            do
            {
                // Use a new session id each time, because a receiver asks for a setup frame only once per session.
                padding.sessionId(ThreadLocalRandom.current().nextInt());
                socket.send(new DatagramPacket(bytes, bytes.length, target));
                if (receivesFrom(socket, target))
                {
                    return true;
                }
            }
            while (deadlineNs - System.nanoTime() > 0);
            return false;
        }
        catch (final IOException ex)
        {
            return false; // No route, or this host's own firewall.
        }
    }

    private static boolean receivesFrom(final DatagramSocket socket, final InetSocketAddress target) throws IOException
    {
        final DatagramPacket answer = new DatagramPacket(new byte[SHORTEST_BYTES], SHORTEST_BYTES);
        try
        {
            socket.receive(answer);
            return target.equals(answer.getSocketAddress());
        }
        catch (final SocketTimeoutException ex)
        {
            return false;
        }
    }
}
