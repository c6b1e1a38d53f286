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
    /** Keep-alives wait behind a sender's commands, so its session would time out beside a stalled service. */
    static final long MAX_HOLD_NS = TimeUnit.SECONDS.toNanos(1);

    /** A window is the mean of the last one and of the last round's estimate, so this at most doubles it. */
    private static final int GROWTH = 3;
    /** Small, quick rounds leave this much for the next burst. More would let a flood of costly commands in at once. */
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

        // Without a round, the window is checked again as soon as a backlog could matter.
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

    /** A smaller window would shorten neither the commit nor the service's wait for a core, but lower the rate. */
    private void resizeWindow(final long durationNs)
    {
        final long fixedNs = commitDurationNs + stallNs;
        final boolean hasSpareCapacity = durationNs - fixedNs < TARGET_WAIT_NS / 2;
        final double scale = hasSpareCapacity ? GROWTH : (double)(fixedNs + TARGET_WAIT_NS) / durationNs;
        final long leastBytes = hasSpareCapacity ? Math.min(windowBytes, KEPT_WINDOW_BYTES) : MIN_WINDOW_BYTES;
        windowBytes = Math.max(leastBytes, (windowBytes + (long)(scale * roundBytes)) / 2);
    }

    /** The quanta of the senders that used one add up to a quarter of the window. */
    private void renewQuanta(final long nowNs)
    {
        quantumBytes = Math.max(MIN_QUANTUM_BYTES, windowBytes / (4L * Math.max(1, surplusBytesBySender.size())));
        surplusBytesBySender.clear();
        quantaRenewedNs = nowNs;
    }
}
