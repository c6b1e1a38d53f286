package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.SetupFlyweight;
import io.lockstep.idle.WakeupGroup;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The driver's clock is frozen, so it sends each setup frame once. Any further frame comes from the resender. */
@Tag("system")
@Timeout(60)
class SetupFrameResenderTest
{
    private static final int LOG_STREAM_ID = ConsensusModule.Configuration.logStreamId();
    private static final int REPEATED = 20;

    private final AtomicLong nowNs = new AtomicLong();
    private final SetupFrameResender setupResender = new SetupFrameResender(nowNs::get, new WakeupGroup());

    @Test
    void shouldRepeatTheBeginOfTheLogOnly() throws IOException
    {
        final long standing = System.nanoTime();
        try (MediaDriver driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .nanoClock(() -> standing)
                .sharedIdleStrategy(setupResender.runWith(YieldingIdleStrategy.INSTANCE))
                .sendChannelEndpointSupplier(setupResender::newEndpoint));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            DatagramSocket socket = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
        {
            final String channel = "aeron:udp?endpoint=127.0.0.1:" + socket.getLocalPort();
            final Publication log = aeron.addExclusivePublication(channel + "|alias=log", LOG_STREAM_ID);
            assertEquals(log.sessionId(), receive(socket).sessionId());
            final Publication other = aeron.addExclusivePublication(channel + "|alias=other", LOG_STREAM_ID + 1);
            assertEquals(other.sessionId(), receive(socket).sessionId());
            for (int i = 0; i < REPEATED; i++)
            {
                nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(2));
                assertEquals(log.sessionId(), receive(socket).sessionId());
            }
        }
    }

    private static SetupFlyweight receive(final DatagramSocket socket) throws IOException
    {
        final DatagramPacket packet = new DatagramPacket(new byte[SetupFlyweight.HEADER_LENGTH], 0, 40);
        socket.receive(packet);
        return new SetupFlyweight(new UnsafeBuffer(packet.getData()));
    }
}
