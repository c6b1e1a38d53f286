package io.lockstep.benchmarks.cluster;

import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.Header;
import io.lockstep.benchmarks.count.InstructionCounter;
import io.lockstep.service.DeferringService;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochNanoClock;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts the exchange's instructions for each log entry and for the background work after it. It hides real time from
 * the exchange, so that every run makes the same calls: time stands still between turns, and the timer never fires.
 */
final class CountedService extends ForwardingService implements EpochNanoClock
{
    /**
     * The time step per turn. It is long enough that stored command verdicts expire within the warm-up, as they do in a
     * node that has run for minutes.
     */
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(200) + 1_237;
    /** Gives each log entry a different timestamp. With equal timestamps, event packing could omit the time. */
    private static final long ENTRY_NS = 7_919;
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private volatile long turnNs = TimeUnit.DAYS.toNanos(20_000);
    private volatile boolean isCounting;
    private volatile boolean isApplying;
    private volatile long entryCount;
    private volatile long logPosition;
    private long clusterTimeNs;
    private long appliedAtNs;

    CountedService(final DeferringService service)
    {
        super(service);
    }

    /** The client's time. */
    @Override
    public long nanoTime()
    {
        return turnNs;
    }

    /** Advances the time. The client calls it while it has nothing in flight. */
    void beginTurn(final boolean isCounted)
    {
        isCounting = isCounted;
        turnNs += TURN_NS;
    }

    /** A reply can reach the client before its entry has ended. */
    void awaitApplied()
    {
        while (isApplying)
        {
            LockSupport.parkNanos(1);
        }
    }

    long entryCount()
    {
        return entryCount;
    }

    long logPosition()
    {
        return logPosition;
    }

    private long nextTimeNs()
    {
        clusterTimeNs = Math.max(turnNs, clusterTimeNs + ENTRY_NS);
        return clusterTimeNs;
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        isApplying = true;
        final long timeNs = nextTimeNs();
        InstructionCounter.begin(isCounting);
        service.onSessionMessage(session, timeNs, buffer, offset, length, header);
        service.doBackgroundWork(timeNs);
        InstructionCounter.end();
        appliedAtNs = System.nanoTime();
        entryCount++;
        logPosition = header.position();
        isApplying = false;
    }

    /**
     * Each log entry already includes its background work. More is needed only after a stall, for replies that met back
     * pressure.
     */
    @Override
    public int doBackgroundWork(final long nowNs)
    {
        return System.nanoTime() - appliedAtNs > STALL_NS ? service.doBackgroundWork(clusterTimeNs) : 0;
    }

    @Override
    public boolean hasUnsentOutput()
    {
        return false;
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp)
    {
        service.onSessionOpen(session, nextTimeNs());
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason)
    {
        service.onSessionClose(session, nextTimeNs(), closeReason);
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp)
    {
        // The first tick is not forwarded, so the exchange never schedules a second one.
    }
}
