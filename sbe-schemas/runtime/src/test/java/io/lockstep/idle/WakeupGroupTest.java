package io.lockstep.idle;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.clock.SlewedClock;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two media drivers on loopback. No sleep ends by itself, so a lost wake-up runs into the test's timeout. */
@Timeout(30)
class WakeupGroupTest
{
    private static final int STREAM_ID = 7;
    private static final int MESSAGE_LENGTH = 256;

    final Host sender = new Host();
    final Host receiver = new Host();
    private final Subscription subscription =
        receiver.aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM_ID);
    private final String channel = "aeron:udp?term-length=64k|endpoint=" + subscription.resolvedEndpoint();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_LENGTH]);
    private volatile boolean isLosingFirstMessage;
    private volatile boolean hasLostFirstMessage;
    private int receivedCount;

    final class Host implements AutoCloseable
    {
        final WakeupGroup group = newGroup();
        final AgentIdleStrategy idleStrategy = group.newAgent(this::onDatagram);
        volatile Thread receivingThread;
        private final MediaDriver driver = MediaDriver.launch(group.configure(new MediaDriver.Context())
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .dirDeleteOnShutdown(true)
            .epochClock(SlewedClock.INSTANCE)
            .sendChannelEndpointSupplier((udpChannel, status, context) ->
                new SelectedSendEndpoint(udpChannel, status, context, group)
                {
                    @Override
                    public int send(final ByteBuffer buffer)
                    {
                        final boolean isFirst = buffer.remaining() > MESSAGE_LENGTH &&
                            0 == buffer.getInt(buffer.position() + DataHeaderFlyweight.HEADER_LENGTH);
                        if (isFirst && isLosingFirstMessage)
                        {
                            hasLostFirstMessage = true;
                            return buffer.remaining();
                        }
                        return super.send(buffer);
                    }
                }));
        private final Aeron aeron = group.connect(clientContext());

        private boolean onDatagram(final int streamId)
        {
            receivingThread = Thread.currentThread();
            return STREAM_ID == streamId;
        }

        /** Aeron's own error handler would end the JVM when the driver sleeps through its liveness timeout. */
        Aeron.Context clientContext()
        {
            return new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .errorHandler(Throwable::printStackTrace)
                .awaitingIdleStrategy(group.newAgent((streamId) -> false));
        }

        @Override
        public void close()
        {
            group.startPolling();
            aeron.close();
            group.startPolling();
            driver.close();
        }
    }

    long coalescingNs()
    {
        return 0;
    }

    private WakeupGroup newGroup()
    {
        final WakeupGroup group = new WakeupGroup(TimeUnit.HOURS.toNanos(1));
        group.coalesce(STREAM_ID, this::coalescingNs);
        return group;
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(sender, receiver);
    }

    @Test
    void shouldGiveAClientTheClockOfItsDriver()
    {
        assertSame(sender.driver.context().epochClock(), sender.aeron.context().epochClock());
    }

    @Test
    void shouldDeliverSingleMessagesToSleepingThreads()
    {
        final Publication publication = connectAndSleep();
        for (int i = 0; i < 1_000; i++)
        {
            offer(publication, i);
            receive(i + 1);
        }
        assertEquals(1_000, receivedCount);
    }

    @Test
    void shouldNotSleepBetweenTheEndOfATermAndTheNextMessage()
    {
        final Publication publication = connectAndSleep();
        final Image image = subscription.imageAtIndex(0);
        final int frameLength = MESSAGE_LENGTH + DataHeaderFlyweight.HEADER_LENGTH;
        final int perTerm = publication.termBufferLength() / frameLength;
        for (int i = 0; i < perTerm; i++)
        {
            offer(publication, i);
            receive(i + 1);
        }
        offer(publication, perTerm);
        final CountersReader counters = receiver.aeron.countersReader();
        final int[] received = new int[1];
        counters.forEach((counterId, typeId, key, label) ->
            received[0] = AeronCounters.DRIVER_RECEIVER_POS_TYPE_ID == typeId ? counterId : received[0]);
        await(() ->
        {
            // Runs the driver if the agent has borrowed it.
            receiver.idleStrategy.idle(1);
            return counters.getCounterValue(received[0]) == publication.position();
        });
        // One signal stands for the padding and the message, and this takes it.
        receiver.idleStrategy.sleep(1);
        receive(perTerm + 1);
        assertEquals(publication.position(), image.position());
    }

    @Test
    void shouldWakeABackPressuredPublisher() throws InterruptedException
    {
        final int count = 20_000;
        final Publication publication = connectAndSleep();
        final Thread publisher = new Thread(() ->
        {
            for (int i = 0; i < count; i++)
            {
                offer(publication, i);
            }
        });
        publisher.setDaemon(true);
        publisher.start();
        receive(count);
        publisher.join();
        assertEquals(count, receivedCount);
    }

    @Test
    void shouldPollUntilALostDatagramIsRetransmitted()
    {
        final Publication publication = connectAndSleep();
        isLosingFirstMessage = true;
        offer(publication, 0);
        await(() -> hasLostFirstMessage);
        offer(publication, 1);
        await(receiver.group::isPolling);
        isLosingFirstMessage = false;
        receive(2);
        assertEquals(2, receivedCount);
    }

    @Test
    void shouldPollWhileAClientIsNoMember()
    {
        try (Aeron stranger = Aeron.connect(sender.clientContext()))
        {
            final Publication publication = stranger.addExclusivePublication(channel, STREAM_ID);
            await(publication::isConnected);
            for (int i = 0; i < 2; i++)
            {
                // The sender's last command is older than the receiver's last cause for polling.
                receiver.group.startPolling();
                await(receiver.group::isPolling);
                await(() -> !receiver.group.isPolling());
            }
            assertTrue(sender.group.isPolling());
            assertTrue(publication.offer(message) > 0);
            receive(1);
        }
        await(() -> !sender.group.isPolling());
    }

    @Test
    void shouldReleaseItsPortsAndItsDirectoryOnClose() throws IOException
    {
        final String endpoint = subscription.resolvedEndpoint();
        final String directory = receiver.driver.aeronDirectoryName();
        assertEquals(receiver.group, WakeupGroup.of(directory));
        receiver.close();
        assertFalse(receiver.group == WakeupGroup.of(directory));
        final int port = Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1));
        new DatagramSocket(new InetSocketAddress("127.0.0.1", port)).close();
    }

    Publication connectAndSleep()
    {
        final Publication publication = sender.aeron.addExclusivePublication(channel, STREAM_ID);
        await(() -> publication.isConnected() && subscription.isConnected());
        await(() -> !sender.group.isPolling() && !receiver.group.isPolling());
        return publication;
    }

    void offer(final Publication publication, final int number)
    {
        message.putInt(0, number);
        for (long result = publication.offer(message); result < 0; result = publication.offer(message))
        {
            assertTrue(Publication.BACK_PRESSURED == result || Publication.ADMIN_ACTION == result, "result " + result);
            assertFalse(Thread.currentThread().isInterrupted());
            sender.idleStrategy.idle(Publication.ADMIN_ACTION == result ? 1 : 0);
        }
        sender.group.wakeDriver();
    }

    void receive(final int count)
    {
        while (receivedCount < count)
        {
            assertFalse(Thread.currentThread().isInterrupted());
            receiver.idleStrategy.idle(subscription.poll(
                (buffer, offset, length, header) -> receivedCount += receivedCount == buffer.getInt(offset) ? 1 : 0,
                10));
        }
    }

    static void await(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            assertFalse(Thread.currentThread().isInterrupted());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }
}
