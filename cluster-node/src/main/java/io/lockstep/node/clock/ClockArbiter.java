package io.lockstep.node.clock;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Decides which time a node's cluster clock should show. If the system clocks of a majority agree, it is their median.
 * Otherwise the cluster clock keeps the time on which a majority last agreed. A node that has seen no majority takes
 * the earliest clock that is not behind the log, because cluster time can be put forward later, but never back.
 * <p>
 * A step of the majority's clocks is debounced, because one faulty time server can step all of them and back again.
 * <p>
 * All times are offsets from the monotonic clock. Confined to one thread.
 */
final class ClockArbiter
{
    /** Clocks within this distance agree. It is well below the minute from which requests are stale. */
    static final long TOLERANCE_NS = TimeUnit.SECONDS.toNanos(5);
    /** The cluster clock steps over a larger difference, and slews over a smaller one. */
    static final long STEP_NS = TimeUnit.SECONDS.toNanos(1);
    /** A settled cluster clock does not follow a larger forward step, even of a majority. A time server may err. */
    static final long MAX_LEAP_NS = TimeUnit.DAYS.toNanos(6);
    /** Until the node has run for this long, a leap is taken for the first synchronisation of the system clocks. */
    static final long SETTLING_NS = TimeUnit.HOURS.toNanos(1);
    /**
     * A settled clock follows a forward step only after the step's length divided by this. A wrong forward step would
     * stall all timers.
     */
    private static final int HOLD_DIVISOR = 60;
    private static final long NONE = Long.MIN_VALUE;
    /** A node prefers its own clock to a median this close, because it reads that one without network jitter. */
    private static final long JITTER_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final int quorum;
    private final long minHoldNs;
    private boolean hasAgreed;
    private long targetNs;
    /** The high-water mark of the followed time, since the epoch. After a step back, cluster time stalls there. */
    private long peakTimeNs = NONE;
    /** The offset at that high-water mark. A step forward to it undoes a step back, so it is not debounced. */
    private long peakNs = NONE;
    /** The time to which the majority has stepped, while that is not followed yet. */
    private long heldNs = NONE;
    private long heldSinceNs;

    ClockArbiter(final int memberCount, final long minHoldNs)
    {
        quorum = memberCount / 2 + 1;
        this.minHoldNs = minHoldNs;
    }

    /** The result of the last {@link #judge}. */
    long targetNs()
    {
        return targetNs;
    }

    /**
     * @param readingsNs the known system clocks, with this node's first. They are reordered.
     * @param clockNs this node's cluster clock.
     * @param logNs the last timestamp of the log.
     */
    ClockVerdict judge(
        final long[] readingsNs, final int count, final long clockNs, final long logNs, final long uptimeNs)
    {
        final long ownNs = readingsNs[0];
        Arrays.sort(readingsNs, 0, count);
        final long medianNs = nearer(clockNs, readingsNs[(count - 1) / 2], readingsNs[count / 2]);
        if (countAgreeing(readingsNs, count, medianNs) >= quorum && mayFollow(medianNs, clockNs, uptimeNs))
        {
            hasAgreed = true;
            heldNs = NONE;
            if (medianNs + uptimeNs >= peakTimeNs)
            {
                peakTimeNs = medianNs + uptimeNs;
                peakNs = medianNs;
            }
            targetNs = Math.abs(ownNs - medianNs) <= JITTER_NS ? ownNs : medianNs;
            return agree(ownNs, medianNs) ? ClockVerdict.AGREED : ClockVerdict.OUTVOTED;
        }
        // A cluster clock behind the log no longer counts as agreed: another leader has stepped its clock, or the
        // monotonic clock has stood still.
        hasAgreed = hasAgreed && !isBehind(clockNs, logNs);
        targetNs = hasAgreed ? clockNs : safest(readingsNs, count, clockNs, logNs);
        if (Math.abs(ownNs - targetNs) <= JITTER_NS)
        {
            targetNs = ownNs;
        }
        if (!agree(ownNs, targetNs) || isBehind(ownNs, logNs))
        {
            return ClockVerdict.SUSPECT;
        }
        if (hasAgreed)
        {
            return ClockVerdict.AGREED;
        }
        return count >= quorum ? ClockVerdict.SAFEST : ClockVerdict.UNCHECKED;
    }

    private boolean mayFollow(final long medianNs, final long clockNs, final long uptimeNs)
    {
        if (!hasAgreed || medianNs >= clockNs - TOLERANCE_NS && medianNs <= Math.max(clockNs, peakNs) + TOLERANCE_NS)
        {
            return true;
        }
        if (NONE == heldNs || !agree(heldNs, medianNs))
        {
            heldNs = medianNs;
            heldSinceNs = uptimeNs;
        }
        final long leapNs = heldSinceNs > SETTLING_NS ? medianNs - clockNs : 0;
        return leapNs <= MAX_LEAP_NS && uptimeNs - heldSinceNs >= Math.max(minHoldNs, leapNs / HOLD_DIVISOR);
    }

    /**
     * Picks the earliest clock that is not behind the log. If all are behind, it picks the latest, which cannot move
     * cluster time.
     */
    private static long safest(final long[] sortedNs, final int count, final long clockNs, final long logNs)
    {
        int index = 0;
        while (index < count - 1 && isBehind(sortedNs[index], logNs))
        {
            index++;
        }
        final long readingNs = sortedNs[index];
        return !isBehind(clockNs, logNs) && (clockNs < readingNs - STEP_NS || isBehind(readingNs, logNs)) ?
            clockNs : readingNs;
    }

    private static int countAgreeing(final long[] readingsNs, final int count, final long withNs)
    {
        int agreeing = 0;
        for (int i = 0; i < count; i++)
        {
            agreeing += agree(readingsNs[i], withNs) ? 1 : 0;
        }
        return agreeing;
    }

    private static long nearer(final long toNs, final long firstNs, final long secondNs)
    {
        return Math.abs(firstNs - toNs) <= Math.abs(secondNs - toNs) ? firstNs : secondNs;
    }

    private static boolean agree(final long firstNs, final long secondNs)
    {
        return Math.abs(firstNs - secondNs) <= TOLERANCE_NS;
    }

    private static boolean isBehind(final long timeNs, final long logNs)
    {
        return timeNs < logNs - TOLERANCE_NS;
    }
}
