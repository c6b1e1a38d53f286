package io.lockstep.system;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.lockstep.testing.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A leader must not answer loss on its ingress with so many NAKs that it has no time to read the retransmissions. */
@Tag("system")
@Timeout(60)
class IngressLossTest
{
    private static final int STREAM_ID = AeronCluster.Configuration.ingressStreamId();
    private static final int MTU_BYTES = 1_408;
    private static final int LOST_BYTES = 64;
    private static final int STATUS_MESSAGES = 5;
    /** Aeron sends a status message every 200 ms, which is time for four NAKs. */
    private static final int MAX_NAKS_PER_STATUS_MESSAGE = 8;

    @Test
    void shouldRepeatTheNakOfAnOpenGapSparingly() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1); DatagramChannel client = DatagramChannel.open())
        {
            final String[] endpoint = cluster.ingressEndpoints().split("[=:]");
            client.connect(new InetSocketAddress(endpoint[1], Integer.parseInt(endpoint[2])));
            final SetupFlyweight setup = new SetupFlyweight(ByteBuffer.allocate(SetupFlyweight.HEADER_LENGTH));
            setup.streamId(STREAM_ID).termLength(LogBufferDescriptor.TERM_MIN_LENGTH).mtuLength(MTU_BYTES)
                .headerType(HeaderFlyweight.HDR_TYPE_SETUP).frameLength(SetupFlyweight.HEADER_LENGTH);
            client.write(ByteBuffer.wrap(setup.byteArray()));
            receiveFrameType(client);

            final DataHeaderFlyweight heartbeat =
                new DataHeaderFlyweight(ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH));
            heartbeat.streamId(STREAM_ID).termOffset(LOST_BYTES).headerType(HeaderFlyweight.HDR_TYPE_DATA);
            client.write(ByteBuffer.wrap(heartbeat.byteArray()));
            int nakCount = 0;
            int statusCount = 0;
            while (statusCount < STATUS_MESSAGES || nakCount < 2)
            {
                final int frameType = receiveFrameType(client);
                nakCount += HeaderFlyweight.HDR_TYPE_NAK == frameType ? 1 : 0;
                statusCount += HeaderFlyweight.HDR_TYPE_SM == frameType ? 1 : 0;
            }

            assertTrue(nakCount <= statusCount * MAX_NAKS_PER_STATUS_MESSAGE, nakCount + " NAKs");
        }
    }

    private static int receiveFrameType(final DatagramChannel client) throws IOException
    {
        final ByteBuffer datagram = ByteBuffer.allocate(MTU_BYTES);
        client.read(datagram);
        return new HeaderFlyweight(datagram).headerType();
    }
}
