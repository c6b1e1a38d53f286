package io.lockstep.idle;

import org.agrona.concurrent.NanoClock;

import java.util.function.IntConsumer;

/**
 * Interrupt moderation for one stream. When its datagrams arrive in bursts, the driver stops reading their socket for
 * an interval, then hands the consumer the kernel's whole backlog at once. A single datagram ends the moderation, so a
 * sender with one request in flight never waits. Used by the driver's thread.
 */
final class ReceiveCoalescer
{
    private static final int MIN_OVERLAPPING_DATAGRAMS = 2;

    private final IntConsumer wakeConsumers;
    private final NanoClock clock;
    private int streamId;
    private long intervalNs;
    private SocketReadiness socket;
    private int datagramsSinceIdle;
    private long resumeNs;
    private boolean isPaused;
    private boolean isDraining;

    ReceiveCoalescer(final IntConsumer wakeConsumers, final NanoClock clock)
    {
        this.wakeConsumers = wakeConsumers;
        this.clock = clock;
    }

    void enable(final int coalescedStreamId, final long pauseNs)
    {
        streamId = coalescedStreamId;
        intervalNs = pauseNs;
    }

    /** Wakes the stream's consumers, unless more of the batch is still in the socket. */
    void onDatagram(final SocketReadiness source, final int datagramStreamId)
    {
        if (0 != intervalNs && streamId == datagramStreamId && !isPaused)
        {
            socket = source;
            datagramsSinceIdle++;
            if (isDraining)
            {
                return;
            }
        }
        wakeConsumers.accept(datagramStreamId);
    }

    /**
     * Ends an expired pause. This also runs in busy cycles, so that a driver that is never idle cannot starve the
     * stream.
     */
    void onWork()
    {
        if (isPaused && clock.nanoTime() - resumeNs >= 0)
        {
            isPaused = false;
            isDraining = true;
            socket.resume();
        }
    }

    /** Returns the nanoseconds that the driver may sleep. */
    long onIdle()
    {
        if (isDraining && datagramsSinceIdle > 0)
        {
            wakeConsumers.accept(streamId);
        }
        isDraining = false;
        if (datagramsSinceIdle >= MIN_OVERLAPPING_DATAGRAMS && !isPaused)
        {
            isPaused = socket.pause();
            resumeNs = clock.nanoTime() + intervalNs;
        }
        datagramsSinceIdle = 0;
        if (!isPaused)
        {
            return Long.MAX_VALUE;
        }
        onWork();
        return isPaused ? resumeNs - clock.nanoTime() : 0;
    }
}
