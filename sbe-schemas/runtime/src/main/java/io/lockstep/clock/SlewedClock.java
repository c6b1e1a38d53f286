package io.lockstep.clock;

import org.agrona.concurrent.EpochClock;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A wall clock that never steps by itself. It advances with the monotonic clock and slews towards the system clock by
 * at most a tenth of the elapsed time. A step of the system clock would otherwise expire all timeouts at once, closing
 * sessions and cancelling their orders. Thread-safe.
 */
public final class SlewedClock implements EpochClock
{
    /**
     * Shared by the media drivers of this process and their clients. It can be hours off, so never use it for
     * timestamps.
     */
    public static final SlewedClock INSTANCE = new SlewedClock(SlewedClock::systemNs, System::nanoTime);

    private static final int SLEW = 10;
    private static final long SLEW_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final LongSupplier systemNs;
    private final LongSupplier monotonicNs;
    private volatile long slewedAtNs;
    private volatile long offsetNs;

    /** @param systemNs the wall clock, which may step. */
    public SlewedClock(final LongSupplier systemNs, final LongSupplier monotonicNs)
    {
        this.systemNs = systemNs;
        this.monotonicNs = monotonicNs;
        slewedAtNs = monotonicNs.getAsLong();
        offsetNs = systemNs.getAsLong() - slewedAtNs;
    }

    /** The system clock, in nanoseconds since the epoch. */
    public static long systemNs()
    {
        final Instant now = Instant.now();
        return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
    }

    /** Returns a clock that starts at the given time, and slews from there towards the system clock. */
    public static SlewedClock startingAt(final long epochMs)
    {
        final SlewedClock clock = new SlewedClock(SlewedClock::systemNs, System::nanoTime);
        clock.offsetNs = TimeUnit.MILLISECONDS.toNanos(epochMs) - clock.slewedAtNs;
        return clock;
    }

    /** The time in milliseconds since the epoch. */
    @Override
    public long time()
    {
        return TimeUnit.NANOSECONDS.toMillis(timeNs());
    }

    /** The time in nanoseconds since the epoch. */
    public long timeNs()
    {
        final long nowNs = monotonicNs.getAsLong();
        if (nowNs - slewedAtNs >= SLEW_INTERVAL_NS)
        {
            slew(nowNs);
        }
        return nowNs + offsetNs;
    }

    /** Steps the clock. The caller must adjust the timeouts that run on it. */
    public synchronized void step(final long stepNs)
    {
        offsetNs += stepNs;
    }

    private synchronized void slew(final long nowNs)
    {
        final long limitNs = Math.max(0, nowNs - slewedAtNs) / SLEW;
        offsetNs += Math.max(-limitNs, Math.min(limitNs, systemNs.getAsLong() - nowNs - offsetNs));
        slewedAtNs = Math.max(slewedAtNs, nowNs);
    }
}
