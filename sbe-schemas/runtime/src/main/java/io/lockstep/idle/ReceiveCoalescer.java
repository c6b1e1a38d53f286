package io.lockstep.idle;

import org.agrona.concurrent.NanoClock;

import java.util.function.IntConsumer;

/**
 * Interrupt moderation for one stream. When datagrams overlap, that is, arrive while earlier ones are still being
 * processed, the driver stops reading their socket for an interval, then hands the consumer the kernel's whole backlog
 * at once. A datagram that overlaps with no other ends the moderation, so a sender with one request in flight never
 * waits. Used by the thread that runs the driver.
 */
final class ReceiveCoalescer
{
    private final IntConsumer wakeConsumers;
    private final NanoClock clock;
    private int streamId;
    private ReceivePacer pacer = () -> 0;
    private SocketReadiness socket;
    private int datagramsSinceIdle;
    private boolean hasOverlap;
    private long resumeNs;
    private boolean isPaused;
    private boolean isDraining;

    ReceiveCoalescer(final IntConsumer wakeConsumers, final NanoClock clock)
    {
        this.wakeConsumers = wakeConsumers;
        this.clock = clock;
    }

    void enable(final int coalescedStreamId, final ReceivePacer streamPacer)
    {
        streamId = coalescedStreamId;
        pacer = streamPacer;
    }

    /** Wakes the stream's consumers, unless more of the batch is still in the socket. */
    void onDatagram(final SocketReadiness source, final int datagramStreamId)
    {
        if (streamId == datagramStreamId && !isPaused)
        {
            socket = source;
            hasOverlap |= ++datagramsSinceIdle > 1 || pacer.isConsumerBusy();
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

    /** Ends a batch, and pauses the socket if its datagrams overlapped. */
    void onIdle()
    {
        if (isDraining && datagramsSinceIdle > 0)
        {
            wakeConsumers.accept(streamId);
        }
        isDraining = false;
        final long intervalNs = hasOverlap ? pacer.intervalNs() : 0;
        if (intervalNs > 0 && !isPaused)
        {
            isPaused = socket.pause();
            resumeNs = clock.nanoTime() + intervalNs;
        }
        datagramsSinceIdle = 0;
        hasOverlap = false;
    }

    boolean isActive()
    {
        return isPaused || isDraining;
    }

    /** Returns the nanoseconds that the driver may sleep. */
    long untilResumeNs()
    {
        if (!isPaused)
        {
            return Long.MAX_VALUE;
        }
        onWork();
        return isPaused ? resumeNs - clock.nanoTime() : 0;
    }
}
