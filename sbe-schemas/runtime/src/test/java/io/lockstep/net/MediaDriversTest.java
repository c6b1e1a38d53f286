package io.lockstep.net;

import io.aeron.driver.MediaDriver;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MediaDriversTest
{
    @ParameterizedTest
    @ValueSource(ints = {1376, 1408, 4096, 8192})
    void shouldHoldAWholeWindowInTheSocketWhileTheDriverIsDescheduled(final int datagramBytes) throws IOException
    {
        final MediaDriver.Context context = MediaDrivers.context(null);
        final int count = context.initialWindowLength() / datagramBytes;
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress()))
        {
            socket.setReceiveBufferSize(context.socketRcvbufLength());
            socket.setSoTimeout(5_000);
            final byte[] data = new byte[datagramBytes];
            final DatagramPacket packet = new DatagramPacket(data, datagramBytes, socket.getLocalSocketAddress());
            for (int i = 0; i < count; i++)
            {
                data[0] = (byte)i;
                socket.send(packet);
            }
            for (int i = 0; i < count; i++)
            {
                socket.receive(packet);
                assertEquals((byte)i, data[0]);
            }
        }
    }
}
