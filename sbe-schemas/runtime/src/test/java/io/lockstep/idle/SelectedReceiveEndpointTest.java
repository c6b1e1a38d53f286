package io.lockstep.idle;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.lockstep.net.MediaDrivers;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test runs both media drivers itself, on a clock that stands still while it counts duty cycles. */
@Timeout(60)
class SelectedReceiveEndpointTest
{
    private static final int STREAM_ID = 1;
    private static final int MESSAGE_BYTES = 32;
    private static final int FRAME_BYTES = 64;

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<Aeron> clients = new ArrayList<>();
    @TempDir
    private Path directory;
    private boolean isClockRunning = true;
    private long nowNs;

    @AfterEach
    void close()
    {
        CloseHelper.quietCloseAll(clients);
        CloseHelper.quietCloseAll(resources);
    }

    @ParameterizedTest
    @CsvSource({"7, 7", "8, 4", "64, 8"})
    void shouldReadMoreDatagramsInADutyCycleTheMoreSendersItHas(final int senderCount, final int expectedCycles)
    {
        final Aeron sender = connect("sender");
        final Aeron receiver = connect("receiver");
        final Subscription subscription = receiver.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM_ID);
        while (null == subscription.resolvedEndpoint())
        {
            runDriver(receiver);
        }
        final List<ExclusivePublication> publications = new ArrayList<>();
        for (int i = 0; i < senderCount; i++)
        {
            publications.add(sender.addExclusivePublication(
                "aeron:udp?term-length=64k|endpoint=" + subscription.resolvedEndpoint(), STREAM_ID));
        }
        while (subscription.imageCount() < senderCount ||
            publications.stream().anyMatch((publication) -> publication.availableWindow() <= 0))
        {
            runDriver(sender);
            runDriver(receiver);
            receiver.conductorAgentInvoker().invoke();
        }
        isClockRunning = false;
        while (runDriver(sender) + runDriver(receiver) > 0)
        {
            Thread.onSpinWait();
        }
        final long bytesBefore = bytesReceived(receiver);

        final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_BYTES]);
        publications.forEach((publication) -> assertTrue(publication.offer(message) > 0));
        runDriver(sender);
        int cycleCount = 0;
        for (int messageCount = 0; messageCount < senderCount; )
        {
            runDriver(receiver);
            final int polledCount = subscription.poll((buffer, offset, length, header) -> {}, senderCount);
            messageCount += polledCount;
            cycleCount += polledCount > 0 ? 1 : 0;
        }

        assertEquals(expectedCycles, cycleCount);
        assertEquals((long)senderCount * FRAME_BYTES, bytesReceived(receiver) - bytesBefore);
    }

    private static long bytesReceived(final Aeron aeron)
    {
        return aeron.countersReader().getCounterValue(SystemCounterDescriptor.BYTES_RECEIVED.id());
    }

    private static int runDriver(final Aeron aeron)
    {
        assertFalse(Thread.interrupted(), "timed out");
        return aeron.context().driverAgentInvoker().invoke();
    }

    private long nanoTime()
    {
        nowNs = isClockRunning ? System.nanoTime() : nowNs;
        return nowNs;
    }

    private Aeron connect(final String name)
    {
        final WakeupGroup group = new WakeupGroup();
        final MediaDriver driver = MediaDriver.launch(MediaDrivers.context(directory.resolve(name).toString())
            .threadingMode(ThreadingMode.INVOKER)
            .nanoClock(this::nanoTime)
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new SelectedReceiveEndpoint(channel, dispatcher, status, context, group)));
        resources.add(driver);
        driver.sharedAgentInvoker().invoke();
        final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker()));
        clients.add(aeron);
        return aeron;
    }
}
