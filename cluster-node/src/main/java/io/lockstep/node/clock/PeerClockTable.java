package io.lockstep.node.clock;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * The latest reading of each member's system clock. A reading is an offset from this node's monotonic clock, so it
 * stays valid as time passes. Confined to one thread.
 */
final class PeerClockTable
{
    static final long MAX_ROUND_TRIP_NS = TimeUnit.SECONDS.toNanos(1);
    static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(2);

    private enum Source
    {
        NONE, RESPONSE, LEADER_TIME
    }

    private final Source[] sources;
    private final long[] offsetsNs;
    private final long[] readAtNs;
    private long ownOffsetNs;
    private long clearedAtNs;

    PeerClockTable(final int memberCount, final long ownOffsetNs, final long nowNs)
    {
        sources = new Source[memberCount];
        offsetsNs = new long[memberCount];
        readAtNs = new long[memberCount];
        this.ownOffsetNs = ownOffsetNs;
        clear(nowNs);
    }

    /**
     * Notes this node's own system clock. A step discards all readings: it may be the end of a suspend, during which
     * the monotonic clock stood still.
     *
     * @return whether the clock has stepped.
     */
    boolean onOwnClock(final long offsetNs, final long nowNs)
    {
        final boolean hasStepped = Math.abs(offsetNs - ownOffsetNs) > ClockArbiter.STEP_NS;
        ownOffsetNs = offsetNs;
        if (hasStepped)
        {
            clear(nowNs);
        }
        return hasStepped;
    }

    private void clear(final long nowNs)
    {
        Arrays.fill(sources, Source.NONE);
        clearedAtNs = nowNs;
    }

    void onResponse(final int memberId, final long sentNs, final long systemNs, final long nowNs)
    {
        if (sentNs - clearedAtNs >= 0 && nowNs - sentNs >= 0 && nowNs - sentNs <= MAX_ROUND_TRIP_NS)
        {
            // The peer read its clock at some time within the round trip. A delay must not look like a difference.
            put(memberId, Source.RESPONSE, Math.max(systemNs - nowNs, Math.min(systemNs - sentNs, ownOffsetNs)), nowNs);
        }
    }

    /**
     * Notes a leader's time. A node of an older release reports no other time, and this one only once, so the reading
     * does not expire.
     */
    void onLeaderTime(final int memberId, final long timeNs, final long nowNs)
    {
        if (Source.RESPONSE != sources[memberId])
        {
            put(memberId, Source.LEADER_TIME, timeNs - nowNs, nowNs);
        }
    }

    private void put(final int memberId, final Source source, final long offsetNs, final long nowNs)
    {
        sources[memberId] = source;
        offsetsNs[memberId] = offsetNs;
        readAtNs[memberId] = nowNs;
    }

    /** Copies the valid readings, beginning with this node's own, and returns their count. */
    int read(final long[] readingsNs, final long nowNs)
    {
        int count = 0;
        readingsNs[count++] = ownOffsetNs;
        for (int memberId = 0; memberId < sources.length; memberId++)
        {
            if (Source.LEADER_TIME == sources[memberId] ||
                Source.RESPONSE == sources[memberId] && nowNs - readAtNs[memberId] <= MAX_AGE_NS)
            {
                readingsNs[count++] = offsetsNs[memberId];
            }
        }
        return count;
    }
}
