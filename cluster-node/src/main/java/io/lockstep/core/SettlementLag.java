package io.lockstep.core;

import io.lockstep.core.types.Invariants;

/**
 * The age of the oldest event that the bridge has not acknowledged, and its limit. The events are sampled at ticks, and
 * only under a limit, so an order costs one comparison. A sample is never older than its event, so the lag is never
 * overstated. Allocates nothing.
 */
public final class SettlementLag
{
    private static final int NO_LIMIT = 0;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int SAMPLES_PER_LIMIT = 60;
    /** This many samples span more than twice the limit on the lag. */
    private static final int MAX_SAMPLES = 128;

    private final long[] eventSeqs = new long[MAX_SAMPLES];
    private final long[] timesNs = new long[MAX_SAMPLES];
    private int count;
    private int limitSeconds = NO_LIMIT;
    /** The time at which the lag reaches its limit. It is derived from the other fields. */
    private long deadlineNs = Long.MAX_VALUE;

    SettlementLag()
    {
    }

    public int limitSeconds()
    {
        return limitSeconds;
    }

    /** Returns 0 without a limit. */
    public long lagNs(final long nowNs)
    {
        return 0 == count ? 0 : nowNs - timesNs[0];
    }

    boolean isAboveLimit(final long nowNs)
    {
        return nowNs > deadlineNs;
    }

    /** @param settledSeq the last event that the bridge has acknowledged. */
    public void onTick(final long nowNs, final long lastEventSeq, final long settledSeq)
    {
        if (NO_LIMIT == limitSeconds)
        {
            return;
        }
        while (count > 0 && eventSeqs[0] <= settledSeq)
        {
            remove(0);
        }
        if (0 == count ? lastEventSeq > settledSeq :
            lastEventSeq > eventSeqs[count - 1] && nowNs - timesNs[count - 1] >= limitNs() / SAMPLES_PER_LIMIT)
        {
            if (MAX_SAMPLES == count)
            {
                // Drop the second oldest sample. The oldest gives the current lag, and the later ones decide when the
                // lag falls below the limit.
                remove(1);
            }
            add(lastEventSeq, nowNs);
        }
        updateDeadline();
    }

    void limitSeconds(final int seconds)
    {
        limitSeconds = seconds;
        count = NO_LIMIT == seconds ? 0 : count;
        updateDeadline();
    }

    void add(final long eventSeq, final long timeNs)
    {
        Invariants.require(NO_LIMIT != limitSeconds && count < MAX_SAMPLES, "a sample has a limit and room");
        eventSeqs[count] = eventSeq;
        timesNs[count++] = timeNs;
        updateDeadline();
    }

    void visit(final StateVisitor visitor)
    {
        for (int i = 0; i < count; i++)
        {
            visitor.onUnsettled(eventSeqs[i], timesNs[i]);
        }
    }

    private void remove(final int index)
    {
        count--;
        System.arraycopy(eventSeqs, index + 1, eventSeqs, index, count - index);
        System.arraycopy(timesNs, index + 1, timesNs, index, count - index);
    }

    private long limitNs()
    {
        return limitSeconds * SECOND_NS;
    }

    private void updateDeadline()
    {
        deadlineNs = 0 == count ? Long.MAX_VALUE : timesNs[0] + Math.min(limitNs(), Long.MAX_VALUE - timesNs[0]);
    }
}
