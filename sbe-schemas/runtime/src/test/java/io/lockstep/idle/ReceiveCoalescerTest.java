package io.lockstep.idle;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The test's thread plays the driver, on a real socket and with a clock of its own. */
class ReceiveCoalescerTest
{
    private static final int STREAM_ID = 7;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final SocketSleeper driver = new SocketSleeper();
    private final SocketReadiness readiness = new SocketReadiness();
    private final List<Integer> wakeups = new ArrayList<>();
    private long nowNs;
    private final ReceiveCoalescer coalescer = new ReceiveCoalescer(wakeups::add, () -> nowNs);
    private DatagramChannel socket;

    @BeforeEach
    void open() throws IOException
    {
        socket = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        socket.configureBlocking(false);
        driver.open();
        readiness.watch(driver, socket);
        coalescer.enable(STREAM_ID, () -> INTERVAL_NS);
    }

    @AfterEach
    void close() throws IOException
    {
        driver.close();
        socket.close();
    }

    @Test
    void shouldNeverPauseForLoneDatagrams() throws IOException
    {
        for (int i = 1; i <= 3; i++)
        {
            assertEquals(1, sendAndReceive(1, STREAM_ID));
            assertEquals(i, wakeups.size());
            assertEquals(Long.MAX_VALUE, idle());
        }
    }

    @Test
    void shouldNeverPauseOtherStreams() throws IOException
    {
        assertEquals(3, sendAndReceive(3, STREAM_ID + 1));
        assertEquals(List.of(STREAM_ID + 1, STREAM_ID + 1, STREAM_ID + 1), wakeups);
        assertEquals(Long.MAX_VALUE, idle());
    }

    @Test
    void shouldWakeOncePerBatchUntilADatagramIsAlone() throws IOException
    {
        overlap();
        assertEquals(0, sendAndReceive(4, STREAM_ID));
        nowNs += INTERVAL_NS - 1;
        assertEquals(1, idle());
        nowNs++;
        assertEquals(0, idle());
        assertEquals(4, sendAndReceive(0, STREAM_ID));
        assertEquals(List.of(), wakeups);
        assertEquals(INTERVAL_NS, idle());
        assertEquals(List.of(STREAM_ID), wakeups);

        nowNs += INTERVAL_NS;
        assertEquals(0, idle());
        assertEquals(1, sendAndReceive(1, STREAM_ID));
        assertEquals(Long.MAX_VALUE, idle());
        assertEquals(List.of(STREAM_ID, STREAM_ID), wakeups);
    }

    @Test
    void shouldPauseAfterASingleDatagramThatFindsTheConsumerBusy() throws IOException
    {
        coalescer.enable(STREAM_ID, new ReceivePacer()
        {
            @Override
            public long intervalNs()
            {
                return INTERVAL_NS;
            }

            /** Busy as soon as it has been woken, which a lone datagram must not take for an overlap. */
            @Override
            public boolean isConsumerBusy()
            {
                return !wakeups.isEmpty();
            }
        });
        assertEquals(1, sendAndReceive(1, STREAM_ID));
        assertEquals(Long.MAX_VALUE, idle());
        assertEquals(1, sendAndReceive(1, STREAM_ID));
        assertEquals(INTERVAL_NS, idle());
    }

    @Test
    void shouldNeverPauseWithoutAnInterval() throws IOException
    {
        coalescer.enable(STREAM_ID, () -> 0);
        assertEquals(2, sendAndReceive(2, STREAM_ID));
        assertEquals(Long.MAX_VALUE, idle());
        assertEquals(1, sendAndReceive(1, STREAM_ID));
    }

    @Test
    void shouldResumeWhileTheDriverIsBusy() throws IOException
    {
        overlap();
        nowNs += INTERVAL_NS;
        coalescer.onWork();
        assertEquals(1, sendAndReceive(1, STREAM_ID));
    }

    @Test
    void shouldEndThePauseOfAClosedSocket() throws IOException
    {
        overlap();
        socket.close();
        nowNs += INTERVAL_NS;
        assertEquals(0, idle());
        assertEquals(Long.MAX_VALUE, idle());
    }

    private long idle()
    {
        coalescer.onIdle();
        return coalescer.untilResumeNs();
    }

    private void overlap() throws IOException
    {
        assertEquals(2, sendAndReceive(2, STREAM_ID));
        assertEquals(INTERVAL_NS, idle());
        wakeups.clear();
    }

    /** Loopback has delivered a datagram when the send returns. */
    private int sendAndReceive(final int count, final int streamId) throws IOException
    {
        for (int i = 0; i < count; i++)
        {
            socket.send(ByteBuffer.allocate(1), socket.getLocalAddress());
        }
        int received = 0;
        for (driver.block(0); readiness.take() && null != socket.receive(ByteBuffer.allocate(1)); driver.block(0))
        {
            coalescer.onDatagram(readiness, streamId);
            received++;
        }
        return received;
    }
}
