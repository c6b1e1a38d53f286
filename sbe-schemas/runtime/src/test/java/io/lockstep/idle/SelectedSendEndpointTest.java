package io.lockstep.idle;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class SelectedSendEndpointTest
{
    private static final int MESSAGES = 20_000;

    private final AtomicInteger longestBytes = new AtomicInteger();
    private int received;

    /** 22 short frames fill 1,408 bytes. The messages span several terms, so some datagrams end with padding. */
    @Test
    @Timeout(30)
    void aStreamWithALargerMtuIsSentInDatagramsOfTheDriversMtu(@TempDir final Path dir)
    {
        try (MediaDriver driver = MediaDriver.launch(measuringDriver().aeronDirectoryName(dir + "/aeron"));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())))
        {
            final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            while (null == subscription.resolvedEndpoint())
            {
                Thread.yield();
            }
            final ExclusivePublication publication = aeron.addExclusivePublication(
                "aeron:udp?mtu=1408|term-length=64k|endpoint=" + subscription.resolvedEndpoint(), 1);
            final UnsafeBuffer message = new UnsafeBuffer(new byte[1_344]);
            int sent = 0;
            while (received < MESSAGES)
            {
                message.putInt(0, sent);
                if (sent < MESSAGES && publication.offer(message, 0, 0 == sent % 100 ? 1_344 : 4) > 0)
                {
                    sent++;
                }
                else if (0 == subscription.poll((data, at, length, header) -> onMessage(data.getInt(at)), 100))
                {
                    assertFalse(Thread.interrupted(), "timed out");
                    Thread.yield();
                }
            }
            assertEquals(1_376, longestBytes.get());
            assertEquals(0, aeron.countersReader().getCounterValue(SystemCounterDescriptor.SHORT_SENDS.id()));
        }
    }

    private void onMessage(final int number)
    {
        received += number == received ? 1 : 0;
    }

    private MediaDriver.Context measuringDriver()
    {
        return new WakeupGroup().configure(new MediaDriver.Context()).mtuLength(1_376)
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
            new ReceiveChannelEndpoint(channel, dispatcher, status, context)
            {
                @Override
                public int onDataPacket(
                    final DataHeaderFlyweight header, final UnsafeBuffer buffer, final int length,
                    final InetSocketAddress source, final int transportIndex)
                {
                    longestBytes.accumulateAndGet(length, Math::max);
                    return super.onDataPacket(header, buffer, length, source, transportIndex);
                }
            });
    }
}
