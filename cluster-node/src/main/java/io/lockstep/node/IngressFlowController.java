package io.lockstep.node;

import io.lockstep.aeronpatch.ClientRequestInterceptor;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Bounds the time for which a command waits in the leader's log for the service. The log has room for seconds of work,
 * and every sender would wait behind the busiest. With this bound the surplus stays in that sender's own buffers, where
 * it becomes back pressure.
 * <p>
 * A round lasts until the service has applied what the log held when the round began. Its duration sets the window,
 * which is the most bytes that may await the service. Beyond the window each sender has a quantum in each round, so a
 * light sender never waits for a heavy one. Confined to the consensus module's thread.
 */
final class IngressFlowController implements ClientRequestInterceptor.Admission, Runnable
{
    /** The wait for the service, after the commit. A slow disk therefore does not shrink the window. */
    static final long TARGET_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(15);
    static final int MIN_WINDOW_BYTES = 16 * 1024;
    static final int MIN_QUANTUM_BYTES = 2 * 1024;
    /**
     * The longest time for which a sender is held back. Its keep-alives queue behind its commands, so its session would
     * otherwise time out while the service is stalled.
     */
    static final long MAX_HOLD_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Scales a round's bytes if the service had spare capacity. The new window is the mean of that estimate and the old
     * window, so it at most doubles.
     */
    private static final int GROWTH = 3;
    /**
     * Small, quick rounds do not shrink the window below this size, so it is ready for the next burst. A larger value
     * would let a flood of costly commands in at once.
     */
    private static final long KEPT_WINDOW_BYTES = 128 * 1024;
    private static final long NO_ROUND = -1;
    private static final long UNCOMMITTED = -1;

    private final Int2IntHashMap surplusBytesBySender = new Int2IntHashMap(256, 0.65f, 0);
    private final LongSupplier appendedPosition;
    private final LongSupplier commitPosition;
    private final LongSupplier appliedPosition;
    private final NanoClock clock;
    private long windowBytes = MIN_WINDOW_BYTES;
    private long creditBytes = MIN_WINDOW_BYTES;
    private long quantumBytes = MIN_QUANTUM_BYTES;
    private long roundEndPosition = NO_ROUND;
    private long roundBytes;
    private long roundStartNs;
    private long commitDurationNs;
    private long lastApplied;
    private long lastProgressNs;
    /** The longest time after the round's commit in which the service applied nothing. */
    private long stallNs;
    private long quantaRenewedNs;
    private boolean isHolding;
    private boolean hasHeld;

    /** @param appendedPosition negative unless this node leads. */
    IngressFlowController(
        final LongSupplier appendedPosition,
        final LongSupplier commitPosition,
        final LongSupplier appliedPosition,
        final NanoClock clock)
    {
        this.appendedPosition = appendedPosition;
        this.commitPosition = commitPosition;
        this.appliedPosition = appliedPosition;
        this.clock = clock;
    }

    @Override
    public boolean admit(final int imageId, final int length)
    {
        if (creditBytes > 0)
        {
            creditBytes -= length;
            return true;
        }

        final int surplusBytes = surplusBytesBySender.get(imageId);
        if (surplusBytes >= quantumBytes)
        {
            isHolding = true;
            return false;
        }
        surplusBytesBySender.put(imageId, surplusBytes + length);
        return true;
    }

    /** Whether a command waited in the last duty cycle. The service does not wake this thread when there is room. */
    boolean hasHeld()
    {
        return hasHeld;
    }

    /** Call it after each duty cycle. */
    @Override
    public void run()
    {
        hasHeld = isHolding;
        isHolding = false;
        // The service writes its position for each command, so a needless read would cost it a cache miss.
        if (NO_ROUND == roundEndPosition && creditBytes > MIN_WINDOW_BYTES / 2)
        {
            return;
        }

        final long nowNs = clock.nanoTime();
        final long appended = appendedPosition.getAsLong();
        final long applied = appliedPosition.getAsLong();
        final long backlogBytes = appended > applied ? appended - applied : 0;
        if (appended < roundEndPosition)
        {
            // The leadership has ended.
            roundEndPosition = NO_ROUND;
        }
        if (NO_ROUND != roundEndPosition)
        {
            timeRound(applied, nowNs);
        }
        if (NO_ROUND == roundEndPosition)
        {
            beginRound(appended, backlogBytes, nowNs);
        }
        else if (nowNs - quantaRenewedNs >= MAX_HOLD_NS)
        {
            renewQuanta(nowNs);
        }

        // Outside a round, grant only the minimum window, so that the backlog is checked again as soon as it could
        // matter.
        creditBytes = (NO_ROUND == roundEndPosition ? MIN_WINDOW_BYTES : windowBytes) - backlogBytes;
    }

    private void beginRound(final long appended, final long backlogBytes, final long nowNs)
    {
        renewQuanta(nowNs);
        if (backlogBytes >= MIN_WINDOW_BYTES / 2)
        {
            roundEndPosition = appended;
            roundBytes = backlogBytes;
            roundStartNs = nowNs;
            commitDurationNs = UNCOMMITTED;
            stallNs = 0;
        }
    }

    private void timeRound(final long applied, final long nowNs)
    {
        final long durationNs = Math.max(1, nowNs - roundStartNs);
        final boolean hasEnded = applied >= roundEndPosition;
        if (UNCOMMITTED == commitDurationNs && (hasEnded || commitPosition.getAsLong() >= roundEndPosition))
        {
            commitDurationNs = durationNs;
            lastProgressNs = nowNs;
        }
        if (applied != lastApplied)
        {
            lastApplied = applied;
            lastProgressNs = nowNs;
        }
        if (UNCOMMITTED != commitDurationNs)
        {
            stallNs = Math.max(stallNs, nowNs - lastProgressNs);
        }
        if (hasEnded)
        {
            resizeWindow(durationNs);
            roundEndPosition = NO_ROUND;
        }
    }

    /**
     * Sizes the window for the target wait. The commit time and the service's stalls do not count as waiting: a smaller
     * window would not shorten them, and would only lower the throughput.
     */
    private void resizeWindow(final long durationNs)
    {
        final long fixedNs = commitDurationNs + stallNs;
        final boolean hasSpareCapacity = durationNs - fixedNs < TARGET_WAIT_NS / 2;
        final double scale = hasSpareCapacity ? GROWTH : (double)(fixedNs + TARGET_WAIT_NS) / durationNs;
        final long leastBytes = hasSpareCapacity ? Math.min(windowBytes, KEPT_WINDOW_BYTES) : MIN_WINDOW_BYTES;
        windowBytes = Math.max(leastBytes, (windowBytes + (long)(scale * roundBytes)) / 2);
    }

    /** Divides a quarter of the window among the senders that used their quantum in the last round. */
    private void renewQuanta(final long nowNs)
    {
        quantumBytes = Math.max(MIN_QUANTUM_BYTES, windowBytes / (4L * Math.max(1, surplusBytesBySender.size())));
        surplusBytesBySender.clear();
        quantaRenewedNs = nowNs;
    }
}
